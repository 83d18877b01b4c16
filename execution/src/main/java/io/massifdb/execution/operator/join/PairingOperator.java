package io.massifdb.execution.operator.join;

import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.memory.RowStore;
import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.execution.operator.OnDemandOperator;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.SingleRows;
import io.massifdb.expression.eval.CompiledExpression;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.planner.plan.JoinKind;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The base of joins that hold right rows in memory, either all or those relevant to a left batch.
/// A subclass supplies the candidate right rows for each left row. This class tests the condition
/// on batches of pairs and produces the output for the kind of join. INNER, LEFT, SEMI and ANTI
/// keep the order of the left rows.
abstract class PairingOperator implements OnDemandOperator {
  private final JoinKind kind;
  private final int pairsMax;
  private final Operator left;
  private final Operator rightInput;
  private final List<SqlType> leftTypes;
  private final List<SqlType> rightTypes;
  private final List<SqlType> pairTypes;
  private final @Nullable CompiledExpression condition;
  private final ExecutionContext context;

  private boolean awaitsLeftRow;
  private @Nullable RowStore right;
  private @Nullable Batch leftBatch;
  private int leftIndex;
  private int lastCandidate;
  private BitSet leftMatched = new BitSet();
  private BitSet rightMatched = new BitSet();
  private int nextRight;

  PairingOperator(
      JoinKind kind,
      Operator left,
      List<SqlType> leftTypes,
      Operator rightInput,
      List<SqlType> rightTypes,
      @Nullable Expression condition,
      boolean rowByRow,
      ExecutionContext context) {
    this.kind = kind;
    this.left = rowByRow ? new SingleRows(left) : left;
    this.pairsMax = rowByRow ? 1 : Batch.CAPACITY;
    this.rightInput = rightInput;
    this.leftTypes = leftTypes;
    this.rightTypes = rightTypes;
    this.pairTypes = new ArrayList<>(leftTypes);
    this.pairTypes.addAll(rightTypes);
    this.condition = Expressions.compile(condition);
    this.context = context;
  }

  /// Whether the right side may stay unread if the left has no row.
  boolean mayDeferRight() {
    return false;
  }

  /// Called before the first left batch.
  abstract void prepareRight(RowStore rows);

  /// Whether no right rows remain for any further left row.
  boolean isWithoutRight(RowStore rows) {
    return rows.size() == 0;
  }

  /// Called before each left batch is joined.
  abstract void prepareLeft(Batch batch);

  /// Returns the next right row to try for a left row after `last` (-1 at first), or -1 if there is
  /// none.
  abstract int nextCandidate(int leftIndex, int last);

  @Override
  public void open() {
    // All left rows are needed anyway, and without any the right side need not be read. That spares
    // a statement that finds no row its sub-queries, and the conflicts over their reads.
    awaitsLeftRow = (kind == JoinKind.LEFT || kind == JoinKind.ANTI) && mayDeferRight();
    if (awaitsLeftRow) {
      left.open();
    } else {
      openWith(drainRight());
    }
  }

  /// Opens with the given right rows and takes ownership of them.
  final void openWith(RowStore rows) {
    take(rows);
    left.open();
  }

  private RowStore drainRight() {
    return RowStore.drain(rightInput, rightTypes, context.memory(), context.evaluation());
  }

  private void take(RowStore rows) {
    right = rows;
    leftBatch = null;
    rightMatched = new BitSet();
    nextRight = 0;
    prepareRight(rows);
  }

  @Override
  public @Nullable Batch next(int wanted) {
    if (awaitsLeftRow) {
      awaitsLeftRow = false;
      Batch first = left.next(wanted);
      if (first != null) {
        take(drainRight());
        start(first);
      }
    }
    RowStore rows = right;
    if (rows == null) {
      return null;
    }
    while (true) {
      context.evaluation().checkCancelled();
      if (leftBatch == null) {
        Batch batch = isWithoutRight(rows) && needsRightRows() ? null : left.next(wanted);
        if (batch == null) {
          return kind.outputsRightOnly()
              ? markedRight(rows)
              : kind.keepsRight() ? unmatchedRight(rows) : null;
        }
        start(batch);
      }
      Batch joined = joinSome(rows);
      if (joined != null) {
        return joined;
      }
    }
  }

