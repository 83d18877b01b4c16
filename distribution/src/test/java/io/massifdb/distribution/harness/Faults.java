package io.massifdb.distribution.harness;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Inflicts faults on a cluster under load, one after the other, and remembers when each happened.
public final class Faults {
  private final Cluster cluster;
  private final Loads loads;
  private final Duration recovery;
  private final List<Event> events = new ArrayList<>();

  /// @param node the node that was hit, or 0 for the whole cluster
  public record Event(String kind, int node, Interval time) {}

  /// @param recovery the rest after each fault
  public Faults(Cluster cluster, Loads loads, Duration recovery) {
    this.cluster = cluster;
    this.loads = loads;
    this.recovery = recovery;
  }

  /// Checks that all nodes and loads still run, runs the fault, and lets the cluster recover.
  ///
  /// @param fault begins the fault, and returns when it is over
  public void inflict(String kind, int node, Loads.Task fault) throws Exception {
    loads.assertRunning();
    cluster.assertRunning();
    Instant begun = Instant.now();
    fault.run();
    events.add(new Event(kind, node, new Interval(begun, Instant.now())));
    Thread.sleep(recovery);
  }

  public List<Event> events() {
    return List.copyOf(events);
  }

  /// Writes a table with the longest time without a success for each kind of fault.
  ///
  /// @param gaps see [Interval#readGaps]
  public void reportStalls(List<Interval> gaps, Report report) {
    Map<String, Duration> longest = new LinkedHashMap<>();
    for (int i = 0; i < events.size(); i++) {
      longest.merge(events.get(i).kind(), longestStall(i, gaps), Faults::max);
    }
    report.header("fault", "times", "longest time without a success, s");
    longest.forEach((kind, stall) ->
        report.row(kind, events.stream().filter(it -> it.kind().equals(kind)).count(), stall));
  }

  /// A stall counts for the faults that it overlaps, with their recovery.
  private Duration longestStall(int index, List<Interval> gaps) {
    Interval fault = events.get(index).time();
    Interval aftermath = new Interval(fault.from(), fault.to().plus(recovery));
    return gaps.stream()
        .filter(gap -> gap.overlaps(aftermath) && !belongsTo(index + 1, gap))
        .map(Interval::length)
        .reduce(Duration.ZERO, Faults::max);
  }

  /// A stall begins with the last success. So one that begins less than a second before a fault,
  /// and reaches into it, does not count for the fault before.
  private boolean belongsTo(int index, Interval gap) {
    if (index == events.size()) {
      return false;
    }
    Instant begun = events.get(index).time().from();
    return gap.from().isAfter(begun.minusSeconds(1)) && gap.to().isAfter(begun);
  }

  private static Duration max(Duration one, Duration other) {
    return one.compareTo(other) >= 0 ? one : other;
  }
}
