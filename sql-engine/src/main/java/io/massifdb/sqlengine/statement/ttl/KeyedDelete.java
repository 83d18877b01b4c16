package io.massifdb.sqlengine.statement.ttl;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Partitioning;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.KeyComparison;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.ddl.Names;
import io.massifdb.execution.ResultCursor;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlfrontend.algebra.StoredRows;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An ordinary DELETE of rows of one leaf by their keys. It names the table that has the TTL, so
/// that the privileges, policies and statement triggers of that table apply.
final class KeyedDelete {
  private static final String KEYS = "expired";

  private final PlanExecutor executor;
  private final List<SqlType> types;
  private final PlannedStatement plan;

  KeyedDelete(PlanExecutor executor, TableDescriptor table, TableDescriptor leaf, Rights owner) {
    this.executor = executor;
    List<ColumnDescriptor> key = Each.map(leaf.primary().columnIds(), leaf::column);
    this.types = Each.map(key, it -> it.type().withoutModifiers());
    List<String> names = new ArrayList<>();
    List<String> conditions = new ArrayList<>();
    for (ColumnDescriptor column : key) {
      String own =
          leaf.hasImplicitKey()
              ? StoredText.ROW_NUMBER
              : StoredText.column(table.id(), table.column(column.name()).orElseThrow().id());
      names.add("key" + names.size());
      conditions.add("target." + own + KeyComparison.EQUALS + KEYS + "." + names.getLast());
    }
    String sql =
        "DELETE FROM %s AS target USING %s.%s WHERE %s"
            .formatted(
                table.only() + StoredText.relation(table.id()),
                Names.quoted(StoredRows.SCHEMA),
                KEYS,
                String.join(" AND ", conditions));
    this.plan =
        executor
            .plans()
            .lookingUp(
                new StoredRows(KEYS, names, types), sql, withOnly(leaf, owner.catalog()), owner);
  }

  /// Hides the other partitions from the planner. They may have rows with the same keys.
  private static CatalogSnapshot withOnly(TableDescriptor leaf, CatalogSnapshot catalog) {
    CatalogSnapshot narrowed = catalog;
    TableDescriptor child = leaf;
    for (TableDescriptor parent : PartitionTree.ancestors(catalog, leaf)) {
      long kept = child.id();
      Partitioning all = parent.partitioning();
      narrowed =
          narrowed.with(
              parent.withPartitioning(
                  all.withPartitions(Each.filter(all.partitions(), it -> it.tableId() == kept))));
      child = parent;
    }
    return narrowed;
  }

  PlannedStatement plan() {
    return plan;
  }

  /// Returns how many rows the statement itself has deleted.
  long run(List<@Nullable Object[]> keys) {
    try (RowSpool spool = executor.spool(types, keys);
        ResultCursor cursor =
            executor
                .retries()
                .drained(
                    () ->
                        executor.openNested(
                            plan, executor.evaluation(List.of()), Map.of(KEYS, spool), true),
                    _ -> {},
                    () -> true,
                    () -> {})) {
      executor.runKeyActionsAndTriggers(cursor.references());
      return cursor.rowCount();
    }
  }
}
