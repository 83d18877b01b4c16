package io.massifdb.sqlengine.transaction.usage;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.task.PeriodicTask;
import io.massifdb.sqlengine.state.plancache.PlanCache;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;
import io.massifdb.sqlengine.state.statistics.AnalysisPacing;
import io.massifdb.sqlengine.state.statistics.AnalysisRule;
import io.massifdb.sqlengine.state.statistics.StatisticsStore;
import io.massifdb.sqlengine.state.statistics.TableSampler;
import io.massifdb.systemcatalog.state.Counter;
import io.massifdb.systemcatalog.state.Counts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps statistics up to date in the background. Thread-safe.
public final class StatisticsCollection {
  private static final Logger LOG = LoggerFactory.getLogger(StatisticsCollection.class);

  /// Short, because a starting node plans without statistics until it has read them.
  private static final Duration FIRST = Duration.ofSeconds(1);

  private final StatisticsStore store;
  private final TableSampler sampler;
  private final StatementPlanner planner;
  private final PlanCache plans;
  private final NodeUsage usage;
  private final CatalogStore catalog;
  private final Clock clock;
  private final AnalysisPacing pacing = new AnalysisPacing();
  private final PeriodicTask rounds;
  private boolean known;

  /// The tables that had statistics or counts but were not in the catalog, in the last round.
  private Set<Long> missing = Set.of();

  /// This node's changes of each table at the last round.
  private Map<Long, Long> changes = Map.of();

  public StatisticsCollection(
      CatalogStore catalog,
      StatementPlanner planner,
      PlanCache plans,
      StatisticsStore statistics,
      TableSampler sampler,
      NodeUsage usage,
      Clock clock) {
    this.store = statistics;
    this.sampler = sampler;
    this.planner = planner;
    this.plans = plans;
    this.usage = usage;
    this.catalog = catalog;
    this.clock = clock;
    this.rounds =
        new PeriodicTask(
            "statistics",
            clock,
            () -> known ? AnalysisRule.INTERVAL : FIRST,
            this::round,
            e -> LOG.debug("statistics not refreshed", e));
  }

  public void start(Scheduler scheduler) {
    rounds.startOn(scheduler::spawnBackground);
  }

  public void close() {
    rounds.close();
  }

  private void round() {
    store.refresh();
    known = true;
    due().forEach(this::collect);
    usage.sweep();
    removeOrphans();
    plans.dropOutdated();
  }

  /// Returns the tables that have changed enough, in id order. A balancer spreads the changes over
  /// the nodes. Some node then has at least its even share of them, and that one asks the others,
  /// as long as it goes on writing.
  private List<Long> due() {
    Map<Long, Long> before = changes;
    changes = new HashMap<>();
    Map<Long, Counts> byDatabase = new HashMap<>();
    List<Long> due = new ArrayList<>();
    int nodes = usage.nodes();
    for (long id : store.trackedTables()) {
      if (pacing.isResting(id, clock.monotonicNanos())) {
        continue;
      }
      long own = store.changes(id);
      changes.put(id, own);
      TableDescriptor table = catalog.latest().table(id).orElse(null);
      if (table == null || !store.isDue(id, own * nodes)) {
        continue;
      }
      long others =
          store.isDue(id, own) || own == before.getOrDefault(id, 0L)
              ? 0
              : byDatabase
                  .computeIfAbsent(table.databaseId(), usage::ofOtherNodes)
                  .get(id, Counter.MODIFIED_SINCE_ANALYSIS);
      if (store.isDue(id, own + others)) {
        due.add(id);
      }
    }
    return due;
  }

  /// A table must be missing in two rounds, since this node may not have seen a new table yet.
  private void removeOrphans() {
    Set<Long> before = missing;
    missing = new TreeSet<>(store.trackedTables());
    missing.removeIf(id -> catalog.latest().table(id).isPresent());
    missing.stream().filter(id -> !rounds.isClosed() && before.contains(id)).forEach(store::drop);
  }

  private void collect(long tableId) {
    CatalogSnapshot latest = catalog.latest();
    var table = latest.table(tableId);
    // Without changes, another node has analysed the table since it was found due.
    if (table.isEmpty() || rounds.isClosed() || store.changes(tableId) == 0) {
      return;
    }
    long started = clock.monotonicNanos();
    store.put(tableId, sampler.sample(planner.indexedLayout(table.get(), latest), () -> {}));
    pacing.analyzed(tableId, started, clock.monotonicNanos());
    usage.analyzed(List.of(tableId), /* automatically= */ true);
  }
}
