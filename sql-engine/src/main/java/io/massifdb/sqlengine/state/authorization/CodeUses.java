package io.massifdb.sqlengine.state.authorization;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.call.Effect;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.sqlfrontend.deparse.DefinitionTree;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Node;
import io.massifdb.sqlfrontend.tree.Trees;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// What a stored definition calls with the rights of whoever evaluates it, also through operators,
/// domains and standard bodies. It ends at SECURITY DEFINER routines and at bodies in strings.
///
/// @param definers the SECURITY DEFINER routines at which it ends
/// @param actingBuiltIns the names of the built-in functions that may read or change something with
///   those rights
record CodeUses(
    List<RoutineDescriptor> routines,
    List<RoutineDescriptor> definers,
    List<String> actingBuiltIns) {
  /// These need the session, but no privilege. Any other function that needs it counts as acting.
  private static final Set<String> HARMLESS =
      Set.of(
          "current_database",
          "current_setting",
          "current_user",
          "now",
          "pg_trigger_depth",
          "session_user",
          "statement_timestamp",
          "to_tsvector",
          "transaction_timestamp");

  static CodeUses of(Definition definition, CatalogSnapshot catalog) {
    CodeUses uses = new CodeUses(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    uses.add(definition, catalog, new HashSet<>());
    return uses;
  }

  CodeUses without(CodeUses other) {
    return new CodeUses(
        Each.filter(routines, it -> !other.routines.contains(it)),
        Each.filter(definers, it -> !other.definers.contains(it)),
        Each.filter(actingBuiltIns, it -> !other.actingBuiltIns.contains(it)));
  }

  private void add(Definition definition, CatalogSnapshot catalog, Set<Long> seen) {
    for (DefinitionTree tree : DefinitionTree.of(definition)) {
      tree.roots().forEach(root -> Trees.forEach(root, this::addBuiltIn));
    }
    for (StoredText.Reference reference : definition.references()) {
      Relation used = catalog.relation(reference.objectId()).orElse(null);
      if (used == null || used instanceof TableDescriptor || !seen.add(used.id())) {
        continue;
      }
      if (used instanceof RoutineDescriptor routine && !routine.isOperator()) {
        if (routine.options().securityDefiner()) {
          definers.add(routine);
          continue;
        }
        routines.add(routine);
      }
      Definition.of(used).forEach(it -> add(it, catalog, seen));
    }
  }

  private void addBuiltIn(Node node) {
    if (node instanceof Expr.Call call) {
      String name = call.name().getLast();
      if (!HARMLESS.contains(name) && Each.any(FunctionLibrary.functions(name), CodeUses::acts)) {
        actingBuiltIns.add(name);
      }
    }
  }

  private static boolean acts(Function function) {
    return function.isVolatile() ? function.effect() == Effect.SESSION : function.isGatewayOnly();
  }
}
