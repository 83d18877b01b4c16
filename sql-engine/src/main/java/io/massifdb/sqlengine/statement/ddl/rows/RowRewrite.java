package io.massifdb.sqlengine.statement.ddl.rows;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.Names;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.table.Truncation;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.state.authorization.RunAs;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Writes the rows of a table whose key changes, inside the transaction of the change.
public record RowRewrite(PlanExecutor executor, SchemaChange.Rewrite rewrite) {

  /// Whether the change has other work on rows, which a single copy under the new key would miss.
  public static boolean hasOtherRowChanges(SchemaChange change, CatalogSnapshot before) {
    Set<Long> rewritten =
        change.rewrites().stream().map(it -> it.old().id()).collect(Collectors.toSet());
    return !rewritten.isEmpty()
        && (rewritten.size() < change.rewrites().size()
            || !change.newIndexes().isEmpty()
            || Each.any(
                rewritten,
                id ->
                    hasNewParts(
                        before.table(id).orElseThrow(), change.catalog().table(id).orElseThrow())));
  }

  /// A column with a new type or value has a new id, and an unfilled index is not public.
  private static boolean hasNewParts(TableDescriptor old, TableDescriptor table) {
    return !Truncation.mayMove(table)
        || Each.any(
            table.columns(),
            it ->
                old.findColumn(it.id()).isEmpty()
                    && !(it.hidden() && table.primary().uses(it.id())));
  }

  public void run(RunAs role, CatalogSnapshot before, CatalogSnapshot after) {
    TableDescriptor old = rewrite.old();
    TableDescriptor table = after.table(old.id()).orElseThrow();
    RowTransfer transfer = new RowTransfer(executor);
    for (ColumnDescriptor column : written(table, old)) {
      String oldName = Names.quoted(old.column(column.id()).name());
      transfer.set(column.name(), rewrite.values().getOrDefault(column.id(), oldName));
      table = table.withColumn(column.id(), RowRewrite::keepingValues);
      if (!rewrite.values().containsKey(column.id())) {
        // An old value may break a check of its domain that is NOT VALID.
        table =
            table.withColumn(column.id(), it -> it.withType(StoredCode.withoutDomain(it.type())));
      }
    }
    transfer.run(role, before, old, after, table);
  }

  /// Turns a stored generated column into a plain one, so that a rewrite keeps its values. Its
  /// function may have changed.
  static ColumnDescriptor keepingValues(ColumnDescriptor column) {
    return column.isGenerated() && column.isStored()
        ? column.withFilling(ColumnDescriptor.Filling.DEFAULT).withDefault(null)
        : column;
  }

  /// Returns the columns that both tables store.
  private static List<ColumnDescriptor> written(TableDescriptor to, TableDescriptor from) {
    return to.visibleColumns().stream()
        .filter(column -> column.isStored() && from.findColumn(column.id()).isPresent())
        .toList();
  }
}
