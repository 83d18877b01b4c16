package io.massifdb.backup.restore;

import static java.util.Objects.requireNonNull;

import io.massifdb.backup.export.BackupServices;
import io.massifdb.backup.restore.catalog.EntryRewriter;
import io.massifdb.backup.restore.catalog.IdAssignment;
import io.massifdb.backup.restore.catalog.IdMap;
import io.massifdb.backup.restore.catalog.PastCatalog;
import io.massifdb.backup.restore.catalog.PastPolicies;
import io.massifdb.backup.restore.catalog.Restoration;
import io.massifdb.backup.restore.catalog.RestoredGroups;
import io.massifdb.backup.restore.catalog.Selection;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.codec.DescriptorCodec;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.cluster.holds.Hold;
import io.massifdb.cluster.holds.HoldBound;
import io.massifdb.cluster.job.JobKind;
import io.massifdb.cluster.job.JobProgress;
import io.massifdb.cluster.job.JobRun;
import io.massifdb.ddl.definition.DefinitionMigration;
import io.massifdb.ddl.store.CatalogKeys;
import io.massifdb.ddl.store.IdCounter;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Change;
import io.massifdb.kvapi.ChangePage;
import io.massifdb.kvapi.ChangePosition;
import io.massifdb.kvapi.ChangeQuery;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.SortedEntries;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlengine.state.history.History;
import io.massifdb.sqlengine.state.sequence.SavedPositions;
import io.massifdb.sqlengine.statement.job.JobArguments;
import io.massifdb.sqlfrontend.tree.TextArgument;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The cluster's own history as the source of a restore: the catalog and the rows of one moment.
///
/// One sweep reads all indexes in key order and ingests them in batches. So small tables share a
/// few requests, and large ones arrive as files.
final class HistorySource {
  private static final Duration PAGE_BUDGET = Duration.ofSeconds(30);

  /// Bounds the hold, so that a paused and forgotten job does not fill the disks.
  private static final Duration HOLD = Duration.ofDays(2);

  private final RestoreRunner runner;
  private final BackupServices services;
  private final History history;
  private final Timestamp now;
  private final Timestamp moment;
  private final CatalogSnapshot today;
  private final CatalogSnapshot then;

  /// @param asOf null for the present
  /// @throws SqlException 72000 if the catalog of that time is no longer kept
  HistorySource(RestoreRunner runner, @Nullable TextArgument asOf, JobArguments arguments) {
    this.runner = runner;
    this.services = runner.services();
    this.history = services.history();
    this.now = history.changes().now();
    this.moment = asOf == null ? now : arguments.moment(asOf, now.millis());
    this.today = history.catalogAt(now);
    this.then = asOf == null ? today : DefinitionMigration.of(history.catalogAt(moment));
  }

  Timestamp moment() {
    return moment;
  }

  boolean isPresent() {
    return moment.equals(now);
  }

  CatalogSnapshot today() {
    return today;
  }

  CatalogSnapshot then() {
    return then;
  }

  String clause() {
    return "AS OF SYSTEM TIME '" + Instant.ofEpochMilli(moment.millis()) + "'";
  }

  /// @param keepsTypes whether the restored tables will use the types that still exist
  PastCatalog catalogOf(Set<Long> databaseIds, boolean keepsTypes) {
    List<Descriptor> objects = PastCatalog.objectsOf(databaseIds, then);
    Map<Long, List<Descriptor>> versions = new TreeMap<>();
    Map<Long, Timestamp> lastChanges = new TreeMap<>();
    if (then.version() != today.version()) {
      for (Change change :
          laterVersions(KeySpans.union(Each.map(objects, it -> KeySpan.of(CatalogKeys.of(it)))))) {
        versions
            .computeIfAbsent(CatalogKeys.idOf(change.key()), _ -> new ArrayList<>())
            .add(DescriptorCodec.decode(requireNonNull(change.value())));
        lastChanges.put(CatalogKeys.idOf(change.key()), change.at());
      }
    }
    Map<Timestamp, CatalogSnapshot> catalogs = new TreeMap<>();
    LongFunction<CatalogSnapshot> lastHolder =
        id -> {
          Timestamp at = lastChanges.get(id);
          return today.relation(id).isPresent()
              ? today
              : at == null ? then : catalogs.computeIfAbsent(at, history::catalogAt);
        };
    return new PastCatalog(
        then,
        today,
        objects,
        versions,
        new PastPolicies(then, keepsTypes ? today : then, lastHolder));
  }

  /// The values that the keys were given after the moment, oldest first and without deletions.
  List<Change> laterVersions(KeySpans keys) {
    List<Change> changes = new ArrayList<>();
    history
        .changes()
        .forEach(ChangeQuery.all(keys.hull(), moment, now).over(keys), PAGE_BUDGET, changes::add);
    changes.removeIf(it -> it.value() == null);
    changes.sort(Comparator.comparing(Change::at));
    return changes;
  }

  /// Allocates the new ids, and chooses the tenant groups.
  IdMap ids(Selection selection) {
    IdMap ids = IdAssignment.of(selection, today, 0, /* sameCluster= */ true);
    if (ids.renumbered().isEmpty()) {
      return ids;
    }
    long first =
        IdCounter.take(services.catalog().entries(), ids.renumbered().size(), ids.first() - 1);
    return RestoredGroups.assigned(selection, ids.startingAt(first), today);
  }

