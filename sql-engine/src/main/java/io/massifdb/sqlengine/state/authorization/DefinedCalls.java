package io.massifdb.sqlengine.state.authorization;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.bind.scope.Resolutions;
import io.massifdb.sqlfrontend.deparse.DefinitionTree;
import io.massifdb.sqlfrontend.deparse.Deparser;
import io.massifdb.systemcatalog.SystemTables;
import java.util.List;

/// Checks EXECUTE on the built-in functions in definitions that are compiled apart from the
/// statements that run them. No plan has those calls among its accesses, so their author needs the
/// privilege.
public final class DefinedCalls {
  private DefinedCalls() {}

  /// Checks each such definition that DDL has added, whichever statement it was.
  public static void requireForNewDefinitions(CatalogSnapshot after, DdlContext context) {
    if (context.rights().isUnrestricted()
        || !context.database().installations().hasChangedPrivileges()) {
      return;
    }
    for (DescriptorChange change : after.changesSince(context.catalog())) {
      if (change.after() instanceof Relation relation) {
        List<String> known =
            change.before() instanceof Relation old
                ? Each.map(compiledApart(old, context.catalog()), Definition::text)
                : List.of();
        compiledApart(relation, after).stream()
            .filter(it -> !known.contains(it.text()))
            .forEach(it -> require(it, after, context));
      }
    }
  }

  private static List<Definition> compiledApart(Relation owner, CatalogSnapshot catalog) {
    return Each.filter(Definition.of(owner), it -> isCompiledApart(it, catalog));
  }

  private static boolean isCompiledApart(Definition definition, CatalogSnapshot catalog) {
    return switch (definition.kind()) {
      case INDEXED, TRIGGER, DOMAIN_CHECK, TTL -> true;
      case CHECK, GENERATED ->
          definition.owner() instanceof TableDescriptor table
              && (PartitionTree.parent(catalog, table) != null || table.inheritance().hasParents());
      case QUERY, DEFAULT, POLICY_USING, POLICY_CHECK, PARAMETER_DEFAULT, ROUTINE, DOMAIN_DEFAULT ->
          false;
    };
  }

  private static void require(Definition definition, CatalogSnapshot catalog, DdlContext context) {
    Deparser deparser =
        new Deparser(
            BindContext.of(catalog, context.databaseId(), SystemTables.standard()),
            EvaluationContext.NONE);
    Resolutions resolutions = new Resolutions();
    DefinitionTree.of(definition).forEach(it -> deparser.bind(definition, it, resolutions));
    resolutions.calls().forEach(context.rights()::requireToCall);
  }
}
