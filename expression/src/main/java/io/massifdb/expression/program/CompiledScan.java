package io.massifdb.expression.program;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.eval.CompiledExpression;
import io.massifdb.expression.eval.Evaluator;
import io.massifdb.expression.tree.ConditionOrder;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The compiled filter and projections of a [ScanProgram], with their buffers. One run uses it at a
/// time, and [ScanPool] passes it on to the next.
final class CompiledScan {
  private final boolean rowByRow;
  private final ScanContext context;
  private final EntryBatch batch;
  private final CompiledExpression[] projections;

  /// Null when rows are tested in batches, or not at all.
  private final @Nullable RowTest rowTest;

  /// @param rowByRow each row is tested when it arrives
  CompiledScan(ScanProgram program, boolean rowByRow, ScanContext context) {
    this.context = context;
    this.rowByRow = rowByRow;
    Expression condition = program.filter();
    this.rowTest = condition != null && rowByRow ? new RowTest(program, condition) : null;
    this.batch =
        rowByRow
            ? new EntryBatch(program, List.of(), List.of(), context)
            : new EntryBatch(program, program.joinKeys(), conjuncts(condition), context);
    this.projections =
        Each.map(program.projections(), Evaluator::compile).toArray(CompiledExpression[]::new);
  }

  private static List<Expression> conjuncts(@Nullable Expression condition) {
    return switch (condition) {
      case null -> List.of();
      case Expression.And and -> ConditionOrder.cheapestFirst(and.operands());
      default -> List.of(condition);
    };
  }

  boolean isRowByRow() {
    return rowByRow;
  }

  EntryBatch batch() {
    return batch;
  }

  /// Returns true also for a row that is tested later, in its batch.
  boolean mayPass(byte[] key, byte[] value) {
    return rowTest == null || rowTest.passes(key, value, context);
  }

  Batch projected(Batch passed) {
    if (projections.length == 0) {
      return passed;
    }
    Vector[] projected = new Vector[projections.length];
    for (int i = 0; i < projected.length; i++) {
      projected[i] = projections[i].evaluate(passed, context);
    }
    return new Batch(passed.rowCount(), projected, passed.selection(), passed.size());
  }

  private static final class RowTest {
    private final EntryReader reader;
    private final CompiledExpression condition;
    private final Vector[] row;
    private final int[] selection = new int[1];

    RowTest(ScanProgram program, Expression condition) {
      this.reader = new EntryReader(program);
      this.condition = Evaluator.compile(condition);
      this.row = Batch.vectors(program.columnTypes(), 1);
    }

    boolean passes(byte[] key, byte[] value, ScanContext context) {
      for (Vector vector : row) {
        vector.clear();
        vector.resize(1);
      }
      reader.read(key, value, row, 0);
      return condition.filter(new Batch(1, row), selection, context) == 1;
    }
  }
}
