package io.massifdb.planner.decorrelate;

import io.massifdb.expression.function.FunctionLibrary;
import io.massifdb.expression.function.ResolvedFunction;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.planner.rule.EarlyLimits;
import io.massifdb.planner.translate.RelTypes;
import io.massifdb.sqlfrontend.validate.TypeFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;

/// What Calcite's rewrites of sub-queries do not get right by themselves.
///
/// A sub-query in the argument of a window function is computed below the window, and one in what
/// another sub-query is compared with below that.
public final class Correlations {
  private Correlations() {}

  public static RelNode prepare(RelNode root) {
    return root.accept(new Preparation());
  }

  /// Values that differ may be equal in the type in which they are compared; a join with the
  /// different ones would then find a row twice.
  private static RelNode asCompared(RelNode rows, List<RexNode> operands) {
    RexBuilder builder = rows.getCluster().getRexBuilder();
    List<RexNode> columns = new ArrayList<>(builder.identityProjects(rows.getRowType()));
    boolean changed = false;
    for (int i = 0; i < columns.size(); i++) {
      SqlType own = RelTypes.toSqlType(columns.get(i).getType());
      ResolvedFunction equal =
          FunctionLibrary.resolve("=", List.of(RelTypes.toSqlType(operands.get(i).getType()), own));
      SqlType compared = equal == null ? own : equal.arguments().get(1);
      if (!compared.sameKind(own)
          && (compared.kind() == TypeKind.FLOAT8 || compared.kind() == TypeKind.CHAR)) {
        columns.set(
            i,
            builder.makeAbstractCast(
                ((TypeFactory) builder.getTypeFactory())
                    .type(compared, columns.get(i).getType().isNullable()),
                columns.get(i),
                false));
        changed = true;
      }
    }
    return changed
        ? LogicalProject.create(
            rows, List.of(), columns, rows.getRowType().getFieldNames(), Set.of())
        : rows;
  }

  private static final class Preparation extends RelHomogeneousShuttle {
    private final RexShuttle inside =
        new RexShuttle() {
          @Override
          public RexNode visitSubQuery(RexSubQuery subQuery) {
            RelNode prepared = subQuery.rel.accept(Preparation.this);
            RexSubQuery visited = (RexSubQuery) super.visitSubQuery(subQuery);
            return visited.clone(
                visited.isA(SqlKind.IN) ? asCompared(prepared, visited.operands) : prepared);
          }
        };

    @Override
    public RelNode visit(RelNode other) {
      RelNode lifted = LiftedSubQueries.ofOperands(EarlyLimits.rewrite(other));
      RelNode node = RowMembership.exact(super.visit(lifted).accept(inside));
      return node instanceof LogicalProject project ? LiftedSubQueries.ofWindows(project) : node;
    }
  }
}
