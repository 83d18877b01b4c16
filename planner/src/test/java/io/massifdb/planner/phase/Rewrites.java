package io.massifdb.planner.phase;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.algebra.Volatility;
import io.massifdb.planner.scripts.Shop;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;

/// Applies one rule alone to a query over [Shop], so that no other rule and no cost has a say.
///
/// A tree is written as `Node(inputs)`. A table is its name, a join shows its condition in square
/// brackets, and a node shows its subqueries in braces.
public final class Rewrites {
  private Rewrites() {}

  public static void assertRewrites(RelOptRule rule, String query, String before, String after) {
    RelNode tree = Shop.algebra(query);
    assertThat(text(tree)).as("before").isEqualTo(before);
    assertThat(text(apply(rule, tree, new ArrayList<>()))).as("after").isEqualTo(after);
  }

  public static void assertLeaves(RelOptRule rule, String query) {
    List<String> fired = new ArrayList<>();
    RelNode after = apply(rule, Shop.algebra(query), fired);
    assertThat(fired).as(text(after)).isEmpty();
  }

  private static RelNode apply(RelOptRule rule, RelNode tree, List<String> fired) {
    return new Phase("test", rule).apply(new Survey(tree), fired::add).root();
  }

  private static String text(RelNode node) {
    if (node instanceof TableScan scan) {
      return scan.getTable().getQualifiedName().getLast();
    }
    StringBuilder text = new StringBuilder(name(node));
    var _ =
        Trees.hasSubQuery(
            node,
            query -> {
              text.append('{')
                  .append(query.getKind())
                  .append(' ')
                  .append(text(query.rel))
                  .append('}');
              return false;
            });
    return text
        + node.getInputs().stream().map(Rewrites::text).collect(Collectors.joining(", ", "(", ")"));
  }

  private static String name(RelNode node) {
    return switch (node) {
      case Join join -> join.getJoinType() + "[" + join.getCondition() + "]";
      case Sort sort when sort.getCollation().getKeys().isEmpty() -> "Limit";
      case Sort sort when sort.fetch != null -> "TopN";
      case Project project when Volatility.isVolatile(project.getProjects()) -> "VolatileProject";
      default -> node.getRelTypeName().replace("Logical", "");
    };
  }
}