  /// Whether an empty right side makes the result empty.
  private boolean needsRightRows() {
    return kind == JoinKind.INNER
        || kind == JoinKind.SEMI
        || kind == JoinKind.RIGHT
        || kind.outputsRightOnly();
  }

  private void start(Batch batch) {
    leftBatch = batch;
    leftIndex = 0;
    lastCandidate = -1;
    leftMatched = new BitSet(batch.size());
    prepareLeft(batch);
  }

  /// Joins up to one batch of candidate pairs. At the end of the left batch, returns the left rows
  /// still due for output. Returns null if there is nothing to deliver yet.
  private @Nullable Batch joinSome(RowStore rows) {
    Batch batch = leftBatch;
    if (batch == null) {
      return null;
    }
    if (leftIndex >= batch.size()) {
      leftBatch = null;
      return rest(batch);
    }
    int[] lefts = new int[pairsMax];
    int[] rights = new int[pairsMax];
    int count = 0;
    int firstLeft = leftIndex;
    // A left join leaves room for each row that may turn out to have no partner.
    int room = 0;
    while (leftIndex < batch.size() && count + room < pairsMax) {
      int candidate = isDecided(leftIndex) ? -1 : nextCandidate(leftIndex, lastCandidate);
      if (candidate < 0) {
        room += kind == JoinKind.LEFT && (condition != null || lastCandidate < 0) ? 1 : 0;
        leftIndex++;
        lastCandidate = -1;
      } else if (kind.outputsRightOnly() && (condition == null || rightMatched.get(candidate))) {
        lastCandidate = candidate;
        rightMatched.set(candidate);
      } else {
        lastCandidate = candidate;
        lefts[count] = leftIndex;
        rights[count++] = candidate;
        if (condition == null && !kind.outputsBothSides()) {
          leftMatched.set(leftIndex);
        }
      }
    }
    if (kind == JoinKind.LEFT) {
      return padded(batch, rows, lefts, rights, count, firstLeft);
    }
    return count == 0 ? null : pairs(batch, rows, lefts, rights, count);
  }

  /// The pairs that pass, and between them the left rows that have no partner.
  private @Nullable Batch padded(
      Batch batch, RowStore rows, int[] lefts, int[] rights, int count, int firstLeft) {
    Batch passed = count == 0 ? null : pairs(batch, rows, lefts, rights, count);
    if (leftMatched.nextClearBit(firstLeft) >= leftIndex) {
      return passed;
    }
    int pairs = passed == null ? 0 : passed.size();
    int[] allLefts = new int[pairs + leftIndex - firstLeft];
    int[] allRights = new int[allLefts.length];
    int size = 0;
    int lonely = leftMatched.nextClearBit(firstLeft);
    for (int i = 0; i <= pairs; i++) {
      int pair = passed == null || i == pairs ? -1 : passed.row(i);
      for (int end = pair < 0 ? leftIndex : lefts[pair]; lonely < end; size++) {
        allLefts[size] = lonely;
        allRights[size] = -1;
        lonely = leftMatched.nextClearBit(lonely + 1);
      }
      if (pair >= 0) {
        allLefts[size] = lefts[pair];
        allRights[size++] = rights[pair];
      }
    }
    return gathered(batch, rows, allLefts, allRights, size);
  }

  private boolean isDecided(int index) {
    return !kind.outputsBothSides() && !kind.outputsRightOnly() && leftMatched.get(index);
  }

