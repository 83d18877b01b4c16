package io.massifdb.sqlengine.transaction.journal;

import static java.util.Objects.requireNonNullElse;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.publication.PublishedTable;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.DataWrites;
import io.massifdb.execution.access.Journal;
import io.massifdb.execution.journal.JournalEntry;
import io.massifdb.execution.journal.JournalPointers;
import io.massifdb.execution.journal.JournalStep;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.kvapi.Key;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.TransactionSchema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Decides which changes of a session's transaction belong to publications, whichever path writes
/// them. As in PostgreSQL, that depends on the catalog at the point of the change, so each entry
/// carries the transaction's own DDL up to there, and the rows that DDL rewrites are no changes.
///
/// A stream sends the versions of a table's rows if it finds no journal. So the commit adds an
/// empty entry wherever those versions hold more than the changes that were recorded.
public final class SessionJournal implements Journal {
  private final KvTransaction kv;
  private final TransactionSchema schema;
  private final Map<Long, Use> used = new TreeMap<>();
  private final Set<Long> paused = new TreeSet<>();
  private int steps;

  /// Which changes of a table are recorded. The transaction's first write to it decides.
  private enum Coverage {
    /// The table was published. Streams leave out what is recorded while it is not.
    ALL,
    /// The table was not published, so changes count once the transaction's own DDL publishes it.
    /// If another transaction publishes it, nothing is recorded: a subscriber may have copied the
    /// table without the earlier changes, and needs them too.
    FROM_OWN_DDL
  }

  /// What the transaction has done with one table.
  private static final class Use {
    final Coverage coverage;

    /// The first descriptors that an entry carried; empty until then.
    List<Descriptor> descriptors = List.of();

    boolean hadOtherDescriptors;

    /// Set with the first entry, since the table may be gone at the commit.
    long databaseId;

    /// Where the entries lie. A table that changes its tenant group has a journal in each.
    final Set<StorageId> journals = new TreeSet<>();

    Use(Coverage coverage) {
      this.coverage = coverage;
    }
  }

  public SessionJournal(BlockStatus status, KvTransaction kv, TransactionSchema schema) {
    this.kv = kv;
    this.schema = schema;
    schema.beforeDdlCommit(this::complete);
    status.onEnd(_ -> {
      if (!used.isEmpty()) {
        used.clear();
      }
      steps = 0;
    });
  }

  @Override
  public @Nullable JournalEntry heading(long tableId) {
    return paused.contains(tableId) ? null : heading(JournalEntry.Kind.ROWS, tableId);
  }

  /// An entry without rows for the table as it is now, or null if its changes are not recorded.
  public @Nullable JournalEntry heading(JournalEntry.Kind kind, long tableId) {
    if (!records(tableId)) {
      return null;
    }
    List<Descriptor> descriptors = ownDescriptors(tableId);
    Use use = use(tableId);
    TableDescriptor table = schema.catalog().table(tableId).orElseThrow();
    use.databaseId = table.databaseId();
    use.journals.add(table.storageId());
    if (use.descriptors.isEmpty() && !descriptors.isEmpty()) {
      use.descriptors = descriptors;
    } else if (!use.hadOtherDescriptors) {
      use.hadOtherDescriptors = !use.descriptors.equals(descriptors);
    }
    return JournalEntry.of(kind, descriptors);
  }

  @Override
  public JournalStep nextStep(DataAccess data) {
    steps = Math.incrementExact(steps);
    return new JournalStep(
        (key, value) -> data.writes().write(DataWrites.Kind.ROW, key, value),
        kv.open().id(),
        steps);
  }

  /// Starts a step outside any write operator.
  public JournalStep nextStep() {
    return nextStep(DataAccess.of(kv.open()));
  }

  /// Whether streams would take the table's changes from the versions of its rows, where they
  /// cannot tell a row that DDL has moved from one that was changed.
  public boolean isSentWithoutJournal(long tableId) {
    return switch (use(tableId).coverage) {
      case ALL -> false;
      case FROM_OWN_DDL -> isPublished(tableId, committed());
    };
  }

  /// Runs DDL's own writes to these tables, which streams do not send.
  public void rewriting(Set<Long> tables, Runnable work) {
    for (long id : tables) {
      if (use(id).coverage == Coverage.FROM_OWN_DDL) {
        requireNotPublishedByOthers(id);
      }
    }
    List<Long> added = tables.stream().filter(it -> !paused.contains(it)).toList();
    paused.addAll(added);
    try {
      work.run();
    } finally {
      added.forEach(paused::remove);
    }
  }

  private boolean records(long tableId) {
    return switch (use(tableId).coverage) {
      case ALL -> true;
      case FROM_OWN_DDL ->
          schema.catalogBefore() != null
              && isPublished(tableId, schema.catalog())
              && !isPublished(tableId, committed());
    };
  }

