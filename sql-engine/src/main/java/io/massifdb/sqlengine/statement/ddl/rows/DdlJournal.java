package io.massifdb.sqlengine.statement.ddl.rows;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.Publication;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.publication.PublishedTable;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.execution.journal.JournalEntry;
import io.massifdb.execution.journal.JournalStep;
import io.massifdb.expression.SqlState;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.transaction.CatalogView;
import io.massifdb.sqlengine.transaction.journal.SessionJournal;
import io.massifdb.sqlfrontend.tree.Ddl;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Tells the transaction's journal what DDL does to rows, and warns about changes of partitions
/// that publications do not send.
public final class DdlJournal {
  private final CatalogView catalogView;
  private final SessionJournal journal;
  private final ResultSink results;

  public DdlJournal(CatalogView catalogView, SessionJournal journal, ResultSink results) {
    this.catalogView = catalogView;
    this.journal = journal;
    this.results = results;
  }

  /// @param tableIds the tables that the statement has emptied, with all their partitions
  public void truncated(Ddl.Truncate statement, List<Long> tableIds) {
    CatalogSnapshot catalog = catalogView.catalog();
    var options =
        new JournalEntry.TruncateOptions(statement.cascade(), statement.restartIdentity());
    Set<Long> emptied = Set.copyOf(tableIds);
    JournalStep step = journal.nextStep();
    for (long id : tableIds) {
      TableDescriptor table = catalog.table(id).orElseThrow();
      JournalEntry heading = journal.heading(JournalEntry.Kind.TRUNCATE, id);
      if (heading != null) {
        step.write(table.storageId(), heading.with(options));
      }
      for (PublishedTable published : PublishedTable.of(table, catalog)) {
        if (!emptied.contains(published.sentAs().id())) {
          warn(published, Publication.Action.TRUNCATE, "a separate truncation");
        }
      }
    }
  }

  /// Runs the row rewrites of a schema change that the transaction has just made. As in PostgreSQL,
  /// they send nothing: a subscriber converts its rows by the same statement.
  public void adapting(SchemaChange change, CatalogSnapshot before, Runnable work) {
    warnOfPartitions(before, change.catalog());
    Set<Long> written = new TreeSet<>(ColumnBackfill.tables(change));
    change.rewrites().forEach(it -> written.add(it.old().id()));
    journal.rewriting(written, work);
  }

  /// Whether the table's rows can move to new keys without a stream mistaking that for changed
  /// rows.
  public boolean canRecordMove(TableDescriptor table) {
    return !journal.isSentWithoutJournal(table.id());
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
