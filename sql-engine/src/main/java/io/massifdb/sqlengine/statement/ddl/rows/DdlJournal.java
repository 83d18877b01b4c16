package io.massifdb.sqlengine.statement.ddl.rows;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.Publication;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.publication.PublishedTable;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.execution.access.TransactionAccess;
import io.massifdb.execution.journal.JournalEntry;
import io.massifdb.execution.journal.JournalStep;
import io.massifdb.execution.memory.MemoryBudget;
import io.massifdb.execution.spill.EntrySorter;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.journal.SessionJournal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Records the effects of TRUNCATE and ALTER TABLE on the rows of published tables, and warns about
/// changes that the protocol has no message for.
public final class DdlJournal {
  private final SessionTransaction transaction;
  private final PlanExecutor executor;
  private final SpillSpace spill;
  private final ResultSink results;

  public DdlJournal(
      SessionTransaction transaction, PlanExecutor executor, SpillSpace spill, ResultSink results) {
    this.transaction = transaction;
    this.executor = executor;
    this.spill = spill;
    this.results = results;
  }

  /// A partitioned table also counts as truncated when the statement names all its partitions.
  public void truncated(List<Long> tableIds) {
    CatalogSnapshot catalog = transaction.catalog();
    SessionJournal journal = executor.journal();
    List<TableDescriptor> tables =
        Each.map(Each.filter(tableIds, journal::records), id -> catalog.table(id).orElseThrow());
    if (tables.isEmpty()) {
      return;
    }
    Set<Long> emptied = new LinkedHashSet<>(tableIds);
    Set<Long> seen = new TreeSet<>(tableIds);
    for (TableDescriptor table : tables) {
      for (TableDescriptor above : PartitionTree.ancestors(catalog, table)) {
        if (seen.add(above.id())
            && Each.all(PartitionTree.leaves(catalog, above), it -> emptied.contains(it.id()))) {
          emptied.add(above.id());
        }
      }
    }
    JournalStep step = journal.nextStep(new TransactionAccess(transaction.open(), false));
    for (long id : emptied) {
      if (journal.records(id)) {
        step.write(
            id, JournalEntry.of(JournalEntry.Kind.TRUNCATE, journal.ownDescriptors(id, catalog)));
      }
    }
    for (TableDescriptor table : tables) {
      for (PublishedTable published : PublishedTable.of(table, catalog)) {
        if (!emptied.contains(published.sentAs().id())) {
          warn(published, Publication.Action.TRUNCATE, "a separate truncation");
        }
      }
    }
  }

  /// Runs the row rewrites of a schema change that the transaction has just made, and records their
  /// effects.
  public void adapting(SchemaChange change, CatalogSnapshot before, Runnable work) {
    warnOfPartitions(before, change.catalog());
    Set<Long> rekeyed = new TreeSet<>(Each.map(change.rewrites(), it -> it.old().id()));
    Set<Long> written = new TreeSet<>(rekeyed);
    change.newValues().forEach(it -> written.add(it.tableId()));
    change.newDefaults().forEach(it -> written.add(it.tableId()));
    SessionJournal journal = executor.journal();
    written.removeIf(id -> before.table(id).isEmpty() || !journal.records(id));
    List<RewriteJournal> rewrites = new ArrayList<>();
    try {
      for (long id : written) {
        MemoryBudget memory = executor.memoryBudget();
        EntrySorter sorter =
            new EntrySorter(memory, memory.operatorBytes() / written.size(), spill);
        rewrites.add(
            new RewriteJournal(transaction, journal, before, id, rekeyed.contains(id), sorter));
        rewrites.getLast().readOldRows();
      }
      journal.pausing(written, work);
      rewrites.forEach(RewriteJournal::recordDifferences);
    } finally {
      rewrites.forEach(RewriteJournal::close);
    }
  }

  /// Whether the table's rows can move to new keys without a stream mistaking that for changed
  /// rows.
  public boolean canRecordMove(TableDescriptor table, CatalogSnapshot catalog) {
    return PublishedTable.of(table, catalog).isEmpty()
        || executor.journal().wouldRecord(table.id());
  }

  /// Tells streams that the rows have the same values as under `before`, but new keys.
  public void moved(long tableId, CatalogSnapshot before) {
    SessionJournal journal = executor.journal();
    if (!PublishedTable.of(before.table(tableId).orElseThrow(), before).isEmpty()
        && journal.records(tableId)) {
      journal
          .nextStep(new TransactionAccess(transaction.open(), false))
          .write(tableId, journal.rewriteHeading(tableId, before));
    }
  }

  /// As in PostgreSQL, attaching or removing a partition sends no row messages. Subscribers often
  /// keep old partitions longer, or attach the same ones themselves.
  private void warnOfPartitions(CatalogSnapshot before, CatalogSnapshot after) {
    for (DescriptorChange change : after.changesSince(before)) {
      if (!(change.before() instanceof TableDescriptor old)) {
        continue;
      }
      TableDescriptor table = (TableDescriptor) change.after();
      TableDescriptor left = PartitionTree.parent(before, old);
      TableDescriptor joined = table == null ? null : PartitionTree.parent(after, table);
      if (left != null && joined == null && after.table(left.id()).isPresent()) {
        PublishedTable.of(old, before)
            .forEach(it -> warn(it, Publication.Action.DELETE, "the removal"));
      } else if (table != null && left == null && joined != null) {
        PublishedTable.of(table, after)
            .forEach(it -> warn(it, Publication.Action.INSERT, "the committed rows"));
      }
    }
  }

  private void warn(PublishedTable partition, Publication.Action action, String what) {
    if (partition.sentAs().id() != partition.table().id()
        && partition.publication().actions().contains(action)) {
      results.notice(
          "WARNING",
          SqlState.WARNING.code(),
          "publication \"%s\" does not send %s of partition \"%s\""
              .formatted(partition.publication().name(), what, partition.table().name()),
          "Table \"%s\" may differ on subscribers until they make the same change."
              .formatted(partition.sentAs().name()));
    }
  }
}