  private Use use(long tableId) {
    return used.computeIfAbsent(tableId, _ -> new Use(coverage(tableId)));
  }

  private Coverage coverage(long tableId) {
    CatalogSnapshot committed = schema.catalogBefore();
    return isPublished(tableId, schema.catalog())
            || (committed != null && isPublished(tableId, committed))
        ? Coverage.ALL
        : Coverage.FROM_OWN_DDL;
  }

  private static boolean isPublished(long tableId, CatalogSnapshot catalog) {
    TableDescriptor table = catalog.table(tableId).orElse(null);
    return table != null && !PublishedTable.of(table, catalog).isEmpty();
  }

  private CatalogSnapshot committed() {
    return requireNonNullElse(schema.catalogBefore(), schema.catalog());
  }

  private void requireNotPublishedByOthers(long tableId) {
    if (isPublished(tableId, committed())) {
      throw new SqlException(
          SqlState.SERIALIZATION_FAILURE,
          "table \"%s\" was published by a concurrent transaction"
              .formatted(committed().table(tableId).orElseThrow().name()),
          "This transaction wrote to the table before that, and did not record its changes.",
          "The transaction might succeed if retried.");
    }
  }

  /// Writes the empty entries and the pointers. No rollback to a savepoint can undo them here.
  private void complete() {
    CatalogSnapshot before = committed();
    CatalogSnapshot after = schema.catalog();
    for (TableDescriptor table : after.tablesChangedSince(before)) {
      if (before
          .table(table.id())
          .filter(it -> !it.isView() && it.primary().id() != table.primary().id())
          .isPresent()) {
        var _ = use(table.id());
      }
    }
    JournalStep step = nextStep();
    int pointers = 0;
    for (Map.Entry<Long, Use> each : used.entrySet()) {
      long id = each.getKey();
      Use use = each.getValue();
      if (use.coverage == Coverage.FROM_OWN_DDL && !use.descriptors.isEmpty()) {
        requireNotPublishedByOthers(id);
      }
      boolean mayBeRewritten =
          before.table(id).isPresent() && !before.table(id).equals(after.table(id));
      if (records(id) && (mayBeRewritten || use.coverage == Coverage.FROM_OWN_DDL)) {
        for (StorageId journal : committedJournals(id)) {
          step.write(journal, JournalEntry.of(JournalEntry.Kind.ROWS, List.of()));
        }
      }
      if (needsPointers(id, use)) {
        for (StorageId journal : use.journals) {
          Key key = JournalPointers.key(kv.open().id(), pointers++);
          kv.open().writes().put(key, JournalPointers.value(use.databaseId, journal), null);
        }
      }
    }
  }

  /// Returns the table's journals in the catalogs before and after the commit.
  private Set<StorageId> committedJournals(long tableId) {
    Set<StorageId> journals = new TreeSet<>();
    committed().table(tableId).ifPresent(it -> journals.add(it.storageId()));
    schema.catalog().table(tableId).ifPresent(it -> journals.add(it.storageId()));
    return journals;
  }

  /// Whether a stream could miss entries if it read only the journals that the committed catalogs
  /// show it.
  private boolean needsPointers(long tableId, Use use) {
    Set<StorageId> all = committedJournals(tableId);
    all.addAll(use.journals);
    return all.size() > 1
        || (!use.descriptors.isEmpty()
            && (use.hadOtherDescriptors
                || schema.catalog().table(tableId).isEmpty()
                || !use.descriptors.equals(ownDescriptors(tableId))));
  }

  /// Returns the descriptors that decide how the table is published, if the transaction has changed
  /// them.
  private List<Descriptor> ownDescriptors(long tableId) {
    CatalogSnapshot catalog = schema.catalog();
    CatalogSnapshot committed = schema.catalogBefore();
    if (committed == null) {
      return List.of();
    }
    TableDescriptor table = catalog.table(tableId).orElseThrow();
    List<Descriptor> own = new ArrayList<>();
    addIfChanged(catalog.database(table.databaseId()), committed.database(table.databaseId()), own);
    for (TableDescriptor each : PartitionTree.lineage(catalog, table)) {
      addIfChanged(catalog.schema(each.schemaId()), committed.schema(each.schemaId()), own);
      addIfChanged(Optional.of(each), committed.table(each.id()), own);
    }
    return Collections.unmodifiableList(own);
  }

  private static <D extends Descriptor> void addIfChanged(
      Optional<D> now, Optional<D> committed, List<Descriptor> own) {
    if (!now.equals(committed)) {
      now.ifPresent(own::add);
    }
  }
}
