package io.massifdb.sqlfrontend.bind.expression;

import static java.util.Objects.requireNonNull;

import io.massifdb.sqlfrontend.algebra.LetCalls;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.ExpressionSummary;
import io.massifdb.sqlfrontend.bind.scope.Value;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;

/// The operands that one construct reads several times: simple CASE, BETWEEN, comparisons of rows.
///
/// Small ones are copied, so that the planner sees plain comparisons. Copies of a large one would
/// grow exponentially with the nesting, and those of a volatile one would differ; such an operand
/// is computed once, by a LET around the construct.
final class SharedOperands {
  /// The most calls that all copies of one operand may contain together.
  private static final int COPIED_CALLS_MAX = 64;

  private final Binding binding;
  private final List<RexNode> shared = new ArrayList<>();

  SharedOperands(Binding binding) {
    this.binding = binding;
  }

  Value of(Value value, int uses) {
    if (Comparisons.isConstructor(value)) {
      return new RowValues(binding)
          .anonymous(each(requireNonNull(value.fields()), uses))
          .from(requireNonNull(value.source()));
    }
    if (uses < 2 || mayBeCopied(value.rex(), uses)) {
      return value;
    }
    shared.add(value.rex());
    return value.as(
        binding
            .rex()
            .makeCall(value.rex().getType(), new LetCalls.Bound(shared.size() - 1), List.of()));
  }

  List<Value> each(List<Value> values, int uses) {
    List<Value> all = new ArrayList<>(values.size());
    values.forEach(value -> all.add(of(value, uses)));
    return all;
  }

  private static boolean mayBeCopied(RexNode value, int uses) {
    // A reference to an outer LET must not be shadowed by a new one.
    if (!(value instanceof RexCall call) || call.getOperator() instanceof LetCalls.Bound) {
      return true;
    }
    ExpressionSummary contents = ExpressionSummary.of(value);
    return !contents.isVolatile()
        && !contents.hasSubQuery()
        && contents.calls() <= Math.max(1, COPIED_CALLS_MAX / uses);
  }

  RexNode around(RexNode body) {
    if (shared.isEmpty()) {
      return body;
    }
    List<RexNode> operands = new ArrayList<>(shared);
    operands.add(body);
    return binding.rex().makeCall(body.getType(), LetCalls.LET, operands);
  }
}
