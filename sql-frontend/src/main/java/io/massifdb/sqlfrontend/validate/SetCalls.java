package io.massifdb.sqlfrontend.validate;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.function.Function;
import io.massifdb.expression.function.FunctionLibrary;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.parser.SyntaxNodes;
import io.massifdb.sqlfrontend.tree.TypeNameSpec;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUnresolvedFunction;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.jspecify.annotations.Nullable;

/// Calls of functions that return sets, found by their names.
final class SetCalls {
  private SetCalls() {}

  static boolean isOne(SqlCall call) {
    return call.getOperator() instanceof SqlUnresolvedFunction function
        && FunctionLibrary.functions(function.getName()).stream()
            .anyMatch(entry -> entry.kind() == Function.Kind.SET_RETURNING);
  }

  static boolean isAggregate(SqlCall call) {
    return call.getOperator() instanceof SqlUnresolvedFunction function
        && FunctionLibrary.functions(function.getName()).stream()
            .anyMatch(entry -> entry.kind() == Function.Kind.AGGREGATE);
  }

  static boolean areIn(SqlNode tree) {
    return depth(tree) > 0;
  }

  /// How many sets stand in each other, outside of sub-queries.
  static int depth(SqlNode tree) {
    int[] deepest = new int[2];
    tree.accept(
        new SqlBasicVisitor<@Nullable Void>() {
          @Override
          public @Nullable Void visit(SqlCall call) {
            if (call instanceof SqlSelect) {
              return null;
            }
            int self = isOne(call) ? 1 : 0;
            deepest[0] += self;
            deepest[1] = Math.max(deepest[0], deepest[1]);
            super.visit(call);
            deepest[0] -= self;
            return null;
          }
        });
    return deepest[1];
  }

  /// Whether an element of the set may be a row, which FROM would take apart.
  static boolean givesRows(SqlCall call) {
    return FunctionLibrary.functions(call.getOperator().getName()).stream()
        .map(entry -> entry.result().kind())
        .anyMatch(kind -> kind == TypeKind.RECORD || kind == TypeKind.ANYELEMENT);
  }

  /// `unnest` of the sets as arrays. A second, empty one lets the rows of a single set whole.
  static SqlNode sideBySide(List<SqlCall> calls) {
    SqlParserPos pos = calls.getFirst().getParserPosition();
    List<SqlNode> arrays = new ArrayList<>();
    for (SqlCall call : calls) {
      SqlCall set = (SqlCall) ExpandArray.set(call);
      boolean array = SyntaxNodes.isFunction(set, "unnest") && set.operandCount() == 1;
      arrays.add(array ? set.operand(0) : SyntaxNodes.asArray(set));
    }
    if (arrays.size() == 1) {
      arrays.add(
          SqlStdOperatorTable.CAST.createCall(
              pos,
              SqlLiteral.createCharString("{}", pos),
              TypeNameSpec.of(SqlType.array(SqlType.INT4), pos)));
    }
    return SyntaxNodes.call("unnest", arrays, pos);
  }

  /// Whether a select groups, or computes over all its rows.
  static boolean isGrouped(SqlSelect select) {
    return select.getGroup() != null
        || select.getHaving() != null
        || QueryTrees.hasOutsideQueries(
            select.getSelectList(), call -> call.getKind() == SqlKind.OVER || isAggregate(call));
  }

  /// 0A000 when there is one.
  static void refuse(SqlNode tree, String place) {
    if (areIn(tree)) {
      throw Errors.at(
          new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "set-returning functions are not allowed in " + place),
          tree);
    }
  }
}
