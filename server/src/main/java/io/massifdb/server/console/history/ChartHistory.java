package io.massifdb.server.console.history;

import io.massifdb.cluster.metrics.Buckets;
import io.massifdb.kvapi.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/// Six hours of the nodes' counters. Older samples are thinned out, which leaves rates right
/// because counters are cumulative. Thread-safe.
public final class ChartHistory {
  public static final Duration KEPT = Duration.ofHours(6);
  private static final long RECENT_MILLIS = Duration.ofMinutes(10).toMillis();
  private static final long OLDER_STEP_MILLIS = 30_000;
  private static final int POINTS_MAX = 600;

  /// A little less than the time between two samples while nobody looks.
  private static final long STEP_MILLIS = 9_500;

  /// A busy node may miss a sample or two. After a longer silence, nothing is known about it.
  private static final long STALE_MILLIS = 5_000;

  private static final long GAP_MILLIS = 35_000;

  private final Deque<Sample> older = new ArrayDeque<>();
  private final Deque<Sample> recent = new ArrayDeque<>();

  /// The counts of ranges are the highest since the sample before.
  record Sample(long time, Map<NodeId, NodeFigures> nodes, int unavailable, int underReplicated) {
    Sample replacing(Sample earlier) {
      return new Sample(
          time,
          nodes,
          Math.max(unavailable, earlier.unavailable),
          Math.max(underReplicated, earlier.underReplicated));
    }
  }

  /// The time between two samples. Rates are per second; what is unknown is NaN.
  public record Point(
      long time,
      double statements,
      double errors,
      double commits,
      double retries,
      Buckets latency,
      double connections,
      double diskUsedPercent,
      int unavailable,
      int underReplicated) {}

  synchronized void add(Sample sample) {
    recent.add(sample);
    while (recent.getFirst().time() < sample.time() - RECENT_MILLIS) {
      addThinned(older, recent.removeFirst(), OLDER_STEP_MILLIS);
    }
    while (!older.isEmpty() && older.getFirst().time() < sample.time() - KEPT.toMillis()) {
      older.removeFirst();
    }
  }

  /// Keeps the very first sample and the last of each step.
  private static void addThinned(Deque<Sample> samples, Sample next, long stepMillis) {
    boolean sameStep =
        samples.size() > 1 && samples.getLast().time() / stepMillis == next.time() / stepMillis;
    samples.add(sameStep ? next.replacing(samples.removeLast()) : next);
  }

  synchronized int size() {
    return older.size() + recent.size();
  }

  /// The points of the latest `period`, oldest first.
  ///
  /// @param node null for the sum of all nodes, and the disk of the fullest
  public List<Point> points(Duration period, @Nullable NodeId node) {
    List<Sample> samples = samples(period.toMillis());
    List<Point> points = new ArrayList<>();
    for (int i = 1; i < samples.size(); i++) {
      points.add(point(samples.get(i - 1), samples.get(i), node));
    }
    return points;
  }

  /// A node's statements per second between the last two samples; NaN if unknown.
  public synchronized double statementsPerSecond(NodeId node) {
    if (recent.size() < 2) {
      return Double.NaN;
    }
    var newest = recent.descendingIterator();
    Sample last = newest.next();
    return point(newest.next(), last, node).statements();
  }

  /// What the nodes used between two samples. A node that missed one of them is absent.
  public record ResourcePoint(long time, Map<NodeId, ResourceUse> nodes) {}

  /// As [#points], for each node's resources.
  public List<ResourcePoint> resources(Duration period) {
    List<Sample> samples = samples(period.toMillis());
    List<ResourcePoint> points = new ArrayList<>();
    for (int i = 1; i < samples.size(); i++) {
      Sample before = samples.get(i - 1);
      Sample after = samples.get(i);
      Map<NodeId, ResourceUse> uses = new HashMap<>();
      for (NodeId node : after.nodes().keySet()) {
        use(before, after, node).ifPresent(use -> uses.put(node, use));
      }
      points.add(new ResourcePoint(after.time(), uses));
    }
    return points;
  }

  /// A node's use in up to `count` consecutive steps of about ten seconds, the latest first. They
  /// end at its restart or a long silence.
  public synchronized List<ResourceUse> latestSteps(NodeId node, int count) {
    return latestSteps(node, count, STEP_MILLIS);
  }

