package io.massifdb.sqlfrontend.parser;

import io.massifdb.sqlfrontend.tree.TreeCopy;
import io.massifdb.sqlfrontend.tree.TreeSize;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.OperandTypes;
import org.apache.calcite.sql.type.ReturnTypes;
import org.jspecify.annotations.Nullable;

/// A construct whose definition names an operand several times, as a call that names it once:
/// simple CASE, BETWEEN, ordered comparison of rows, IN over rows.
///
/// Small operands are copied, so that the planner sees plain comparisons. Copies of a large one
/// would grow exponentially with the nesting, and those of a volatile one would differ; such an
/// operand stays in this call, which the binder turns into a `Let` over the [#definition].
public final class SharedOperands extends SqlFunction {
  /// So many nodes may the copies of one operand have together.
  private static final int COPIED_NODES_MAX = 128;

  /// A column or a constant with its cast, which costs less than sharing it.
  private static final int TRIVIAL_NODES = 3;

  /// Builds a construct from its operands and a function that gives an operand for another use.
  interface Definition extends BiFunction<List<SqlNode>, UnaryOperator<SqlNode>, SqlNode> {}

  private final Definition definition;
  private final BitSet shared;
  private final int width;
  private final boolean choice;

  private SharedOperands(String name, Definition definition, BitSet shared, int width) {
    // Calcite compares calls by the names of their operators.
    super(
        name + "/" + width,
        SqlKind.OTHER_FUNCTION,
        ReturnTypes.BOOLEAN_NULLABLE,
        null,
        OperandTypes.VARIADIC,
        SqlFunctionCategory.USER_DEFINED_FUNCTION);
    this.definition = definition;
    this.shared = shared;
    this.width = width;
    this.choice = name.equals("CASE");
  }

  /// @param uses how often the definition names the operand at a place
  static SqlNode of(
      String name,
      List<SqlNode> operands,
      IntUnaryOperator uses,
      Definition definition,
      SqlParserPos pos) {
    int width = width(operands.getFirst());
    List<SqlNode> values = new ArrayList<>();
    BitSet shared = new BitSet();
    boolean needed = false;
    for (int i = 0; i < operands.size(); i++) {
      SqlNode operand = operands.get(i);
      int count = uses.applyAsInt(i);
      for (SqlNode value : width(operand) < 0 ? List.of(operand) : fields(operand)) {
        if (width(operand) != width || width(value) >= 0) {
          return definition.apply(operands, TreeCopy::repeated);
        }
        if (count > 1 && !(value instanceof SqlLiteral || value instanceof SqlDynamicParam)) {
          shared.set(values.size());
          needed = needed || !mayBeCopied(value, count);
        }
        values.add(value);
      }
    }
    return needed
        ? new SharedOperands(name, definition, shared, width).createCall(pos, values)
        : definition.apply(operands, TreeCopy::repeated);
  }

  /// `CASE operand WHEN … THEN … ELSE … END`.
  static SqlNode simpleCase(
      SqlNode operand,
      List<SqlNode> whens,
      List<SqlNode> thens,
      @Nullable SqlNode otherwise,
      SqlParserPos pos) {
    int branches = whens.size();
    List<SqlNode> operands = new ArrayList<>(List.of(operand));
    operands.addAll(whens);
    operands.addAll(thens);
    operands.add(otherwise == null ? SqlLiteral.createNull(pos) : otherwise);
    return of(
        "CASE",
        operands,
        place -> place == 0 ? branches : 1,
        (given, again) -> {
          SqlNodeList tests = new SqlNodeList(pos);
          for (int i = 1; i <= branches; i++) {
            SqlNode value = i == 1 ? given.getFirst() : again.apply(given.getFirst());
            tests.add(SyntaxNodes.binary("=", value, given.get(i), pos));
          }
          SqlNodeList results = new SqlNodeList(given.subList(1 + branches, given.size() - 1), pos);
          return new SqlCase(pos, null, tests, results, given.getLast());
        },
        pos);
  }

  /// The number of fields of a row; -1 for anything else.
  private static int width(SqlNode node) {
    return node.getKind() == SqlKind.ROW ? fields(node).size() : -1;
  }

  private static List<SqlNode> fields(SqlNode row) {
    return ((SqlCall) row).getOperandList();
  }

  private static boolean mayBeCopied(SqlNode value, int uses) {
    int nodes = Math.max(TRIVIAL_NODES, COPIED_NODES_MAX / uses);
    return TreeSize.isAtMost(value, nodes) && !SyntaxNodes.isVolatile(value);
  }

  /// Whether the node is a simple CASE, whose last operand is its ELSE.
  public static boolean isCase(SqlNode node) {
    return node instanceof SqlCall call
        && call.getOperator() instanceof SharedOperands operator
        && operator.choice;
  }

  public boolean isShared(int operand) {
    return shared.get(operand);
  }

  /// What the call means: a tree over its operands, in which the shared ones stand several times.
  public SqlNode definition(SqlCall call) {
    List<SqlNode> values = call.getOperandList();
    if (width < 0) {
      return definition.apply(values, UnaryOperator.identity());
    }
    List<SqlNode> rows = new ArrayList<>();
    for (int i = 0; i < values.size(); i += width) {
      rows.add(
          SqlStdOperatorTable.ROW.createCall(
              call.getParserPosition(), values.subList(i, i + width)));
    }
    return definition.apply(rows, UnaryOperator.identity());
  }
}
