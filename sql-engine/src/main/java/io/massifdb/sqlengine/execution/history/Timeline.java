package io.massifdb.sqlengine.execution.history;

import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.store.CatalogKeys;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Change;
import io.massifdb.kvapi.ChangeMode;
import io.massifdb.kvapi.ChangePage;
import io.massifdb.kvapi.ChangePosition;
import io.massifdb.kvapi.ChangeQuery;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlengine.state.history.History;
import io.massifdb.txnlayer.SnapshotTooOldException;
import io.massifdb.txnlayer.changes.ChangeReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The commits that changed a table's definition or some of its keys, newest first, as far back as
/// the history reaches. Between two changes of the definition the rows lie in the same spans, so
/// each such period is read by itself.
final class Timeline {
  /// The store answers by key, so each pass over a period can only keep its newest commits.
  private static final int COMMITS_PER_PASS = 100_000;

  private final TablePast table;
  private final ChangeReader changes;
  private final HistoryHorizon horizon;
  private final Keys keys;
  private final Deque<Commit> ready = new ArrayDeque<>();

  /// What is left of the period: the commits after `floor`, up to and including `ceiling`. The
  /// floor rises when garbage collection passes it.
  private Timestamp floor = Timestamp.ZERO;

  private Timestamp ceiling;
  private @Nullable Period period;
  private boolean ended;

  /// Where the catalog's history began when last asked. That time never moves back, so a period
  /// need not search for it from the start.
  private Timestamp catalogFloor = Timestamp.ZERO;

  /// Chooses the spans to watch during a period.
  interface Keys {
    List<KeySpan> of(TablePast.Version version, Timeline timeline);
  }

  /// @param began the commit of its definition; null if that is older than the history
  private record Period(@Nullable Timestamp began, List<KeySpan> spans) {}

  /// One commit, with what it did to the watched keys.
  static final class Commit {
    final Timestamp at;
    boolean isDdl;
    long inserted;
    long updated;
    long deleted;

    private Commit(Timestamp at) {
      this.at = at;
    }
  }

  Timeline(TablePast table, Keys keys) {
    this.table = table;
    this.changes = table.changes();
    this.horizon = new HistoryHorizon(changes);
    this.keys = keys;
    this.ceiling = table.end();
    Timestamp dropped = table.dropped();
    if (dropped != null) {
      ready.add(new Commit(dropped));
      ready.getFirst().isDdl = true;
    }
  }

  /// Returns null at the table's creation, or where the history ends.
  @Nullable Commit next() {
    while (ready.isEmpty() && !ended) {
      Period open = period == null ? openPeriod() : period;
      period = open;
      if (open == null) {
        ended = true;
      } else {
        pass(open);
      }
    }
    return ready.poll();
  }

  private @Nullable Period openPeriod() {
    catalogFloor = horizon.begin(List.of(History.CATALOG_VERSION), catalogFloor, ceiling);
    floor = catalogFloor;
    TablePast.Version version = versionAtCeiling();
    if (version == null) {
      return null;
    }
    List<KeySpan> descriptors =
        Each.map(
            PartitionTree.subtree(version.view().catalog(), version.table()),
            it -> KeySpan.of(CatalogKeys.of(it)));
    NavigableMap<Timestamp, Commit> definitions = newest(descriptors, 1);
    Timestamp began = definitions.isEmpty() ? null : definitions.firstKey();
    if (began != null) {
      floor = TablePast.before(began);
    }
    return new Period(began, keys.of(version, this));
  }

  private TablePast.@Nullable Version versionAtCeiling() {
    try {
      return floor.isBefore(ceiling) ? table.at(ceiling) : null;
    } catch (SnapshotTooOldException _) {
      // Garbage collection has passed the whole period meanwhile.
      return null;
    }
  }

  /// Returns each value that the span has held during the period.
  List<Change> values(KeySpan span) {
    return aboveFloor(
        List.of(span),
        List.of(),
        () -> {
          List<Change> values = new ArrayList<>();
          for (ChangeQuery query :
              List.of(ChangeQuery.live(span, floor), ChangeQuery.all(span, floor, ceiling))) {
            changes.forEach(query, HistoryHorizon.PAGE_BUDGET, values::add);
          }
          return values;
        });
  }

  private void pass(Period open) {
    NavigableMap<Timestamp, Commit> commits = newest(open.spans(), COMMITS_PER_PASS);
    Timestamp began = open.began();
    if (commits.size() == COMMITS_PER_PASS && !commits.firstKey().equals(began)) {
      ceiling = TablePast.before(commits.firstKey());
    } else if (began == null || !began.isAfter(floor)) {
      ended = true;
    } else {
      commits.computeIfAbsent(began, Commit::new).isDdl = true;
      ceiling = TablePast.before(began);
      period = null;
    }
    ready.addAll(commits.descendingMap().values());
  }

  private NavigableMap<Timestamp, Commit> newest(List<KeySpan> spans, int limit) {
    NavigableMap<Timestamp, Commit> commits = new TreeMap<>();
    if (spans.isEmpty()) {
      return commits;
    }
    KeySpans union = KeySpans.union(spans);
    ChangePosition resume = null;
    do {
      Work.checkpoint();
      ChangePage page = page(union, resume);
      for (Change change : page.changes()) {
        // A write that a savepoint has undone leaves a version that repeats the one before it.
        if (Arrays.equals(change.value(), change.before())) {
          continue;
        }
        count(change, commits.computeIfAbsent(change.at(), Commit::new));
        if (commits.size() > limit) {
          commits.pollFirstEntry();
        }
      }
      resume = page.resume();
      // The other versions of a much changed key are too old for this pass.
      if (resume != null
          && commits.size() == limit
          && resume.newest().isBefore(commits.firstKey())) {
        resume = new ChangePosition(resume.key().next(), ceiling);
      }
    } while (resume != null);
    // If the floor has risen meanwhile, only the first pages have counted the commits below it.
    commits.headMap(floor, true).clear();
    return commits;
  }

  private ChangePage page(KeySpans spans, @Nullable ChangePosition resume) {
    return aboveFloor(
        spans.all(),
        new ChangePage(List.of(), null),
        () ->
            changes.page(
                new ChangeQuery(spans, floor, ceiling, ChangeMode.ALL, true, false),
                resume,
                HistoryHorizon.PAGE_BUDGET));
  }

  /// Runs a read that begins at the floor, and raises the floor if it finds that history gone.
  ///
  /// @param nothing the result if nothing is left of the period
  private <T> T aboveFloor(List<KeySpan> spans, T nothing, Supplier<T> read) {
    return horizon.read(
        spans,
        floor,
        ceiling,
        from -> {
          floor = from;
          return floor.isBefore(ceiling) ? read.get() : nothing;
        });
  }

  private static void count(Change change, Commit commit) {
    if (change.before() == null) {
      commit.inserted++;
    } else if (change.value() == null) {
      commit.deleted++;
    } else {
      commit.updated++;
    }
  }
}
