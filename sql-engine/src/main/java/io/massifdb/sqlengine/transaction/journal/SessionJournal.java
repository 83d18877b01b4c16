package io.massifdb.sqlengine.transaction.journal;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.publication.PublishedTable;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.Journal;
import io.massifdb.execution.journal.JournalEntry;
import io.massifdb.execution.journal.JournalStep;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The journal of a session's transaction.
public final class SessionJournal implements Journal {
  private final SessionTransaction transaction;
  private final ClusterSettings settings;

  /// Whether each table is journaled. The first write to a table decides for the whole transaction,
  /// even if the table is published later, so a journal is either complete or absent.
  private final Map<Long, Boolean> recorded = new HashMap<>();

  private final Set<Long> paused = new TreeSet<>();
  private int steps;

  public SessionJournal(SessionTransaction transaction, ClusterSettings settings) {
    this.transaction = transaction;
    this.settings = settings;
    transaction.onEnd(_ -> {
      if (!recorded.isEmpty()) {
        recorded.clear();
      }
      steps = 0;
    });
  }

  @Override
  public @Nullable JournalEntry heading(long tableId) {
    return records(tableId) && !paused.contains(tableId)
        ? JournalEntry.of(JournalEntry.Kind.ROWS, ownDescriptors(tableId, transaction.catalog()))
        : null;
  }

  @Override
  public JournalStep nextStep(DataAccess data) {
    steps = Math.incrementExact(steps);
    return new JournalStep(data::put, transaction.open().id(), steps);
  }

  public boolean records(long tableId) {
    Boolean decided = recorded.get(tableId);
    if (decided == null) {
      CatalogSnapshot catalog = transaction.catalog();
      decided = settings.isActive(FormatFeature.ORDERED_CHANGES) && isPublished(tableId, catalog);
      recorded.put(tableId, decided);
    }
    return decided;
  }

  /// Whether the table would be journaled if it were published. Unlike [#records], this does not
  /// fix the decision.
  public boolean wouldRecord(long tableId) {
    return recorded.getOrDefault(tableId, settings.isActive(FormatFeature.ORDERED_CHANGES));
  }

  private static boolean isPublished(long tableId, CatalogSnapshot catalog) {
    TableDescriptor table = catalog.table(tableId).orElse(null);
    return table != null && !PublishedTable.of(table, catalog).isEmpty();
  }

  /// Runs work whose writes to these tables the caller records itself.
  public void pausing(Set<Long> tables, Runnable work) {
    List<Long> added = tables.stream().filter(it -> !paused.contains(it)).toList();
    paused.addAll(added);
    try {
      work.run();
    } finally {
      added.forEach(paused::remove);
    }
  }

  public JournalEntry rewriteHeading(long tableId, CatalogSnapshot before) {
    return new JournalEntry(
        JournalEntry.Kind.REWRITE,
        List.of(),
        ownDescriptors(tableId, transaction.catalog()),
        ownDescriptors(tableId, before));
  }

  public List<Descriptor> ownDescriptors(long tableId, CatalogSnapshot catalog) {
    CatalogSnapshot committed = transaction.schema().catalogBefore();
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
    return own;
  }

  private static <D extends Descriptor> void addIfChanged(
      Optional<D> now, Optional<D> committed, List<Descriptor> own) {
    if (!now.equals(committed)) {
      now.ifPresent(own::add);
    }
  }
}
