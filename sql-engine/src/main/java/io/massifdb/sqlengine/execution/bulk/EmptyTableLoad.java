package io.massifdb.sqlengine.execution.bulk;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.publication.PublishedTable;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.index.IndexIds;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.ddl.table.Truncation;
import io.massifdb.execution.bulk.DivertedLoad;
import io.massifdb.execution.bulk.Load;
import io.massifdb.execution.bulk.TableProbe;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.write.row.DuplicateKeys;
import io.massifdb.expression.vector.Batch;
import io.massifdb.sqlengine.state.RangeAdministration;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.TransactionLocks;
import io.massifdb.sqlengine.transaction.TransactionSchema;
import io.massifdb.sqllocks.lock.LockMode;
import io.massifdb.sqllocks.lock.LockName;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Loads a COPY into a committed table that may be empty (ADR 0103). Once the load is large, its
/// rows are ingested into spare indexes, which replace the table's indexes at commit. A transaction
/// with an older catalog would miss that swap, so the session must be the only one in its database
/// at that point.
final class EmptyTableLoad implements Load {
  private final TransactionCoordinator transactions;
  private final CatalogStore catalogStore;
  private final RangeAdministration ranges;
  private final KvTransaction kv;
  private final TransactionSchema schema;
  private final TransactionLocks locks;
  private final BulkLoads bulk;
  private final TableDescriptor table;
  private final TableLayout layout;
  private final Supplier<ExecutionContext> statements;

  /// Null once it is decided that the rows stay ordinary writes.
  private @Nullable DivertedLoad load;

  /// The table with the spare indexes, once the rows go there.
  private @Nullable TableDescriptor spare;

  EmptyTableLoad(
      TransactionCoordinator transactions,
      CatalogStore catalogStore,
      RangeAdministration ranges,
      KvTransaction kv,
      TransactionSchema schema,
      TransactionLocks locks,
      BulkLoads bulk,
      TableDescriptor table,
      TableLayout layout,
      Supplier<ExecutionContext> statements) {
    this.transactions = transactions;
    this.catalogStore = catalogStore;
    this.ranges = ranges;
    this.kv = kv;
    this.schema = schema;
    this.locks = locks;
    this.bulk = bulk;
    this.table = table;
    this.layout = layout;
    this.statements = statements;
    this.load = new DivertedLoad(layout);
  }

  /// Returns the context in which to write the next batch.
  ExecutionContext forBatch(ExecutionContext context, int rows) {
    // The entries of a load that may yet be diverted cannot wait to be sorted, so a load that looks
    // large learns at once if it never will be.
    if (load != null && load.writtenBytes() == 0 && rows >= Batch.CAPACITY && !mayDivert()) {
      load = null;
    }
    if (load != null && spare == null && load.writtenBytes() >= transactions.ingestBytesMin()) {
      if (mayDivert()) {
        divert(load, context);
      } else {
        load = null;
      }
    }
    return load == null
        ? context
        : context.withData(context.data().withWrites(load.over(context.data().writes())));
  }

  private boolean mayDivert() {
    return isReplaceable() && isAlone();
  }

  private boolean isAlone() {
    try {
      return schema.excludeOtherSessions();
    } finally {
      schema.presence().admitOthers();
    }
  }

  private void divert(DivertedLoad rows, ExecutionContext context) {

    CatalogSnapshot catalog = schema.catalog();
    SchemaChange emptied = SchemaChange.of(catalog.with(Truncation.emptied(table)));
    spare =
        IndexIds.madeUnique(catalog, emptied, catalogStore::newId)
            .catalog()
            .table(table.id())
            .orElseThrow();
    TableLayout target = TableLayout.of(spare, layout.schemaName()).withObjectNames(spare, catalog);
    rows.divert(target, bulk.into(target, context));
  }

  /// Whether replacing the table's indexes would lose nothing: no row, split point, change stream
  /// message or concurrent DDL.
  private boolean isReplaceable() {
    CatalogSnapshot newest = catalogStore.latest();
    return newest.table(table.id()).filter(table::equals).isPresent()
        && PublishedTable.of(table, newest).isEmpty()
        && isEmpty()
        && !ranges.isSplit(layout.primary().span());
  }

  /// Reads at the current time, since the session's snapshot may miss newer rows.
  private boolean isEmpty() {
    return transactions.read(reader -> TableProbe.count(table, reader, 1) == 0);
  }

  /// The transaction must commit next, since new sessions may wait from here until [#close].
  @Override
  public void finish() {
    DivertedLoad rows = load;
    TableDescriptor filled = spare;
    if (rows == null || filled == null) {
      return;
    }
    rows.finish();
    if (!tryToReplace(filled)) {
      schema.presence().admitOthers();
      // The ingestion fixed a snapshot, which is older than those that other transactions have
      // taken since.
      kv.open().reads().catchUp();
      ExecutionContext context = statements.get();
      rows.writeBack(
          context.data(), taken -> DuplicateKeys.error(layout, taken, context.evaluation()));
    }
  }

  private boolean tryToReplace(TableDescriptor filled) {
    if (!schema.excludeOtherSessions()) {
      return false;
    }
    int mark = locks.owner().mark();
    // Jobs, and commits of unknown outcome, hold locks on the table without a session.
    if (locks.tryToLock(
            List.of(
                LockName.object(table.id()).in(LockMode.ACCESS_EXCLUSIVE),
                LockName.definition(table.id()).in(LockMode.EXCLUSIVE)))
        && isReplaceable()) {
      schema.change(schema.catalog().with(filled), List.of());
      return true;
    }
    locks.owner().releaseTo(mark);
    return false;
  }

  @Override
  public void close() {
    if (load != null) {
      load.close();
    }
    schema.presence().admitOthers();
  }
}