  /// Restores whole databases, which touches no existing table. Returns the id of the job.
  long restoreDatabases(
      AttendedJob job,
      JobKind kind,
      String description,
      PastCatalog past,
      Selection selection,
      Consumer<String> warn) {
    IdMap ids = ids(selection);
    Publishing publishing = new Publishing(services, selection, ids);
    Restoration restoration = publishing.addedTo(today);
    long id =
        job.run(
            kind,
            description,
            selection,
            ids,
            (run, cancelled) ->
                restore(
                    run,
                    cancelled,
                    selection,
                    ids,
                    restoration.catalog(),
                    List.of(),
                    _ -> publishing.run(run, job.transaction()::waitIn)));
    restoration.remarks().forEach(warn);
    past.remarks(selection).forEach(warn);
    EntryRewriter.remarks(selection).forEach(warn);
    sequenceRemarks(selection).forEach(warn);
    return id;
  }

  /// Copies the rows and the positions of sequences, and has the copies published.
  ///
  /// @param restored the catalog with the copies
  /// @param alsoRead further spans that `publish` reads
  void restore(
      JobRun run,
      Runnable cancelled,
      Selection selection,
      IdMap ids,
      CatalogSnapshot restored,
      List<KeySpan> alsoRead,
      Consumer<Loaded> publish) {
    SavedPositions positions = positions(selection);
    List<EntryRewriter> indexes =
        EntryRewriter.of(selection.owners(), ids, /* shiftsRowIds= */ false);
    List<KeySpan> held = new ArrayList<>(Each.map(indexes, EntryRewriter::span));
    held.addAll(alsoRead);
    HoldBound bound = HoldBound.until(Timestamp.ofMillis(now.millis() + HOLD.toMillis()));
    history.holds().create(new Hold(holdName(run.id()), holdName(run.id()), held, moment, bound));
    Sweep sweep = new Sweep(run, indexes, cancelled);
    Loaded loaded =
        indexes.isEmpty()
            ? Loaded.NOTHING
            : runner
                .worker()
                .load(run.id(), indexes, cancelled, (_, visitor) -> sweep.run(visitor));
    runner.sequences(restored, cancelled).copy(selection, ids, positions, isPresent());
    run.report(new JobProgress(1, loaded.rows(), loaded.bytes()));
    cancelled.run();
    publish.accept(loaded);
    // As after an INSERT, the planner knows the sizes at once, and large tables become due for
    // analysis.
    sweep.rowsByTable.forEach(
        (old, rows) -> runner.restoreServices().statistics().count(ids.id(old), rows, rows, 0));
    release(services, run.id());
  }

  private SavedPositions positions(Selection selection) {
    return SavedPositions.read(
        services.catalog().entries(),
        selection.chosen().relations().stream()
            .filter(SequenceDescriptor.class::isInstance)
            .map(Relation::id)
            .collect(Collectors.toCollection(TreeSet::new)));
  }

  /// Warns of the copied sequences that may be behind the rows of the moment.
  List<String> sequenceRemarks(Selection selection) {
    return isPresent() ? List.of() : RestoredSequences.remarks(selection, positions(selection));
  }

  /// Passes on the entries of the spans as of a time, a page at a time and in key order.
  void forEachPage(
      KeySpans spans, Timestamp at, Runnable cancelled, Consumer<List<Change>> action) {
    ChangeQuery query = ChangeQuery.live(spans.hull(), at).over(spans);
    ChangePosition resume = null;
    do {
      cancelled.run();
      ChangePage page = history.changes().page(query, resume, PAGE_BUDGET);
      action.accept(page.changes());
      resume = page.resume();
    } while (resume != null);
  }

  private static String holdName(long jobId) {
    return "restore " + jobId;
  }

  static void release(BackupServices services, long jobId) {
    services.history().holds().release(holdName(jobId), holdName(jobId));
  }

  /// Reads the indexes, counts the rows and reports the progress.
  private final class Sweep {
    private final JobRun run;
    private final List<EntryRewriter> indexes;
    private final List<KeySpan> spans;
    private final Runnable cancelled;
    private final Map<Long, Long> rowsByTable = new TreeMap<>();
    private int current;
    private long rowsOfCurrent;
    private long rows;
    private long bytes;

    Sweep(JobRun run, List<EntryRewriter> indexes, Runnable cancelled) {
      this.run = run;
      this.indexes = indexes;
      this.spans = Each.map(indexes, EntryRewriter::span);
      this.cancelled = cancelled;
    }

    void run(SortedEntries.Visitor visitor) {
      forEachPage(
          KeySpans.union(spans),
          moment,
          cancelled,
          page -> {
            for (Change entry : page) {
              Work.checkpoint();
              while (!spans.get(current).contains(entry.key())) {
                endIndex();
              }
              byte[] value = requireNonNull(entry.value());
              visitor.visit(entry.key(), value);
              rowsOfCurrent += indexes.get(current).holdsRows() ? 1 : 0;
              bytes += entry.key().length() + value.length;
            }
            run.report(
                new JobProgress((double) current / spans.size(), rows + rowsOfCurrent, bytes));
          });
      endIndex();
    }

    private void endIndex() {
      if (rowsOfCurrent > 0) {
        rowsByTable.put(KeyCodec.tableId(spans.get(current).start().bytes()), rowsOfCurrent);
      }
      rows += rowsOfCurrent;
      rowsOfCurrent = 0;
      current++;
    }
  }
}
