package io.massifdb.planner.decorrelate;

import io.massifdb.planner.algebra.Once;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.rule.RewriteRule;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;

/// EXISTS asks only whether there is a row. As in PostgreSQL, its results and its order are not
/// computed, whatever they call; an uncorrelated one stops at the first row.
public final class SimplifyExistsRule extends RewriteRule<RelNode> {
  public SimplifyExistsRule() {
    super(RelNode.class, node -> Trees.hasSubQuery(node, SimplifyExistsRule::applies));
  }

  private static boolean applies(RexSubQuery query) {
    if (!query.isA(SqlKind.EXISTS) || query.rel instanceof Once) {
      return false;
    }
    RelNode rows = query.rel;
    if (Trees.variables(rows).isEmpty()) {
      if (!(rows instanceof Sort sort) || !isFirstRow(sort)) {
        return true;
      }
      rows = sort.getInput();
    }
    return keepsExistence(rows) || (rows instanceof Project project && computes(project));
  }

  private static boolean isFirstRow(Sort sort) {
    return sort.offset == null
        && Trees.count(sort.fetch) == 1
        && sort.getCollation().getKeys().isEmpty();
  }

  private static boolean keepsExistence(RelNode node) {
    return node instanceof Sort sort
        && sort.offset == null
        && (sort.fetch == null || Trees.count(sort.fetch) > 0);
  }

  private static boolean computes(Project project) {
    return project.getProjects().stream().anyMatch(RexCall.class::isInstance);
  }

  @Override
  protected RelNode rewrite(RelNode node) {
    return node.accept(
        new RexShuttle() {
          @Override
          public RexNode visitSubQuery(RexSubQuery query) {
            return applies(query) ? query.clone(simplified(query.rel)) : super.visitSubQuery(query);
          }
        });
  }

  private static RelNode simplified(RelNode query) {
    RelNode rows = query;
    // A projection above the sort hides the sort keys.
    if (rows instanceof Project project
        && !computes(project)
        && keepsExistence(project.getInput())) {
      rows = project.getInput();
    }
    while (keepsExistence(rows)) {
      rows = rows.getInput(0);
    }
    if (rows instanceof Project project) {
      rows = project.getInput();
    }
    rows = Trees.project(rows, List.of(query.getCluster().getRexBuilder().makeLiteral(true)));
    return Trees.variables(rows).isEmpty() ? Trees.firstRow(rows) : rows;
  }
}
