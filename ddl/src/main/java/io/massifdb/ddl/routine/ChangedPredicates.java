package io.massifdb.ddl.routine;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.systemcatalog.dependency.ReachedCode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Marks the partial indexes whose predicates may give other answers after a change of routines.
/// Writers then look for the entry of a row even if the predicate excludes the row.
final class ChangedPredicates {
  private ChangedPredicates() {}

  /// @param context the context before the change
  static CatalogSnapshot marked(DdlContext context, CatalogSnapshot after) {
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

  /// Returns, by id, everything that determines the results of the routines that the predicate may
  /// call.
  private static Map<Long, List<Object>> reachedCode(
      Definition predicate, CatalogSnapshot catalog) {
    ReachedCode reached = ReachedCode.of(predicate, catalog);
    // A needless mark costs time but changes no result.
    Stream<RoutineDescriptor> routines =
        reached.isDynamic()
            ? catalog.schemas(predicate.owner().databaseId()).stream()
                .flatMap(it -> catalog.routinesIn(it.id()).stream())
            : reached.routines().stream();
    Map<Long, List<Object>> code = new TreeMap<>();
    routines.forEach(it -> code.put(it.id(), List.of(it.body(), it.parameters(), it.options())));
    return code;
  }
}
