package io.massifdb.ddl;

import io.massifdb.catalog.CatalogNames;
import io.massifdb.catalog.dependency.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.deparse.DefinitionTree;
import io.massifdb.sqlfrontend.tree.FromItem;
import java.util.List;

/// Whether the query of a new view reads a temporary relation, and so ends with the session.
final class TemporaryReads {
  private TemporaryReads() {}

  static boolean areIn(String query, DdlContext context) {
    if (!Each.any(context.searchPath(), CatalogNames::isTemporary)) {
      return false;
    }
    // The answer decides the view's schema, so the query is resolved for a view without one.
    TableDescriptor view =
        TableDescriptor.view(
            0, context.databaseId(), 0, "", List.of(), query, Owner.named(context.user()));
    return DefinitionTree.any(
        Definition.queryOf(Definitions.resolved(view, context)),
        node ->
            node instanceof FromItem.Table table
                && CatalogNames.isTemporary(
                    StoredText.objectId(table.name().getLast()), context.catalog()));
  }
}
