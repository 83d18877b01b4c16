package io.massifdb.planner.explain;

import io.massifdb.planner.plan.PhysicalPlan;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A plan node as EXPLAIN shows it, independent of the output format.
///
/// @param title the operation and its object
/// @param properties in display order; one with an empty text is shown as its name alone
/// @param run the actual statistics; null if the plan was not run
record ExplainNode(
    PhysicalPlan plan,
    String title,
    List<Property> properties,
    double estimatedRows,
    @Nullable NodeRun run,
    List<ExplainNode> children) {
  /// @param items the parts of a text that is a list; else empty
  record Property(String name, String text, List<String> items) {
    Property(String name, String text) {
      this(name, text, List.of());
    }

    Property(String name, List<String> items) {
      this(name, String.join(", ", items), items);
    }
  }

  ExplainNode {
    properties = List.copyOf(properties);
    children = List.copyOf(children);
  }

  /// Returns the title without its `using` and `on` parts.
  String type() {
    int end = title.length();
    for (String word : List.of(" using ", " on ")) {
      int at = title.indexOf(word);
      if (at >= 0) {
        end = Math.min(end, at);
      }
    }
    return title.substring(0, end);
  }
}
