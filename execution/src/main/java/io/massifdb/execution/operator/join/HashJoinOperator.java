package io.massifdb.execution.operator.join;

import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.memory.RowStore;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.execution.operator.Operator;
import io.massifdb.expression.hashtable.KeyTable;
import io.massifdb.expression.hashtable.RowKeys;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.planner.plan.PhysicalPlan.HashJoin;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Finds the candidates by the hash of the join keys. Right rows with the same key are chained.
final class HashJoinOperator extends PairingOperator {
  private static final int END = -1;

  private final HashJoin plan;
  private final ExecutionContext context;
  private final Expressions leftKeys;
  private final Expressions rightKeys;
  private final boolean[] nullEqual;
  private @Nullable RowKeys keys;

  /// If not null, numbers the keys instead of the hash table.
  private @Nullable DenseKeys dense;

  private int[] firstRow = new int[0];
  private int[] nextRow = new int[0];
  private int[] candidates = new int[0];
  private boolean rightIsUnique;
  private long reservedBytes;

  HashJoinOperator(
      HashJoin plan, Operator left, Operator right, boolean rowByRow, ExecutionContext context) {
    super(
        plan.kind(),
        left,
        plan.left().types(),
        right,
        plan.right().types(),
        plan.condition(),
        rowByRow,
        context);
    this.plan = plan;
    this.context = context;
    this.leftKeys = new Expressions(plan.leftKeys());
    this.rightKeys = new Expressions(plan.rightKeys());
    this.nullEqual = new boolean[plan.nullEqual().size()];
    for (int i = 0; i < nullEqual.length; i++) {
      nullEqual[i] = plan.nullEqual().get(i);
    }
  }

  @Override
  void prepareRight(RowStore rows) {
    RowKeys table =
        RowKeys.of(plan.rightKeys().stream().map(Expression::type).toList(), context.memory());
    keys = table;
    rightIsUnique = true;
    dense = null;
    if (rows.size() == 0) {
      return;
    }
    Vector[] values = rightKeys.evaluate(rows.batch(), context.evaluation());
    DenseKeys range =
        values.length == 1 && !nullEqual[0] ? DenseKeys.of(values[0], rows.size()) : null;
    dense = range;
    int numbers = range == null ? rows.size() : range.size();
    long bytes = ((long) numbers + rows.size()) * Integer.BYTES;
    context.memory().reserve(bytes);
    reservedBytes = bytes;
    firstRow = new int[numbers];
    nextRow = new int[rows.size()];
    Arrays.fill(firstRow, END);
    // Backwards, so that a chain lists its rows in their order.
    for (int row = rows.size() - 1; row >= 0; row--) {
      if (!canMatch(values, row)) {
        continue;
      }
      int id = range == null ? table.add(values, row) : range.number(values[0], row);
      rightIsUnique &= firstRow[id] == END;
      nextRow[row] = firstRow[id];
      firstRow[id] = row;
    }
  }

  private boolean canMatch(Vector[] values, int row) {
    for (int i = 0; i < values.length; i++) {
      if (values[i].isNull(row) && !nullEqual[i]) {
        return false;
      }
    }
    return true;
  }

  @Override
  void prepareLeft(Batch batch) {
    candidates = new int[batch.size()];
    RowKeys table = keys;
    if (table == null) {
      throw new AssertionError("not open");
    }
    Vector[] values = leftKeys.evaluate(batch, context.evaluation());
    DenseKeys range = dense;
    for (int i = 0; i < candidates.length; i++) {
      int row = batch.row(i);
      candidates[i] =
          !canMatch(values, row)
              ? KeyTable.ABSENT
              : range == null ? table.find(values, row) : range.number(values[0], row);
    }
    // A separate loop lets the processor overlap these cache misses.
    for (int i = 0; i < candidates.length; i++) {
      candidates[i] = candidates[i] == KeyTable.ABSENT ? END : firstRow[candidates[i]];
    }
  }

  @Override
  int nextCandidate(int leftIndex, int last) {
    return last < 0 ? candidates[leftIndex] : rightIsUnique ? END : nextRow[last];
  }

  @Override
  public void close() {
    super.close();
    context.memory().release(reservedBytes);
    reservedBytes = 0;
    if (keys != null) {
      keys.close();
      keys = null;
    }
  }
}
