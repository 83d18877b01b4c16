package io.massifdb.sqlfrontend.validate;

import io.massifdb.sqlfrontend.parser.SharedOperands;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlSpecialOperator;

/// [SharedOperands] in the algebra: a call of [#LET] over the shared values and, last, a body that
/// reads them by calls of [Bound].
public final class LetCalls {
  public static final SqlOperator LET = new SqlSpecialOperator("LET", SqlKind.OTHER);

  private LetCalls() {}

  /// A value of the innermost LET around it.
  public static final class Bound extends SqlSpecialOperator {
    private final int index;

    private Bound(int index) {
      super("BOUND " + index, SqlKind.OTHER);
      this.index = index;
    }

    public int index() {
      return index;
    }
  }

  /// @param values the converted operands of the call
  static RexNode of(
      RexBuilder builder, SharedOperands operator, SqlCall call, List<RexNode> values) {
    IdentityHashMap<SqlNode, RexNode> converted = new IdentityHashMap<>();
    List<RexNode> operands = new ArrayList<>();
    for (int i = 0; i < values.size(); i++) {
      RexNode value = values.get(i);
      if (operator.isShared(i)) {
        operands.add(value);
        value = builder.makeCall(value.getType(), new Bound(operands.size() - 1), List.of());
      }
      converted.put(call.operand(i), value);
    }
    operands.add(body(builder, operator.definition(call), converted));
    return builder.makeCall(operands.getLast().getType(), LET, operands);
  }

  private static RexNode body(
      RexBuilder builder, SqlNode node, IdentityHashMap<SqlNode, RexNode> converted) {
    RexNode operand = converted.get(node);
    if (operand != null) {
      return operand;
    }
    SqlCall call = (SqlCall) node;
    List<RexNode> values = new ArrayList<>();
    for (SqlNode child : CallTyping.operands(call)) {
      values.add(body(builder, child, converted));
    }
    return Objects.requireNonNull(Convertlets.typed(builder, call, values));
  }
}
