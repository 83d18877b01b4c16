package io.massifdb.sqlfrontend.tree;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlWindow;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.OperandTypes;
import org.apache.calcite.sql.type.ReturnTypes;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.calcite.sql.validate.SqlValidatorScope;
import org.jspecify.annotations.Nullable;

/// An end of a window frame, `n PRECEDING` or `CURRENT ROW`, and what it counts. Calcite knows no
/// GROUPS and wants less of RANGE than PostgreSQL, so to it all frames are of ROWS, and the offset
/// of each end is a call of one of these: with `n`, or with nothing for the current row and its
/// peers.
public final class FrameEnd extends SqlFunction {
  /// Counts rows.
  public static final FrameEnd ROWS = new FrameEnd("ROWS");

  /// Counts the distance between values of the order.
  public static final FrameEnd RANGE = new FrameEnd("RANGE");

  /// Counts groups of rows that the order does not tell apart.
  public static final FrameEnd GROUPS = new FrameEnd("GROUPS");

  private static final SqlState WINDOWING_ERROR = new SqlState("42P20");

  private FrameEnd(String unit) {
    super(
        unit,
        SqlKind.OTHER_FUNCTION,
        ReturnTypes.ARG0,
        null,
        OperandTypes.VARIADIC,
        SqlFunctionCategory.USER_DEFINED_FUNCTION);
  }

  public static FrameEnd of(SqlToken unit) {
    return unit.is("rows") ? ROWS : unit.is("range") ? RANGE : GROUPS;
  }

  @Override
  public RelDataType deriveType(SqlValidator validator, SqlValidatorScope scope, SqlCall call) {
    call.getOperandList().forEach(offset -> offset.accept(new ConstantCheck()));
    return call.operandCount() == 0
        ? validator.getTypeFactory().createSqlType(SqlTypeName.INTEGER)
        : validator.deriveType(scope, call.operand(0));
  }

  /// The end as Calcite is to see it.
  public SqlNode wrap(SqlNode end, boolean lower) {
    SqlParserPos position = end.getParserPosition();
    if (SqlWindow.isCurrentRow(end)) {
      SqlOperator direction = lower ? SqlWindow.PRECEDING_OPERATOR : SqlWindow.FOLLOWING_OPERATOR;
      return equals(ROWS) ? end : direction.createCall(position, createCall(position, List.of()));
    }
    return isOffset(end)
        ? ((SqlCall) end)
            .getOperator()
            .createCall(position, createCall(position, ((SqlCall) end).getOperandList()))
        : end;
  }

  private static boolean isOffset(SqlNode end) {
    return isOffset(end, SqlWindow.PRECEDING_OPERATOR)
        || isOffset(end, SqlWindow.FOLLOWING_OPERATOR);
  }

  private static boolean isOffset(SqlNode end, SqlOperator direction) {
    return end instanceof SqlCall call && call.getOperator().equals(direction);
  }

  /// Refuses frames that end before they start.
  ///
  /// @param upper null when the frame has one end, and the current row is the other
  public static void check(SqlNode lower, @Nullable SqlNode upper) {
    if (SqlWindow.isUnboundedFollowing(lower)) {
      throw error("frame start cannot be UNBOUNDED FOLLOWING");
    }
    boolean following = isOffset(lower, SqlWindow.FOLLOWING_OPERATOR);
    if (upper == null) {
      if (following) {
        throw error("frame starting from following row cannot end with current row");
      }
      return;
    }
    if (SqlWindow.isUnboundedPreceding(upper)) {
      throw error("frame end cannot be UNBOUNDED PRECEDING");
    }
    boolean preceding = isOffset(upper, SqlWindow.PRECEDING_OPERATOR);
    if (preceding && SqlWindow.isCurrentRow(lower)) {
      throw error("frame starting from current row cannot have preceding rows");
    }
    if (following && (preceding || SqlWindow.isCurrentRow(upper))) {
      throw error("frame starting from following row cannot have preceding rows");
    }
  }

  private static SqlException error(String message) {
    return new SqlException(WINDOWING_ERROR, message);
  }

  /// The offset is one for all rows.
  private final class ConstantCheck extends SqlBasicVisitor<@Nullable Void> {
    @Override
    public @Nullable Void visit(SqlIdentifier column) {
      throw new SqlException(
          SqlState.INVALID_COLUMN_REFERENCE,
          "argument of " + getName() + " must not contain variables");
    }

    @Override
    public @Nullable Void visit(SqlCall call) {
      if (call.getKind().belongsTo(SqlKind.QUERY)) {
        throw new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "sub-queries in the argument of " + getName() + " are not supported");
      }
      return super.visit(call);
    }
  }
}
