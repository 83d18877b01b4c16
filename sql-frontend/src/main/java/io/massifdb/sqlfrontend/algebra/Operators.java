package io.massifdb.sqlfrontend.algebra;

import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.SqlBinaryOperator;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlOperatorBinding;
import org.apache.calcite.sql.fun.SqlAbstractGroupFunction;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.type.OperandTypes;
import org.apache.calcite.sql.type.ReturnTypes;
import org.apache.calcite.sql.validate.SqlMonotonicity;
import org.jspecify.annotations.Nullable;

/// Operators that Calcite lacks, or has with another meaning.
public final class Operators {
  /// `x IN (a, b, …)`: the first operand is x.
  public static final SqlOperator IN_LIST = new NamedOperator("IN");

  /// Converts to the call's type by the rules of assignment, as INSERT and UPDATE do.
  public static final SqlOperator ASSIGN = new NamedOperator("ASSIGN");

  /// A row as one value; the call's type names its fields.
  public static final SqlOperator ROW = new NamedOperator("RECORD");

  /// `sum(x) FILTER (WHERE c) OVER (…)` is `sum(FILTERED(x, c)) OVER (…)`.
  public static final SqlOperator FILTERED = new NamedOperator("FILTERED");

  /// `OCCURRENCE(x, n)` is x. The number keeps equal window functions of a volatile x apart.
  public static final SqlOperator OCCURRENCE = new NamedOperator("OCCURRENCE");

  /// GROUPING as an integer, where Calcite's is a bigint.
  public static final SqlAggFunction GROUPING = new Grouping();

  private static final SqlOperator PLUS = arithmetic("+", SqlKind.PLUS, 40);
  private static final SqlOperator MINUS = arithmetic("-", SqlKind.MINUS, 40);
  private static final SqlOperator MULTIPLY = arithmetic("*", SqlKind.TIMES, 60);
  private static final SqlOperator DIVIDE = arithmetic("/", SqlKind.DIVIDE, 60);

  private Operators() {}

  /// The operator whose kind rules know; null for a symbol that has none.
  public static @Nullable SqlOperator binary(String symbol) {
    return switch (symbol) {
      case "=" -> SqlStdOperatorTable.EQUALS;
      case "<>" -> SqlStdOperatorTable.NOT_EQUALS;
      case "<" -> SqlStdOperatorTable.LESS_THAN;
      case "<=" -> SqlStdOperatorTable.LESS_THAN_OR_EQUAL;
      case ">" -> SqlStdOperatorTable.GREATER_THAN;
      case ">=" -> SqlStdOperatorTable.GREATER_THAN_OR_EQUAL;
      case "+" -> PLUS;
      case "-" -> MINUS;
      case "*" -> MULTIPLY;
      case "/" -> DIVIDE;
      default -> null;
    };
  }

  private static SqlOperator arithmetic(String name, SqlKind kind, int precedence) {
    return new SqlBinaryOperator(name, kind, precedence, true, null, null, null) {
      // Calcite reads a literal divisor as a number, and fails on a quoted one.
      @Override
      public SqlMonotonicity getMonotonicity(SqlOperatorBinding call) {
        return SqlMonotonicity.NOT_MONOTONIC;
      }
    };
  }

  private static final class Grouping extends SqlAbstractGroupFunction {
    Grouping() {
      super(
          "GROUPING",
          SqlKind.GROUPING,
          ReturnTypes.INTEGER,
          null,
          OperandTypes.ONE_OR_MORE,
          SqlFunctionCategory.SYSTEM);
    }
  }
}
