package io.massifdb.ddl.routine;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.dependency.Definition;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.FormatFeature;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Marks the partial indexes whose predicates may give other answers after a change of routines.
/// Writers then look for the entry of a row even if the predicate excludes the row.
final class ChangedPredicates {
  private ChangedPredicates() {}

  /// @param context has the catalog from before the change
  static CatalogSnapshot marked(DdlContext context, CatalogSnapshot after) {
    if (!context.values().isActive(FormatFeature.COMPUTED_INDEX_KEYS)) {
      return after;
    }
    CatalogSnapshot result = after;
    for (TableDescriptor table : after.tables(context.databaseId())) {
      List<IndexDescriptor> indexes =
          Each.map(
              table.indexes(),
              it ->
                  isAffected(table, it, context.catalog(), after)
                      ? it.withPredicateChanged(true)
                      : it);
      if (!indexes.equals(table.indexes())) {
        result = result.with(table.withIndexes(indexes).withVersion(table.version() + 1));
      }
    }
    return result;
  }

  /// An entry whose key consists of plain columns is found without the mark.
  private static boolean isAffected(
      TableDescriptor table, IndexDescriptor index, CatalogSnapshot before, CatalogSnapshot after) {
    Definition predicate = Definition.predicateOf(table, index);
    return predicate != null
        && index.method() == null
        && !table.isPartitioned()
        && Each.any(index.columnIds(), id -> table.column(id).isExpression())
        && !reachedCode(predicate, before).equals(reachedCode(predicate, after));
  }

  /// What decides the results of the routines that the predicate may call, by their ids.
  private static Map<Long, List<Object>> reachedCode(
      Definition predicate, CatalogSnapshot catalog) {
    Map<Long, List<Object>> code = new TreeMap<>();
    Set<Long> seen = new TreeSet<>(List.of(predicate.owner().id()));
    Deque<Long> open = new ArrayDeque<>();
    predicate.references().forEach(it -> open.add(it.objectId()));
    while (!open.isEmpty()) {
      Relation next = catalog.relation(open.remove()).orElse(null);
      if (next == null || !seen.add(next.id())) {
        continue;
      }
      for (Definition definition : Definition.of(next)) {
        definition.references().forEach(it -> open.add(it.objectId()));
      }
      if (next instanceof RoutineDescriptor routine) {
        code.put(routine.id(), List.of(routine.body(), routine.parameters(), routine.options()));
        open.addAll(mentionedBy(routine, catalog));
      }
    }
    return code;
  }

  /// A body that is kept as a string resolves names only when it runs, so every routine whose name
  /// occurs in it counts. A needless mark costs time but changes no result.
  private static List<Long> mentionedBy(RoutineDescriptor caller, CatalogSnapshot catalog) {
    if (caller.body().isResolved()) {
      return List.of();
    }
    return catalog.schemas(caller.databaseId()).stream()
        .flatMap(schema -> catalog.routinesIn(schema.id()).stream())
        .filter(it -> namePattern(it).matcher(caller.body().source()).find())
        .map(RoutineDescriptor::id)
        .toList();
  }

  private static Pattern namePattern(RoutineDescriptor routine) {
    String name = Pattern.quote(routine.name().replace("\"", "\"\""));
    return Pattern.compile(routine.isOperator() ? name : "(?i)(?<!\\w)" + name + "(?!\\w)");
  }
}
