package io.massifdb.expression.program;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.codec.BatchCodec;
import io.massifdb.expression.codec.SqlFailures;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.eval.CompiledExpression;
import io.massifdb.expression.eval.Evaluator;
import io.massifdb.expression.tree.ConditionOrder;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.kvapi.port.RowBlock;
import io.massifdb.kvapi.port.ScanEvaluator;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One run of a program over the rows of a range.
final class ScanEvaluation implements ScanEvaluator.Evaluation {
  /// A batch that holds more is encoded before it is full.
  private static final int BATCH_BYTES = 1 << 20;

  private final long rowLimit;
  private final CompiledExpression[] projections;
  private final EntryBatch batch;

  /// Kept apart until the end, since one growing buffer would copy the early ones many times.
  private final List<ByteWriter> frames = new ArrayList<>(2);

  private final boolean filters;

  /// Null when rows are tested in batches, or not at all.
  private final @Nullable RowTest rowTest;

  /// Null when the rows themselves are sent.
  private final @Nullable PartialGroups groups;

  private final boolean rowByRow;
  private long batchBytes;
  private long frameBytes;
  private long rows;

  ScanEvaluation(ScanProgram program, long rowLimit, boolean rowByRow) {
    this.rowByRow = rowByRow || program.limit() >= 0;
    long own = program.limit() < 0 ? Long.MAX_VALUE : program.limit();
    this.rowLimit = rowLimit > 0 ? Math.min(rowLimit, own) : own;
    Expression condition = program.filter();
    this.filters = condition != null;
    this.rowTest = condition != null && this.rowByRow ? new RowTest(program, condition) : null;
    this.batch =
        this.rowByRow
            ? new EntryBatch(program, List.of(), List.of())
            : new EntryBatch(program, program.joinKeys(), conjuncts(condition));
    this.projections =
        Each.map(program.projections(), Evaluator::compile).toArray(CompiledExpression[]::new);
    ScanAggregation aggregation = program.aggregation();
    this.groups = aggregation == null ? null : new PartialGroups(aggregation, program.rowTypes());
  }

  private static List<Expression> conjuncts(@Nullable Expression condition) {
    return switch (condition) {
      case null -> List.of();
      case Expression.And and -> ConditionOrder.cheapestFirst(and.operands());
      default -> List.of(condition);
    };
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

    boolean passes(byte[] key, byte[] value) {
      for (Vector vector : row) {
        vector.clear();
        vector.resize(1);
      }
      reader.read(key, value, row, 0);
      return condition.filter(new Batch(1, row), selection, ScanContext.INSTANCE) == 1;
    }
  }

  @Override
  public boolean accept(byte[] key, byte[] value) {
    if (rows >= rowLimit) {
      return false;
    }
    try {
      if (rowTest != null && !rowTest.passes(key, value)) {
        return false;
      }
      if (rowByRow) {
        rows++;
      }
      batch.add(key, value);
      batchBytes += value.length;
      if (batch.size() == Batch.CAPACITY || batchBytes >= BATCH_BYTES) {
        flush();
      }
      return true;
    } catch (SqlException exception) {
      throw SqlFailures.toProgramFailure(exception);
    }
  }

  @Override
  public void accept(RowBlock block, int from, int to) {
    if (rowByRow || EntryBatch.areFew(to - from, block)) {
      ScanEvaluator.Evaluation.super.accept(block, from, to);
      return;
    }
    try {
      if (batch.size() > 0) {
        flush();
      }
      deliver(batch.take(block, from, to));
    } catch (SqlException exception) {
      throw SqlFailures.toProgramFailure(exception);
    }
  }

  private void flush() {
    deliver(batch.take());
    batchBytes = 0;
  }

  private void deliver(Batch passed) {
    if (!rowByRow) {
      rows += passed.size();
    }
    if (passed.size() > 0) {
      Batch rows = projected(passed);
      if (groups == null) {
        write(rows);
      } else {
        groups.add(rows);
      }
    }
  }

  private void write(Batch rows) {
    ByteWriter frame = new ByteWriter(0);
    BatchCodec.writeFrame(frame, rows);
    frames.add(frame);
    frameBytes += frame.size();
  }

  private Batch projected(Batch passed) {
    if (projections.length == 0) {
      return passed;
    }
    Vector[] projected = new Vector[projections.length];
    for (int i = 0; i < projected.length; i++) {
      projected[i] = projections[i].evaluate(passed, ScanContext.INSTANCE);
    }
    return new Batch(passed.rowCount(), projected, passed.selection(), passed.size());
  }

  @Override
  public long rows() {
    return rows;
  }

  @Override
  public long outputBytes() {
    if (groups != null) {
      return groups.bytes();
    }
    // A batch that is not filtered yet does not count, because it is unknown how many rows will
    // pass.
    boolean tested = !filters || rowByRow;
    return frameBytes + (tested ? batchBytes : 0);
  }

  @Override
  public byte[] finish() {
    try {
      flush();
      if (groups != null) {
        groups.batches().forEach(this::write);
      }
      return ByteWriter.join(frames);
    } catch (SqlException exception) {
      throw SqlFailures.toProgramFailure(exception);
    }
  }
}
