package io.massifdb.execution.operator;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan.Compute;
import io.massifdb.planner.plan.PhysicalPlan.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// A batch that its expressions widen comes in parts of bounded size, even after narrow rows.
class WideRowsTest {
  private static final int ROWS = 600;
  private static final int NARROW_ROWS = 200;
  private static final SqlType WIDE = SqlType.character(100_000);

  private static Expression text(int row) {
    return new Expression.Constant(row < NARROW_ROWS ? null : String.valueOf(row), SqlType.TEXT);
  }

  private static Expression padded(Expression text) {
    return new Expression.Cast(text, WIDE, false);
  }

  @Test
  void ofAProjection() {
    Values given =
        new Values(
            List.of(new OutputColumn("s", SqlType.TEXT)),
            IntStream.range(0, ROWS).mapToObj(i -> List.of(text(i))).toList());
    Compute plan =
        new Compute(
            List.of(new OutputColumn("s", WIDE)),
            given,
            null,
            List.of(padded(new Expression.Column(0, SqlType.TEXT))));
    EvaluationContext context = EvaluationContext.NONE;
    assertSmallBatches(new ComputeOperator(plan, new ValuesOperator(given, context), context));
  }

  @Test
  void ofValues() {
    Values plan =
        new Values(
            List.of(new OutputColumn("s", WIDE)),
            IntStream.range(0, ROWS).mapToObj(i -> List.of(padded(text(i)))).toList());
    assertSmallBatches(new ValuesOperator(plan, EvaluationContext.NONE));
  }

  private static void assertSmallBatches(Operator rows) {
    List<Integer> found = new ArrayList<>();
    rows.open();
    for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
      assertThat(batch.memoryBytes()).isLessThan(3 * WideRows.PART_BYTES);
      for (int i = 0; i < batch.size(); i++) {
        found.add(
            found.size() < NARROW_ROWS && batch.get(i, 0) == null
                ? found.size()
                : Integer.parseInt(((String) requireNonNull(batch.get(i, 0))).strip()));
      }
    }
    assertThat(found).isEqualTo(IntStream.range(0, ROWS).boxed().toList());
  }
}
