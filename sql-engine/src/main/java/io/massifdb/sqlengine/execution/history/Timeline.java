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
import io.massifdb.txnlayer.changes.ChangeReader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The commits that changed a table's definition or some of its keys, newest first, as far back as
/// the history reaches. Between two changes of the definition the rows lie in the same spans, so
/// each such period is read by itself.
final class Timeline {
  /// The store answers by key, so each pass over a period can only keep its newest commits.
  private static final int COMMITS_PER_PASS = 100_000;

  private final TablePast table;
  private final ChangeReader changes;
  private final Keys keys;
  private final Deque<Commit> ready = new ArrayDeque<>();

  /// What is left of the period: the commits after `floor`, up to and including `ceiling`.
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
    floor = catalogFloor;
    keepToHistoryOf(List.of(History.CATALOG_VERSION));
    catalogFloor = floor;
    TablePast.Version version = floor.isBefore(ceiling) ? table.at(ceiling) : null;
    if (version == null) {
      return null;
    }
    List<KeySpan> descriptors =
        Each.map(
            PartitionTree.subtree(version.view().catalog(), version.table()),
            it -> KeySpan.of(CatalogKeys.of(it)));
    keepToHistoryOf(descriptors);
    NavigableMap<Timestamp, Commit> definitions = newest(descriptors, 1);
    Timestamp began = definitions.isEmpty() ? null : definitions.firstKey();
    if (began != null) {
      floor = TablePast.before(began);
    }
    List<KeySpan> spans = keys.of(version, this);
    keepToHistoryOf(spans);
    return new Period(began != null && began.isAfter(floor) ? began : null, spans);
  }

  /// Visits each value that the span has held during the period.
  void forEachValue(KeySpan span, Consumer<Change> visitor) {
    keepToHistoryOf(List.of(span));
    if (floor.isBefore(ceiling)) {
      changes.forEach(ChangeQuery.live(span, floor), HistoryHorizon.PAGE_BUDGET, visitor);
      changes.forEach(ChangeQuery.all(span, floor, ceiling), HistoryHorizon.PAGE_BUDGET, visitor);
    }
  }

  private void pass(Period open) {
    NavigableMap<Timestamp, Commit> commits = newest(open.spans(), COMMITS_PER_PASS);
    Timestamp began = open.began();
    if (commits.size() == COMMITS_PER_PASS && !commits.firstKey().equals(began)) {
      ceiling = TablePast.before(commits.firstKey());
    } else if (began == null) {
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
    if (spans.isEmpty() || !floor.isBefore(ceiling)) {
      return commits;
    }
    ChangeQuery query =
        new ChangeQuery(KeySpans.union(spans), floor, ceiling, ChangeMode.ALL, true, false);
    ChangePosition resume = null;
    do {
      Work.checkpoint();
      ChangePage page = changes.page(query, resume, HistoryHorizon.PAGE_BUDGET);
      for (Change change : page.changes()) {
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
    return commits;
  }

  private static void count(Change change, Commit commit) {
    if (change.before() == null) {
      commit.inserted += change.value() == null ? 0 : 1;
    } else if (change.value() == null) {
      commit.deleted++;
    } else {
      commit.updated++;
    }
  }

  private void keepToHistoryOf(List<KeySpan> spans) {
    floor = new HistoryHorizon(changes).begin(spans, floor, ceiling);
  }
}
