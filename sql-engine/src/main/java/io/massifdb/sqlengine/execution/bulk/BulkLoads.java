package io.massifdb.sqlengine.execution.bulk;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.publication.PublishedTable;
import io.massifdb.ddl.gc.PendingLoads;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.ddl.table.Truncation;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.DirectReads;
import io.massifdb.execution.bulk.BulkLoad;
import io.massifdb.execution.bulk.BulkServices;
import io.massifdb.execution.bulk.IndexBuild;
import io.massifdb.execution.bulk.PrivateSpans;
import io.massifdb.execution.bulk.RowMove;
import io.massifdb.execution.bulk.TableProbe;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.memory.MemoryBudget;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlengine.state.RangeAdministration;
import io.massifdb.sqlengine.state.activity.IndexProgress;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.TransactionLocks;
import io.massifdb.sqlengine.transaction.TransactionSchema;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Ingestion into tables and indexes that the session's transaction has created (ADR 0043).
public final class BulkLoads implements PrivateSpans {
  private final SessionContext session;
  private final TransactionCoordinator transactions;
  private final CatalogStore catalogStore;
  private final RangeAdministration ranges;
  private final SpillSpace spill;
  private final KvTransaction kv;
  private final TransactionSchema transactionSchema;
  private final TransactionLocks locks;
  private final PendingLoads pending;

  public BulkLoads(
      SessionContext session,
      TransactionCoordinator transactions,
      CatalogStore catalogStore,
      RangeAdministration ranges,
      SpillSpace spill,
      KvTransaction kv,
      TransactionSchema transactionSchema,
      TransactionLocks locks) {
    this.session = session;
    this.transactions = transactions;
    this.catalogStore = catalogStore;
    this.ranges = ranges;
    this.spill = spill;
    this.kv = kv;
    this.transactionSchema = transactionSchema;
    this.locks = locks;
    this.pending = new PendingLoads(catalogStore.entries(), transactions);
  }

  /// Whether the INSERT fills an empty table that is private to the transaction, and never reads
  /// what it wrote.
  boolean mayIngest(PhysicalPlan.Insert insert) {
    return transactionSchema.isPrivateAndUnused(insert.table()) && onlyWrites(insert);
  }

  /// Returns a load for a COPY that commits when it ends, or null if its rows must be ordinary
  /// writes.
  @Nullable EmptyTableLoad intoExisting(
      PhysicalPlan.Insert insert, Supplier<ExecutionContext> statements) {
    CatalogSnapshot catalog = transactionSchema.catalog();
    TableDescriptor table = catalog.table(insert.table().tableId()).orElseThrow();
    boolean possible =
        onlyWrites(insert)
            && PartitionTree.foreignKeys(catalog, table).isEmpty()
            && !Each.any(table.indexes(), IndexDescriptor::isDeferrableKey)
            && Truncation.mayMove(table)
            && PublishedTable.of(table, catalog).isEmpty()
            && !kv.open().writes().exist();
    return possible
        ? new EmptyTableLoad(
            transactions,
            catalogStore,
            ranges,
            kv,
            transactionSchema,
            locks,
            this,
            table,
            insert.table(),
            statements)
        : null;
  }

  private static boolean onlyWrites(PhysicalPlan.Insert insert) {
    long table = insert.table().tableId();
    return insert.conflict() == null
        && insert.table().secondaries().stream().noneMatch(IndexLayout::excludes)
        && insert.duties().isEmpty()
        && insert.returning() == null
        && insert.references().stream().noneMatch(it -> it.parent().tableId() == table);
  }

  BulkLoad into(TableLayout table, ExecutionContext context) {
    return new BulkLoad(
        context.data().writes(), table, this, services(context.memory(), context.evaluation()));
  }

  /// Returns the reads for the input of a [BulkLoad], which use no flows.
  DirectReads readsAtGateway() {
    return new DirectReads(kv.open(), /* guards= */ false, null);
  }

  /// Whether the table is large enough for ingestion to pay off. Stops reading at that threshold.
  public boolean isLarge(TableDescriptor table) {
    kv.open().statements().begin();
    DataAccess data = DataAccess.guarding(kv.open());
    return TableProbe.countIfSmall(TableLayout.of(table, ""), data, transactions.ingestBytesMin())
        .isEmpty();
  }

  /// Builds an index that the running statement has created. False if the table is too small.
  public boolean buildIndex(
      TableDescriptor table,
      TableLayout layout,
      IndexDescriptor index,
      MemoryBudget memory,
      EvaluationContext evaluation) {
    IndexProgress progress = new IndexProgress(session.progress(), table, index);
    try (IndexBuild build =
        new IndexBuild(layout, index.id(), services(memory, evaluation), progress)) {
      boolean large = build.scan(DataAccess.guarding(kv.open()));
      if (large) {
        build.load(this);
      }
      return large;
    }
  }

  /// Fills the primary index that the running statement has given a table. Returns the number of
  /// rows.
  public long moveRows(
      TableDescriptor old,
      TableDescriptor table,
      MemoryBudget memory,
      EvaluationContext evaluation) {
    String schema = transactionSchema.catalog().schema(table.schemaId()).orElseThrow().name();
    kv.open().statements().begin();
    long rows =
        new RowMove(
                TableLayout.of(old, schema),
                TableLayout.of(table.withIndexes(List.of()), schema),
                new IndexProgress(session.progress(), table, table.primary()))
            .run(DataAccess.guarding(kv.open()), this, services(memory, evaluation));
    if (rows > 0) {
      // A later load in this transaction must not treat the table as empty.
      transactionSchema.noteUse(Set.of(table.id()));
    }
    return rows;
  }

  private BulkServices services(MemoryBudget memory, EvaluationContext evaluation) {
    return new BulkServices(transactions, memory, spill, evaluation, session.interruption()::check);
  }

  @Override
  public Timestamp beginIngestion(List<IndexLayout> indexes) {
    indexes.forEach(index -> pending.begin(kv.open(), index.storageId(), index.indexId()));
    return kv.open().id().begin();
  }

  @Override
  public void endIngestion() {
    pending.end();
  }
}
