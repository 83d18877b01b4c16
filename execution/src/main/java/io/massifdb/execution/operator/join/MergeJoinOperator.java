package io.massifdb.execution.operator.join;

import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.memory.RowStore;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.sort.DatumOrder;
import io.massifdb.expression.hashtable.KeyFilter;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.MergeJoin;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads both inputs once, side by side, in the order of the join keys. It keeps only the right
/// rows that match the current left batch.
public final class MergeJoinOperator extends PairingOperator {
  private final MergeJoin plan;
  private final ExecutionContext context;
  private final Operator left;
  private final Operator right;
  private final int[] leftKeys;
  private final int[] rightKeys;
  private RowStore matches;
  private @Nullable Batch rightBatch;
  private int rightIndex;
  private boolean rightEnded;

  /// Where the matches of the last left row begin. The next batch may start with the same key.
  private int lastRun;

  private int[] first = new int[0];
  private int[] end = new int[0];

  public MergeJoinOperator(
      MergeJoin plan, Operator left, Operator right, ExecutionContext context) {
    super(
        plan.kind(),
        left,
        plan.left().types(),
        right,
        plan.right().types(),
        plan.condition(),
        context.isRowByRow(plan),
        context);
    this.plan = plan;
    this.context = context;
    this.left = left;
    this.right = right;
    this.leftKeys = plan.leftKeys().stream().mapToInt(Integer::intValue).toArray();
    this.rightKeys = plan.rightKeys().stream().mapToInt(Integer::intValue).toArray();
    this.matches = new RowStore(plan.right().types(), context.memory());
  }

  @Override
  public void restrict(int column, KeyFilter keys) {
    new JoinRestriction(
            plan.kind(),
            plan.left().columns().size(),
            columns(plan.leftKeys(), plan.left()),
            columns(plan.rightKeys(), plan.right()))
        .restrict(column, keys, left, right);
  }

  private static List<Expression> columns(List<Integer> places, PhysicalPlan input) {
    List<Expression> columns = new ArrayList<>();
    places.forEach(place -> columns.add(new Column(place, input.columns().get(place).type())));
    return columns;
  }

  @Override
  public void open() {
    matches = new RowStore(plan.right().types(), context.memory());
    rightBatch = null;
    rightEnded = false;
    right.open();
    openWith(matches);
  }

  @Override
  void prepareRight(RowStore rows) {
    lastRun = 0;
  }

  @Override
  boolean isWithoutRight(RowStore rows) {
    return rightEnded && lastRun == rows.size();
  }

  @Override
  void prepareLeft(Batch batch) {
    matches.dropBefore(lastRun);
    lastRun = 0;
    int size = batch.size();
    first = new int[size];
    end = new int[size];
    for (int i = 0; i < size; i++) {
      int row = batch.row(i);
      if (hasNull(batch.columns(), leftKeys, row)) {
        continue;
      }
      boolean same =
          lastRun < matches.size()
              && compare(batch.columns(), row, matches.columns(), lastRun) == 0;
      if (!same) {
        lastRun = matches.size();
        takeMatches(batch.columns(), row);
      }
      first[i] = lastRun;
      end[i] = matches.size();
    }
  }

  /// Advances the right input past the key of a left row, and keeps the matching rows.
  private void takeMatches(Vector[] left, int row) {
    for (Batch batch = right(); batch != null; batch = right()) {
      int order = compare(left, row, batch.columns(), batch.row(rightIndex));
      if (order < 0) {
        return;
      }
      if (order == 0) {
        matches.append(batch.columns(), batch.row(rightIndex));
      }
      rightIndex++;
    }
  }

  /// The batch with the next right row that can match anything, null at the end.
  private @Nullable Batch right() {
    while (!rightEnded) {
      Batch batch = rightBatch;
      if (batch == null || rightIndex == batch.size()) {
        context.evaluation().checkCancelled();
        rightBatch = right.next();
        rightIndex = 0;
        rightEnded = rightBatch == null;
      } else if (hasNull(batch.columns(), rightKeys, batch.row(rightIndex))) {
        rightIndex++;
      } else {
        return batch;
      }
    }
    return null;
  }

  private static boolean hasNull(Vector[] columns, int[] keys, int row) {
    for (int key : keys) {
      if (columns[key].isNull(row)) {
        return true;
      }
    }
    return false;
  }

  private int compare(Vector[] lefts, int leftRow, Vector[] rights, int rightRow) {
    for (int i = 0; i < leftKeys.length; i++) {
      int order = DatumOrder.compare(lefts[leftKeys[i]], leftRow, rights[rightKeys[i]], rightRow);
      if (order != 0) {
        return order;
      }
    }
    return 0;
  }

  @Override
  int nextCandidate(int leftIndex, int last) {
    int next = last < 0 ? first[leftIndex] : last + 1;
    return next < end[leftIndex] ? next : -1;
  }

  @Override
  public void close() {
    super.close();
    right.close();
  }
}
