package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/// `merge_action()`. Outside of a MERGE's RETURNING the name may mean a user's function.
final class MergeActionCalls {
  private MergeActionCalls() {}

  /// Null unless the call is `merge_action()` in the RETURNING of a MERGE.
  static @Nullable RexNode bind(Expr.Call call, Scope scope) {
    if (!isMergeAction(call)) {
      return null;
    }
    for (Scope around = scope; around != null; around = around.parent()) {
      RexNode action = around.level().mergeAction();
      if (action != null && around.clause() == Clause.RETURNING) {
        FunctionCalls.requirePlain(call);
        return action;
      }
    }
    return null;
  }

  /// Call once it is known that no user's function is meant.
  static void refuseElsewhere(Expr.Call call) {
    if (isMergeAction(call)) {
      throw Errors.at(
          call.position(),
          SqlState.SYNTAX_ERROR,
          "MERGE_ACTION() can only be used in the RETURNING list of a MERGE command");
    }
  }

  private static boolean isMergeAction(Expr.Call call) {
    return call.arguments().isEmpty() && call.name().equals(List.of("merge_action"));
  }
}
