package io.massifdb.sqlengine.statement.ddl.rows;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ColumnDescriptor.Filling;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableTriggers;
import io.massifdb.catalog.partition.InheritedIdentities;
import io.massifdb.ddl.Names;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.index.IndexIds;
import io.massifdb.ddl.table.Truncation;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.state.authorization.RunAs;
import io.massifdb.sqlengine.transaction.TransactionSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/// Gives existing rows their values in the columns that a statement adds or replaces. A small table
/// is updated in place. A large one is copied to a new primary index by ingestion; its rows keep
/// their keys, so its other indexes stay valid (ADR 0043).
public final class ColumnBackfill {
  private final PlanExecutor executor;
  private final TransactionSchema schema;
  private final LongSupplier newId;
  private final long tableId;

  /// The replaced columns, by the id of the new column.
  private final Map<Integer, SchemaChange.NewValue> replaced = new TreeMap<>();

  /// Columns that get their default or are generated.
  private final Set<Integer> computed = new TreeSet<>();

  /// The columns that have a new expression.
  private final List<Integer> regenerated;

  /// The transaction's catalog must already hold the change.
  public ColumnBackfill(
      PlanExecutor executor,
      TransactionSchema schema,
      LongSupplier newId,
      SchemaChange change,
      long tableId) {
    this.executor = executor;
    this.schema = schema;
    this.newId = newId;
    this.tableId = tableId;
    this.regenerated =
        change.newExpressions().stream()
            .filter(it -> it.tableId() == tableId)
            .map(SchemaChange.NewExpression::columnId)
            .toList();
    for (SchemaChange.NewValue value : change.newValues()) {
      if (value.tableId() == tableId) {
        if (replaced.containsKey(value.old().id())) {
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "cannot alter type of column \"" + value.old().name() + "\" twice");
        }
        replaced.put(value.columnId(), value);
      }
    }
    for (SchemaChange.NewDefault added : change.newDefaults()) {
      if (added.tableId() == tableId) {
        table().column(added.column()).ifPresent(column -> computed.add(column.id()));
      }
    }
  }

  /// The tables whose rows the change computes.
  public static Set<Long> tables(SchemaChange change) {
    Set<Long> tables = new TreeSet<>();
    change.newValues().forEach(value -> tables.add(value.tableId()));
    change.newDefaults().forEach(column -> tables.add(column.tableId()));
    return tables;
  }

  /// Fills the columns. Returns whether the statement's new indexes are still empty, which they are
  /// not after an update in place.
  public boolean run(RunAs role) {
    if (Truncation.mayMove(table()) && executor.bulk().isLarge(table())) {
      transferRows(role);
      return true;
    }
    new ColumnRewrite(executor.internal(), withoutPublications().with(table()))
        .fill(role, List.copyOf(replaced.values()));
    updateComputed(role);
    return false;
  }

  /// Streams do not send the updates of a rewrite, so these need no replica identity.
  private CatalogSnapshot withoutPublications() {
    CatalogSnapshot catalog = schema.catalog();
    DatabaseDescriptor database = catalog.database(table().databaseId()).orElseThrow();
    return database.publications().isEmpty()
        ? catalog
        : catalog.with(database.withPublications(List.of()));
  }

  private TableDescriptor table() {
    TableDescriptor table =
        InheritedIdentities.of(schema.catalog(), schema.catalog().table(tableId).orElseThrow());
    // An index on virtual columns either keeps its entries or is built afterwards, as is one on a
    // column whose old values are still in the rows.
    return (table.isMaterializedView() ? table.asTable() : table)
        .withIndexes(Each.filter(table.indexes(), it -> !Each.any(regenerated, it::uses)))
        .withoutVirtualColumns();
  }

  private void transferRows(RunAs role) {
    TableDescriptor source = plain(table());
    for (SchemaChange.NewValue value : replaced.values()) {
      source =
          source
              .withColumn(value.columnId(), it -> it.withName("?new?" + it.id()).withHidden(true))
              .withColumn(value.old().id(), _ -> value.old());
    }
    movePrimaryIndex();
    TableDescriptor target = plain(table());
    RowTransfer transfer = new RowTransfer(executor);
    for (ColumnDescriptor column : target.publicColumns()) {
      if (!computed.contains(column.id())) {
        SchemaChange.NewValue value = replaced.get(column.id());
        transfer.set(column.name(), value == null ? Names.quoted(column.name()) : value.value());
      }
    }
    transfer.run(role, schema.catalog(), source, schema.catalog(), target);
  }

  private void movePrimaryIndex() {
    CatalogSnapshot before = schema.catalog();
    TableDescriptor table = before.table(tableId).orElseThrow();
    TableDescriptor moved =
        table
            .withPrimary(table.primary().withId(table.nextIndexId()))
            .withVersion(table.version() + 1);
    SchemaChange change = IndexIds.madeUnique(before, SchemaChange.of(before.with(moved)), newId);
    schema.change(change.catalog(), List.of());
  }

  /// Returns the table without secondary indexes, and with every stored value, including the hidden
  /// key, readable and writable. NOT NULL is dropped, since the statement's checks find NULLs
  /// afterward.
  private TableDescriptor plain(TableDescriptor table) {
    List<ColumnDescriptor> columns = new ArrayList<>();
    for (ColumnDescriptor column : table.columns()) {
      boolean copied =
          column.state().isPublic() && column.isStored() && !computed.contains(column.id());
      ColumnDescriptor shown =
          copied ? column.withHidden(false).withFilling(Filling.DEFAULT).withDefault(null) : column;
      if (copied && !replaced.containsKey(column.id())) {
        shown = shown.withType(StoredCode.withoutDomain(column.type()));
      }
      columns.add(
          table.primary().columnIds().contains(column.id()) ? shown : shown.withNullable(true));
    }
    return table.withIndexes(List.of()).withColumns(columns);
  }

  private void updateComputed(RunAs role) {
    // New values of an existing column do not cascade. The statement checks its keys afterwards.
    TableTriggers triggers =
        new TableTriggers(List.of(), /* foreignKeysDisabled= */ !regenerated.isEmpty());
    TableDescriptor table =
        RowTransfer.withNullableVirtuals(table())
            .withoutUnvalidatedNotNulls()
            .withChecks(List.of())
            .withTriggers(triggers);
    if (computed.isEmpty()) {
      return;
    }
    List<String> assignments = new ArrayList<>();
    for (int id : computed) {
      if (!table.column(id).hidden()) {
        assignments.add(Names.quoted(table.column(id).name()) + " = DEFAULT");
      }
    }
    if (assignments.isEmpty()) {
      // No statement can name a hidden column, but every update of a row computes it.
      String other = plainColumn(table);
      assignments.add(other + " = " + other);
    }
    for (ColumnDescriptor column : table.visibleColumns()) {
      if (!computed.contains(column.id())) {
        table = table.withColumn(column.id(), RowRewrite::keepingValues);
      }
    }
    CatalogSnapshot catalog = withoutPublications();
    var _ =
        executor
            .internal()
            .define(
                role,
                "UPDATE %s SET %s"
                    .formatted(Names.ownRows(table, catalog), String.join(", ", assignments)),
                catalog.with(table));
  }

  private static String plainColumn(TableDescriptor table) {
    return Names.quoted(
        table.visibleColumns().stream()
            .filter(column -> column.filling() == Filling.DEFAULT)
            .findFirst()
            .orElseThrow(() ->
                new SqlException(
                    SqlState.FEATURE_NOT_SUPPORTED,
                    "an index on an expression needs a table with a plain column"))
            .name());
  }
}
