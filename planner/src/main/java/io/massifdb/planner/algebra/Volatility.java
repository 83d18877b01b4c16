package io.massifdb.planner.algebra;

import io.massifdb.sqlfrontend.algebra.SharedScan;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.TableFunctionScan;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.OperandTypes;
import org.apache.calcite.sql.type.ReturnTypes;

/// Decides whether something calls a volatile function, including in its subqueries. Such a call
/// has an effect or a different result each time, so no rule may drop it, copy it, or move it
/// across a sort, a limit or a guard.
public final class Volatility {
  /// Numbers the rows of a plan. It must not be copied, but it has no visible effect and so does
  /// not count as volatile.
  public static final SqlFunction ROW_NUMBER =
      new SqlFunction(
          "massif_row_number",
          SqlKind.OTHER_FUNCTION,
          ReturnTypes.BIGINT,
          null,
          OperandTypes.NILADIC,
          SqlFunctionCategory.SYSTEM) {
        @Override
        public boolean isDeterministic() {
          return false;
        }
      };

  private Volatility() {}

  public static boolean isVolatile(RexNode expression) {
    return Trees.anyPart(expression, Volatility::isVolatileCall);
  }

  public static boolean isVolatile(List<? extends RexNode> expressions) {
    return Trees.anyPart(expressions, Volatility::isVolatileCall);
  }

  public static boolean isVolatile(RelNode root) {
    return Trees.anyNode(root, Volatility::isVolatileNode);
  }

  private static boolean isVolatileNode(RelNode node) {
    if (node instanceof TableFunctionScan scan
        && scan.getCall() instanceof RexCall call
        && !call.getOperator().isDeterministic()) {
      return true;
    }
    if (node instanceof SharedScan shared) {
      return shared.query().isVolatileCall();
    }
    return node instanceof Once once
        ? isVolatile(once.rows())
        : isVolatile(Trees.expressions(node));
  }

  private static boolean isVolatileCall(RexNode part) {
    return part instanceof RexSubQuery query
        ? isVolatile(query.rel)
        : part instanceof RexCall call
            && !call.getOperator().isDeterministic()
            && !call.getOperator().equals(ROW_NUMBER);
  }
}
