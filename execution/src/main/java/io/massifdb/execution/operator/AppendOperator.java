package io.massifdb.execution.operator;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.vector.Batch;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Delivers the rows of its inputs, one input after the other: UNION ALL, or the partitions of a
/// table.
public final class AppendOperator implements OnDemandOperator {
  private final Supplier<List<Operator>> chosenInputs;
  private final EvaluationContext context;
  private List<Operator> inputs = List.of();
  private int next;
  private @Nullable Operator current;

  /// @param chosenInputs is called at each `open`
  public AppendOperator(Supplier<List<Operator>> chosenInputs, EvaluationContext context) {
    this.chosenInputs = chosenInputs;
    this.context = context;
  }

  @Override
  public void open() {
    inputs = chosenInputs.get();
    next = 0;
  }

  @Override
  public @Nullable Batch next(int wanted) {
    while (current != null || next < inputs.size()) {
      if (current == null) {
        context.checkCancelled();
        current = inputs.get(next++);
        current.open();
      }
      Batch batch = current.next(wanted);
      if (batch != null) {
        return batch;
      }
      close();
    }
    return null;
  }

  @Override
  public void close() {
    Operator open = current;
    current = null;
    if (open != null) {
      open.close();
    }
  }
}
