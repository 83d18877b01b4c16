package io.massifdb.planner.explain;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Waits;
import io.massifdb.planner.cost.Cost;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The result of EXPLAIN: the plan's nodes with their estimates and, if the plan was run, their
/// actual statistics.
public final class Explanation {
  private final ExplainNode root;
  private final boolean estimates;

  private Explanation(ExplainNode root, boolean estimates) {
    this.root = root;
    this.estimates = estimates;
  }

  /// @param estimator the estimated rows of a node
  /// @param runs the statistics of a node; null for one that never ran
  /// @param estimates whether estimates are shown
  public static Explanation of(
      PhysicalPlan plan,
      ToDoubleFunction<PhysicalPlan> estimator,
      Function<PhysicalPlan, @Nullable NodeRun> runs,
      boolean estimates) {
    return new Explanation(new ExplainTree(estimator, runs).node(plan), estimates);
  }

  public List<String> text() {
    List<String> lines = new ArrayList<>();
    addText(root, 0, lines);
    return lines;
  }

  private void addText(ExplainNode node, int depth, List<String> lines) {
    String indent = depth == 0 ? "" : " ".repeat(depth * 6 - 4) + "->  ";
    lines.add(indent + node.title() + figures(node));
    String propertyIndent = " ".repeat(depth == 0 ? 2 : depth * 6 + 2);
    for (ExplainNode.Property property : node.properties()) {
      lines.add(
          propertyIndent
              + property.name()
              + (property.text().isEmpty() ? "" : ": " + property.text()));
    }
    NodeRun run = node.run();
    if (run != null && run.spilledBytes() > 0) {
      lines.add(propertyIndent + "Disk: " + run.spilledBytes() / 1024 + "kB");
    }
    if (run != null) {
      traffic(run.traffic()).forEach(line -> lines.add(propertyIndent + line));
    }
    for (ExplainNode child : node.children()) {
      addText(child, depth + 1, lines);
    }
  }

  private static List<String> traffic(Traffic traffic) {
    List<String> lines = new ArrayList<>();
    if (traffic.requests() > 0) {
      lines.add(
          String.format(
              Locale.ROOT,
              "Requests: %d retries=%d bytes=%d ranges=%d nodes=%s",
              traffic.requests(),
              traffic.retries(),
              traffic.bytes(),
              traffic.ranges(),
              traffic.nodes().stream().map(NodeId::toString).collect(Collectors.joining(","))));
    }
    Waits waits = traffic.waits();
    if (!waits.equals(Waits.NONE)) {
      lines.add(
          String.format(
              Locale.ROOT,
              "Waits: lock=%.3f consensus=%.3f oracle=%.3f",
              waits.lockNanos() / 1e6,
              waits.consensusNanos() / 1e6,
              waits.oracleNanos() / 1e6));
    }
    return lines;
  }

  private String figures(ExplainNode node) {
    StringBuilder text = new StringBuilder();
    if (estimates) {
      text.append("  (rows=").append(Math.round(node.estimatedRows())).append(')');
    }
    NodeRun run = node.run();
    if (run != null) {
      text.append(run.loops() == 0 ? " (never executed)" : actual(run));
    }
    return text.toString();
  }

  /// Times and rows of a loop on average, as PostgreSQL gives them.
  private static String actual(NodeRun run) {
    double loops = run.loops();
    return String.format(
        Locale.ROOT,
        " (actual time=%.3f..%.3f rows=%d loops=%d)",
        run.nanosToFirst() / loops / 1e6,
        run.nanos() / loops / 1e6,
        Math.round(run.rows() / loops),
        run.loops());
  }

  /// Returns the result for a [StructuredFormat], to which the caller may add fields.
  ///
  /// @param costs null to leave them out
  public Field.Group fields(@Nullable Function<PhysicalPlan, Cost> costs) {
    return new Field.Group().add("Plan", new NodeFields(estimates, costs).of(root));
  }
}
