package io.massifdb.txnlayer.oracle;

import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.txnlayer.leader.DrawPool;
import io.massifdb.txnlayer.leader.DrawRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides on the oracle's node whether its callers share their calls, and in which [DrawPool]s
/// (ADR 0140). It plans once a second, from the calls of that second. Thread-safe.
public final class PoolPlanner {
  private static final Logger LOG = LoggerFactory.getLogger(PoolPlanner.class);

  /// No setting makes a transaction wait longer for its combiner.
  static final Duration PACE_MAX = Duration.ofMillis(20);

  private static final long PERIOD_NANOS = Duration.ofSeconds(1).toNanos();

  /// Fewer callers, with two calls in flight each, cannot flood the oracle.
  private static final int CALLERS_MIN = 5;

  private final Clock clock;
  private final ClusterSettings settings;
  private final Function<NodeId, Locality> localities;
  private final ReentrantLock planning = new ReentrantLock();
  private final LongAdder calls = new LongAdder();
  private final LongAdder timestamps = new LongAdder();
  private volatile Set<NodeId> callers = ConcurrentHashMap.newKeySet();
  private volatile Map<NodeId, DrawPool> pools = Map.of();
  private volatile long sinceNanos;

  public PoolPlanner(Clock clock, ClusterSettings settings, Function<NodeId, Locality> localities) {
    this.clock = clock;
    this.settings = settings;
    this.localities = localities;
    this.sinceNanos = clock.monotonicNanos();
  }

  /// Counts a call of another node, and returns that node's pool if it has one.
  @Nullable DrawPool called(NodeId from, DrawRequest request) {
    if (clock.monotonicNanos() - sinceNanos >= PERIOD_NANOS && planning.tryLock()) {
      try {
        plan();
      } finally {
        planning.unlock();
      }
    }
    calls.increment();
    timestamps.add(request.count());
    if (!callers.contains(from)) {
      callers.add(from);
    }
    return pools.get(from);
  }

  private void plan() {
    long now = clock.monotonicNanos();
    if (now - sinceNanos < PERIOD_NANOS) {
      return; // Another thread has just planned.
    }
    double seconds = (now - sinceNanos) / 1e9;
    sinceNanos = now;
    Set<NodeId> heard = callers;
    callers = ConcurrentHashMap.newKeySet();
    boolean combines =
        combines(heard.size(), calls.sumThenReset() / seconds, timestamps.sumThenReset() / seconds);
    Map<NodeId, DrawPool> next = combines ? divide(heard) : Map.of();
    if (next.isEmpty() != pools.isEmpty()) {
      LOG.info("the nodes {} their calls to the oracle", combines ? "share" : "no longer share");
    }
    pools = next;
  }

  /// Sharing lowers the rate of calls, so it ends by the rate of timestamps.
  private boolean combines(int nodes, double callRate, double timestampRate) {
    String mode = settings.get(OracleSettings.COMBINE_DRAWS);
    if (mode.equals("off")) {
      return false;
    }
    long limit = settings.get(OracleSettings.CALLS_MAX);
    return mode.equals("on")
        || (nodes >= CALLERS_MIN
            && (pools.isEmpty() ? callRate > limit : timestampRate > limit / 2.0));
  }

  /// Divides the n nodes of each region into about √n pools, which limits both the oracle's callers
  /// and each combiner's.
  private Map<NodeId, DrawPool> divide(Set<NodeId> nodes) {
    Map<NodeId, Locality> places = new HashMap<>();
    Map<String, List<NodeId>> regions = new TreeMap<>();
    for (NodeId node : nodes) {
      Locality place = localities.apply(node);
      places.put(node, place);
      regions.computeIfAbsent(place.region(), _ -> new ArrayList<>()).add(node);
    }
    List<List<NodeId>> parts = new ArrayList<>();
    for (List<NodeId> region : regions.values()) {
      region.sort(
          Comparator.comparing((NodeId it) -> places.getOrDefault(it, Locality.NONE).zone())
              .thenComparing(Comparator.naturalOrder()));
      int count = (int) Math.sqrt(region.size());
      for (int i = 0; i < count; i++) {
        parts.add(region.subList(i * region.size() / count, (i + 1) * region.size() / count));
      }
    }
    long paceNanos = parts.size() * PERIOD_NANOS / settings.get(OracleSettings.CALLS_MAX);
    Duration pace = Duration.ofNanos(Math.min(paceNanos, PACE_MAX.toNanos()));
    Map<NodeId, DrawPool> byMember = new HashMap<>();
    for (List<NodeId> members : parts) {
      DrawPool pool = new DrawPool(members, pace);
      members.forEach(it -> byMember.put(it, pool));
    }
    return byMember;
  }
}
