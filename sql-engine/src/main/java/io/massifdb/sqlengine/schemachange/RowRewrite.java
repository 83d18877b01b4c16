package io.massifdb.sqlengine.schemachange;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.Names;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlengine.authorization.RunAs;
import io.massifdb.sqlengine.execution.PlanExecutor;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes the rows of a table whose key changes, inside the transaction of the change. */
record RowRewrite(PlanExecutor executor, SchemaChange.Rewrite rewrite) {
  /** What else computes rows would read columns that the rewritten ones no longer have. */
  private static boolean hasCompany(SchemaChange change) {
    Set<Long> rewritten =
        change.rewrites().stream().map(it -> it.old().id()).collect(Collectors.toSet());
    // Partitions may differ: one stores its rows under the key, another has an index for it.
    return rewritten.size() < change.rewrites().size()
        || change.newValues().stream().anyMatch(it -> rewritten.contains(it.tableId()))
        || change.newDefaults().stream().anyMatch(it -> rewritten.contains(it.tableId()))
        || change.newIndexes().stream().anyMatch(it -> rewritten.contains(it.tableId()));
  }

  /** Partitions get the new indexes of their parent only after all actions of a statement. */
  static boolean mayGetCompany(SchemaChange change) {
    return hasCompany(change) || (!change.rewrites().isEmpty() && !change.newIndexes().isEmpty());
  }

  static void requireAlone(SchemaChange change) {
    if (hasCompany(change)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "a change of the primary key must be in a statement of its own");
    }
  }

  void run(RunAs role, CatalogSnapshot before, CatalogSnapshot after) {
    TableDescriptor old = rewrite.old();
    TableDescriptor table = after.table(old.id()).orElseThrow();
    RowCopy copy = new RowCopy(executor);
    for (ColumnDescriptor column : written(table, old)) {
      String oldName = Names.quoted(old.column(column.id()).name());
      copy.set(column.name(), rewrite.values().getOrDefault(column.id(), oldName));
      table = table.withColumn(column.id(), RowRewrite::keepingValues);
      if (!rewrite.values().containsKey(column.id())) {
        // An old value may break a check of its domain that is NOT VALID.
        table =
            table.withColumn(column.id(), it -> it.withType(StoredCode.withoutDomain(it.type())));
      }
    }
    copy.run(role, before, old, after, table);
  }

  /** The column as one that a rewrite does not compute again: its function may have changed. */
  static ColumnDescriptor keepingValues(ColumnDescriptor column) {
    return column.isGenerated()
        ? column.withFilling(ColumnDescriptor.Filling.DEFAULT).withDefault(null)
        : column;
  }

  /** The columns that both have. */
  private static List<ColumnDescriptor> written(TableDescriptor to, TableDescriptor from) {
    return to.visibleColumns().stream()
        .filter(column -> from.findColumn(column.id()).isPresent())
        .toList();
  }
}
