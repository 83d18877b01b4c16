package io.massifdb.ddl.definition;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.bind.context.SqlBodies;
import io.massifdb.sqlfrontend.deparse.Deparser;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.systemcatalog.listing.ListedRelations;
import java.util.List;

/// Converts the definitions that early formats stored as written to the stored form. A node does so
/// before it serves SQL, and RESTORE does so with the catalog that it reads.
///
/// A text that does not bind stays as it is, and means what its names mean when it is used.
public final class DefinitionMigration {
  private DefinitionMigration() {}

  /// Returns its argument if there is nothing to convert.
  public static CatalogSnapshot of(CatalogSnapshot found) {
    CatalogSnapshot catalog = found;
    for (DatabaseDescriptor database : found.databases()) {
      for (Relation owner : found.unresolved(database.id())) {
        catalog = converted(catalog.relation(owner.id()).orElseThrow(), catalog);
      }
    }
    return catalog;
  }

  private static CatalogSnapshot converted(Relation owner, CatalogSnapshot catalog) {
    if (!(owner instanceof RoutineDescriptor routine)) {
      return Definitions.rewritten(owner, it -> text(it, catalog), catalog);
    }
    String body = routine.body().keepsSearchPath() ? body(routine, catalog) : "";
    return StoredText.isResolved(body)
        ? catalog.with(
            routine.withBody(routine.body().resolved(body)).withVersion(routine.version() + 1))
        : catalog;
  }

  /// Looks names up in the owner's schema, then in `public`.
  private static String text(Definition definition, CatalogSnapshot catalog) {
    if (StoredText.isResolved(definition.text())) {
      return definition.text();
    }
    Relation owner = definition.owner();
    String schema = catalog.schema(owner.schemaId()).orElseThrow().name();
    return stored(definition, context(owner, List.of(schema, SystemSchemas.PUBLIC), catalog));
  }

  /// Looks names up in the routine's own search path, unless one has come to mean another object.
  private static String body(RoutineDescriptor routine, CatalogSnapshot catalog) {
    List<String> path = routine.body().searchPath();
    List<ParsedStatement> statements;
    try {
      statements = SqlBodies.statements(routine.body());
    } catch (SqlException _) {
      return routine.body().source();
    }
    if (SqlBodies.replacedTable(routine, SqlBodies.tableNames(statements), catalog, path) != null
        || SqlBodies.hiddenRoutine(routine, statements, catalog) != null) {
      return routine.body().source();
    }
    // A reference needs no USAGE on its schema, so the owner must have that now.
    Rights author =
        Rights.of(catalog, routine.owner().name(catalog), false).in(routine.databaseId());
    return stored(Definition.bodyOf(routine), context(routine, path, catalog).withAuthor(author));
  }

  private static BindContext context(Relation owner, List<String> path, CatalogSnapshot catalog) {
    return BindContext.of(catalog, owner.databaseId(), path, ListedRelations.ALL);
  }

  private static String stored(Definition definition, BindContext context) {
    try {
      return new Deparser(context, EvaluationContext.NONE).storedWithoutSession(definition);
    } catch (SqlException _) {
      Work.checkpoint();
      return definition.text();
    }
  }
}
