package io.massifdb.sqlfrontend.tree;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.function.Function;
import io.massifdb.expression.function.FunctionLibrary;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.OperandTypes;
import org.apache.calcite.sql.type.ReturnTypes;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.calcite.sql.validate.SqlValidatorScope;

/// Carries the condition of `sum(x) FILTER (WHERE c) OVER (…)`, for which Calcite has no place: the
/// call becomes `sum(FILTERED(x, c)) OVER (…)`, with the type of `x`.
public final class WindowFilter extends SqlFunction {
  public static final WindowFilter INSTANCE = new WindowFilter();

  private WindowFilter() {
    super(
        "FILTERED",
        SqlKind.OTHER_FUNCTION,
        ReturnTypes.ARG0,
        null,
        OperandTypes.VARIADIC,
        SqlFunctionCategory.USER_DEFINED_FUNCTION);
  }

  @Override
  public RelDataType deriveType(SqlValidator validator, SqlValidatorScope scope, SqlCall call) {
    validator.deriveType(scope, call.operand(1));
    return validator.deriveType(scope, call.operand(0));
  }

  /// @param over a window function whose aggregate has a FILTER
  public static SqlCall carried(SqlCall over) {
    SqlCall filter = over.operand(0);
    SqlCall aggregate = filter.operand(0);
    String name = aggregate.getOperator().getName().toLowerCase(Locale.ROOT);
    if (FunctionLibrary.functions(name).stream()
        .noneMatch(function -> function.kind() == Function.Kind.AGGREGATE)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "FILTER is not implemented for non-aggregate window functions");
    }
    SqlParserPos position = aggregate.getParserPosition();
    List<SqlNode> arguments = new ArrayList<>(aggregate.getOperandList());
    SqlNode first = arguments.getFirst();
    boolean rows = first instanceof SqlIdentifier identifier && identifier.isStar();
    SqlNode value = rows ? SqlLiteral.createExactNumeric("1", position) : first;
    arguments.set(0, INSTANCE.createCall(position, value, filter.operand(1)));
    return over.getOperator()
        .createCall(
            over.getParserPosition(),
            aggregate
                .getOperator()
                .createCall(aggregate.getFunctionQuantifier(), position, arguments),
            over.operand(1));
  }
}
