package io.massifdb.server.console.api;

import static io.massifdb.server.console.api.Overview.WARNING;

import io.massifdb.kvapi.NodeId;
import io.massifdb.server.console.api.Overview.Problem;
import io.massifdb.server.console.history.ChartHistory;
import io.massifdb.server.console.history.NodeFigures;
import io.massifdb.server.console.history.ResourceUse;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/// Finds the nodes that have lacked a resource for half a minute. The shares are those of
/// `deploy/monitoring/alerts.yml`, whose rules wait longer because they wake somebody.
final class OverloadProblems {
  /// Steps of ten seconds. Each must be near the limit, so that one burst or pause raises nothing.
  private static final int STEPS = 3;

  /// Processors that are busy only because the JVM compiles get this long.
  private static final int STEPS_WHILE_COMPILING = 6;

  private static final double NEAR = 0.85;
  private static final double BUSY = 0.9;
  private static final double PAUSED = 0.2;
  private static final double STALLED = 0.1;
  private static final double SYNC_SECONDS = 0.05;

  private final int id;
  private final List<Integer> inProcess;
  private final boolean shared;
  private final List<ResourceUse> steps;
  private final List<Problem> found;

  private OverloadProblems(
      NodeId node, Map<NodeId, NodeFigures> figures, ChartHistory charts, List<Problem> found) {
    NodeFigures own = figures.get(node);
    this.id = node.value();
    this.inProcess = NodeResources.inProcessOf(node, figures);
    this.shared = own != null && own.resources().shared();
    this.steps = charts.latestSteps(node, STEPS_WHILE_COMPILING);
    this.found = found;
  }

  static List<Problem> of(
      Collection<NodeId> members, Map<NodeId, NodeFigures> figures, ChartHistory charts) {
    List<Problem> found = new ArrayList<>();
    for (NodeId member : members) {
      OverloadProblems node = new OverloadProblems(member, figures, charts, found);
      // The first node of a process speaks for all in it.
      if (node.inProcess.getFirst() == node.id) {
        node.checkProcess();
      }
      node.checkNode();
    }
    return found;
  }

  private void checkProcess() {
    if (lasts(STEPS, use -> use.busyAtLeast() - (use.compiling() > 0 ? use.compiling() : 0), BUSY)
        || lasts(STEPS_WHILE_COMPILING, ResourceUse::busyAtLeast, BUSY)) {
      add("overload_processor", process() + " is overloaded: " + processorCause());
    }
    if (lasts(STEPS, ResourceUse::paused, PAUSED)) {
      add(
          "overload_memory",
          "%s is short of memory: garbage collection pauses it for %s of the time. Give it a larger heap, or run fewer large statements at once"
              .formatted(process(), percent(ResourceUse::paused)));
    }
  }

  private String processorCause() {
    ResourceUse now = steps.getFirst();
    String count =
        BigDecimal.valueOf(Math.round(now.processors() * 100), 2)
            .stripTrailingZeros()
            .toPlainString();
    String processors = count + (count.equals("1") ? " processor" : " processors");
    String busy = percent(ResourceUse::busyAtLeast);
    String own = percent(ResourceUse::own);
    boolean byOthers = mean(STEPS, ResourceUse::own) < mean(STEPS, ResourceUse::busyAtLeast) / 2;
    if (now.atContainerLimit()) {
      return "its container uses %s of its limit of %s%s. Raise the limit, add nodes, or find the costly statements"
          .formatted(busy, processors, byOthers ? ", mostly for other processes" : "");
    }
    if (byOthers) {
      return "other processes take its processors, which are %s busy while it gets %s. Stop or move those processes, or give it a machine of its own"
          .formatted(busy, own);
    }
    return "it uses %s of its %s%s. Find the costly statements, or add processors or nodes"
        .formatted(
            own,
            processors,
            own.equals(busy) ? "" : ", and with other processes they are " + busy + " busy");
  }

  private void checkNode() {
    if (lasts(STEPS, ResourceUse::syncSeconds, SYNC_SECONDS)) {
      add(
          "overload_disk",
          "The disk of node %s is slow: a sync takes %s ms, and commits wait for it. Check the disk and who else uses it"
              .formatted(id, Math.round(1000 * mean(STEPS, ResourceUse::syncSeconds))));
    }
    if (lasts(STEPS, ResourceUse::stalled, STALLED)) {
      add(
          "overload_compaction",
          "The disk of node %s is overloaded: writes wait for compactions %s of the time. Write more slowly, or add nodes or faster disks"
              .formatted(id, percent(ResourceUse::stalled)));
    }
    if (lasts(STEPS, use -> Math.signum(use.refusals()), 1)) {
      add(
          "overload_queue",
          "Node %s is overloaded: its queue for the processors is full, so it refuses long statements. Run fewer at once, or add processors or nodes"
              .formatted(id));
    }
  }

  private String process() {
    if (inProcess.size() > 1) {
      return inProcess.stream()
          .map(String::valueOf)
          .collect(Collectors.joining(", ", "The process that runs nodes ", ""));
    }
    return (shared ? "The process that runs node " : "Node ") + id;
  }

  /// False if any of the values is unknown.
  private boolean lasts(int count, ToDoubleFunction<ResourceUse> value, double limit) {
    return steps.size() >= count
        && mean(count, value) >= limit
        && steps.stream().limit(count).allMatch(use -> value.applyAsDouble(use) >= NEAR * limit);
  }

  private double mean(int count, ToDoubleFunction<ResourceUse> value) {
    return steps.stream().limit(count).mapToDouble(value).average().orElse(Double.NaN);
  }

  private String percent(ToDoubleFunction<ResourceUse> share) {
    return Math.round(100 * mean(STEPS, share)) + " %";
  }

  private void add(String kind, String text) {
    found.add(new Problem(WARNING, kind, id, text));
  }
}