  /// A node's use in the last few seconds; empty for one that did not answer the last time.
  public synchronized Optional<ResourceUse> currentUse(NodeId node) {
    if (recent.isEmpty() || !recent.getLast().nodes().containsKey(node)) {
      return Optional.empty();
    }
    return latestSteps(node, 1, STEP_MILLIS / 2).stream()
        .findFirst()
        .or(() -> latestSteps(node, 1, 1).stream().findFirst());
  }

  private List<ResourceUse> latestSteps(NodeId node, int count, long stepMillis) {
    List<ResourceUse> steps = new ArrayList<>();
    Sample end = null;
    for (Sample sample : recent.reversed()) {
      long age = (end == null ? recent.getLast() : end).time() - sample.time();
      if (steps.size() == count || age > (end == null ? STALE_MILLIS : GAP_MILLIS)) {
        break;
      }
      if (sample.nodes().containsKey(node) && (end == null || age >= stepMillis)) {
        if (end != null) {
          Optional<ResourceUse> use = use(sample, end, node);
          if (use.isEmpty()) {
            break;
          }
          steps.add(use.get());
        }
        end = sample;
      }
    }
    return steps;
  }

  private static Optional<ResourceUse> use(Sample before, Sample after, NodeId node) {
    NodeFigures first = before.nodes().get(node);
    NodeFigures last = after.nodes().get(node);
    if (first == null
        || last == null
        || Double.compare(first.startedSeconds(), last.startedSeconds()) != 0) {
      return Optional.empty();
    }
    double seconds = (after.time() - before.time()) / 1000.0;
    return Optional.of(ResourceUse.between(first.resources(), last.resources(), seconds));
  }

  private synchronized List<Sample> samples(long periodMillis) {
    Deque<Sample> chosen = new ArrayDeque<>();
    for (Deque<Sample> tier : List.of(older, recent)) {
      for (Sample sample : tier) {
        if (sample.time() >= recent.getLast().time() - periodMillis) {
          addThinned(chosen, sample, Math.max(1, periodMillis / POINTS_MAX));
        }
      }
    }
    return List.copyOf(chosen);
  }

  private record Pair(NodeFigures before, NodeFigures after) {
    /// After a restart, the whole counter value is the increase.
    double increase(ToDoubleFunction<NodeFigures> counter) {
      double now = counter.applyAsDouble(after);
      double then = counter.applyAsDouble(before);
      return now < then || after.statements() < before.statements() ? now : now - then;
    }
  }

  private static Point point(Sample before, Sample after, @Nullable NodeId only) {
    List<NodeFigures> present = new ArrayList<>();
    List<Pair> pairs = new ArrayList<>();
    after
        .nodes()
        .forEach((node, figures) -> {
          if (only == null || only.equals(node)) {
            present.add(figures);
            NodeFigures earlier = before.nodes().get(node);
            if (earlier != null) {
              pairs.add(new Pair(earlier, figures));
            }
          }
        });
    double seconds = (after.time() - before.time()) / 1000.0;
    return new Point(
        after.time(),
        sum(pairs, pair -> pair.increase(NodeFigures::statements)) / seconds,
        sum(pairs, pair -> pair.increase(NodeFigures::errors)) / seconds,
        sum(pairs, pair -> pair.increase(NodeFigures::commits)) / seconds,
        sum(pairs, pair -> pair.increase(NodeFigures::retries)) / seconds,
        pairs.stream()
            .map(pair -> pair.after().latency().minus(pair.before().latency()))
            .reduce(Buckets.NONE, Buckets::plus),
        sum(present, NodeFigures::connections),
        present.stream()
            .mapToDouble(NodeFigures::diskUsedPercent)
            .filter(Double::isFinite)
            .max()
            .orElse(Double.NaN),
        after.unavailable(),
        after.underReplicated());
  }

  private static <T> double sum(List<T> parts, ToDoubleFunction<T> value) {
    return parts.stream()
        .mapToDouble(value)
        .filter(Double::isFinite)
        .reduce(Double::sum)
        .orElse(Double.NaN);
  }
}