  private @Nullable Batch pairs(Batch batch, RowStore rows, int[] lefts, int[] rights, int count) {
    if (condition == null && !kind.outputsBothSides()) {
      return null;
    }
    Batch joined = gathered(batch, rows, lefts, rights, count);
    if (condition != null) {
      int[] selection = new int[count];
      int passed = condition.filter(joined, selection, context.evaluation());
      joined = joined.select(selection, passed);
    }
    for (int i = 0; kind != JoinKind.INNER && i < joined.size(); i++) {
      int pair = joined.row(i);
      leftMatched.set(lefts[pair]);
      if (kind.keepsRight() || kind.outputsRightOnly()) {
        rightMatched.set(rights[pair]);
      }
    }
    return kind.outputsBothSides() && joined.size() > 0 ? joined : null;
  }

  /// A negative right row number stands for NULLs.
  private Batch gathered(Batch batch, RowStore rows, int[] lefts, int[] rights, int count) {
    Vector[] columns = new Vector[pairTypes.size()];
    int[] leftRows = new int[count];
    boolean pads = false;
    for (int i = 0; i < count; i++) {
      leftRows[i] = batch.row(lefts[i]);
      pads |= rights[i] < 0;
    }
    for (int c = 0; c < columns.length; c++) {
      boolean fromLeft = c < leftTypes.size();
      Vector source = fromLeft ? batch.column(c) : rows.columns()[c - leftTypes.size()];
      Vector copy = Vector.create(pairTypes.get(c), count);
      if (fromLeft || !pads) {
        copy.appendFrom(source, fromLeft ? leftRows : rights, 0, count);
      } else {
        copy.resize(count);
        for (int i = 0; i < count; i++) {
          if (rights[i] < 0) {
            copy.setNull(i);
          } else {
            copy.copyFrom(source, rights[i], i);
          }
        }
      }
      columns[c] = copy;
    }
    return new Batch(count, columns);
  }

  private @Nullable Batch rest(Batch batch) {
    return switch (kind) {
      case INNER, LEFT, RIGHT, RIGHT_SEMI, RIGHT_ANTI -> null;
      case SEMI, ANTI -> {
        int[] selection = new int[batch.size()];
        int count = 0;
        for (int i = 0; i < batch.size(); i++) {
          if (leftMatched.get(i) == (kind == JoinKind.SEMI)) {
            selection[count++] = batch.row(i);
          }
        }
        yield count == 0 ? null : batch.select(selection, count);
      }
      case FULL -> {
        BatchBuilder builder = new BatchBuilder(pairTypes);
        Vector[] none = Batch.vectors(rightTypes, 0);
        for (int i = leftMatched.nextClearBit(0);
            i < batch.size();
            i = leftMatched.nextClearBit(i + 1)) {
          builder.append(batch.columns(), batch.row(i), none, -1);
        }
        yield builder.takeIfAny();
      }
    };
  }

  /// The right rows that had a match, or those that had none.
  private @Nullable Batch markedRight(RowStore rows) {
    BatchBuilder builder = new BatchBuilder(rightTypes);
    while (!builder.isFull()) {
      int row =
          kind == JoinKind.RIGHT_SEMI
              ? rightMatched.nextSetBit(nextRight)
              : rightMatched.nextClearBit(nextRight);
      if (row < 0 || row >= rows.size()) {
        break;
      }
      nextRight = row + 1;
      builder.append(rows.columns(), row);
    }
    return builder.takeIfAny();
  }

  private @Nullable Batch unmatchedRight(RowStore rows) {
    BatchBuilder builder = new BatchBuilder(pairTypes);
    Vector[] none = Batch.vectors(leftTypes, 0);
    while (!builder.isFull()) {
      int row = rightMatched.nextClearBit(nextRight);
      if (row >= rows.size()) {
        break;
      }
      nextRight = row + 1;
      builder.append(none, -1, rows.columns(), row);
    }
    return builder.takeIfAny();
  }

  @Override
  public void close() {
    left.close();
    if (right != null) {
      right.close();
      right = null;
    }
  }
}
