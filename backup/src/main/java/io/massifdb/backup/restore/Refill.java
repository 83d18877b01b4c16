package io.massifdb.backup.restore;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.name.KeyComparison;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.definition.TypeUses;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.kvapi.Change;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.sqlengine.statement.job.JobTransaction;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Puts the rows that a table had at a past moment back after a TRUNCATE. The table stays the one
/// that it is today, with its new rows, indexes, rights and dependents.
///
/// The rows keep their hidden keys, so a second restore fails instead of repeating them.
///
/// @param old a table that stores rows, as it was at that moment
record Refill(TableDescriptor old) {
  /// A batch of wide rows ends early.
  private static final int BATCH_BYTES_MAX = 4 << 20;

  KeySpan span() {
    return TableLayout.of(old, "").primary().span();
  }

  TableDescriptor present(CatalogSnapshot catalog) {
    return catalog
        .table(old.id())
        .orElseThrow(() ->
            new SqlException(
                SqlState.UNDEFINED_TABLE,
                "table \"" + old.name() + "\" was dropped during the restore"));
  }

  /// The tables that must not change until the foreign keys are validated.
  List<Long> lockedTables(CatalogSnapshot catalog) {
    List<Long> ids = new ArrayList<>(List.of(old.id()));
    PartitionTree.foreignKeys(catalog, present(catalog))
        .forEach(it -> ids.add(it.referencedTableId()));
    return ids;
  }

  /// Returns today's columns that get their former values.
  ///
  /// @throws SqlException 55000 if a column has another type, or the table has a key that the old
  ///   rows lack
  List<ColumnDescriptor> columns(TableDescriptor table) {
    requireUnconverted(old, table);
    // Without their keys, nothing would keep a second restore from repeating the rows.
    if (!Each.all(table.primary().columnIds(), id -> old.findColumn(id).isPresent())) {
      throw changed(
          table,
          table.hasImplicitKey()
              ? "its primary key was dropped"
              : "a column of its primary key was added");
    }
    List<ColumnDescriptor> columns = new ArrayList<>();
    for (ColumnDescriptor column : Each.filter(table.publicColumns(), it -> !it.isGenerated())) {
      ColumnDescriptor former =
          old.findColumn(column.id()).filter(it -> it.state().isPublic()).orElse(null);
      boolean isRowId = table.hasImplicitKey() && table.primary().uses(column.id());
      if (former == null
          && Each.any(droppedColumns(table), it -> it.name().equals(column.name()))) {
        throw changed(table, column, "was replaced");
      }
      if (former != null && !keepsValues(former.type(), column.type())) {
        throw changed(table, column, "has changed its type");
      }
      if (former != null && (isRowId || !column.hidden())) {
        columns.add(column);
      }
    }
    return columns;
  }

  /// ALTER TYPE may have computed a column's values by any expression, which nothing records.
  private static void requireUnconverted(TableDescriptor old, TableDescriptor table) {
    for (ColumnDescriptor column : old.visibleColumns()) {
      if (!column.isGenerated() && table.rewrites().isConvertedSince(old.rewrites(), column.id())) {
        throw changed(table, column, "was converted by ALTER TYPE");
      }
    }
  }

  /// ATTACH PARTITION matches columns by name and type, which does not show that they still mean
  /// the same.
  ///
  /// @throws SqlException 55000 unless a partition of `old` holds what one of `parent` would
  static void requireSameColumns(TableDescriptor old, TableDescriptor parent) {
    requireUnconverted(old, parent);
    for (ColumnDescriptor column : old.visibleColumns()) {
      if (parent.column(column.name()).filter(it -> it.id() != column.id()).isPresent()) {
        throw changed(parent, column, "was replaced");
      }
    }
    if (!names(old).equals(names(parent))) {
      throw changed(parent, "its columns have changed");
    }
  }

  private static List<String> names(TableDescriptor table) {
    return Each.map(table.visibleColumns(), ColumnDescriptor::name);
  }

  private static boolean keepsValues(SqlType before, SqlType now) {
    return before.catalogOid() == now.catalogOid()
        || (before.user() == null
            && now.user() == null
            && !before.isArray()
            && KeyComparison.areAlike(before, now));
  }

  List<ColumnDescriptor> droppedColumns(TableDescriptor table) {
    return Each.filter(
        old.visibleColumns(),
        it -> table.findColumn(it.id()).filter(now -> now.state().isPublic()).isEmpty());
  }

  private static SqlException changed(TableDescriptor table, ColumnDescriptor column, String how) {
    return changed(table, "column \"" + column.name() + "\" " + how);
  }

  private static SqlException changed(TableDescriptor table, String reason) {
    return new SqlException(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        "cannot put the rows of table \"%s\" back: %s since".formatted(table.name(), reason),
        null,
        TableRestore.BESIDE);
  }

  /// Inserts the rows, and returns their number.
  long run(HistorySource source, JobTransaction transaction, Runnable cancelled) {
    TableDescriptor table = present(transaction.context().catalog());
    List<ColumnDescriptor> columns = columns(table);
    TableDescriptor stored = old;
    for (ColumnDescriptor column : columns) {
      // Today's version of a user's type reads the old values, and knows later labels and fields.
      if (column.type().user() != null || column.type().isArray()) {
        stored = stored.withColumn(column.id(), it -> TypeUses.retyped(it, column.type()));
      }
    }
    IndexLayout primary = TableLayout.of(stored, "").primary();
    return transaction.insert(
        table,
        columns,
        into ->
            source.forEachPage(
                KeySpans.of(span()),
                source.moment(),
                cancelled,
                page -> decode(page, primary, columns, into)));
  }

  private void decode(
      List<Change> page,
      IndexLayout primary,
      List<ColumnDescriptor> columns,
      Consumer<Batch> into) {
    List<SqlType> types = Each.map(columns, it -> it.type().base().withoutModifiers());
    List<Integer> ordinals = Each.map(columns, it -> old.ordinal(it.id()));
    @Nullable Object[] row = new @Nullable Object[old.columns().size()];
    for (int next = 0; next < page.size(); ) {
      int capacity = Math.min(Batch.CAPACITY, page.size() - next);
      Vector[] vectors = Batch.vectors(types, capacity);
      int count = 0;
      for (long bytes = 0; count < capacity && bytes < BATCH_BYTES_MAX; count++) {
        Change entry = page.get(next++);
        byte[] value = requireNonNull(entry.value());
        primary.decode(entry.key().bytes(), value, row);
        for (int i = 0; i < vectors.length; i++) {
          vectors[i].set(count, row[ordinals.get(i)]);
        }
        bytes += value.length;
      }
      into.accept(new Batch(count, vectors));
    }
  }
}
