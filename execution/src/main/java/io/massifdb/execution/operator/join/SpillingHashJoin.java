package io.massifdb.execution.operator.join;

import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.memory.RowStore;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.execution.operator.OnDemandOperator;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.spill.SpillFile;
import io.massifdb.execution.spill.SpillPartitions;
import io.massifdb.execution.spill.SpilledRows;
import io.massifdb.expression.hashtable.KeyBytes;
import io.massifdb.expression.hashtable.KeyFilter;
import io.massifdb.expression.hashtable.KeyTable;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.planner.plan.JoinKind;
import io.massifdb.planner.plan.PhysicalPlan.HashJoin;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A grace hash join, for inputs of any size. While the right rows fit into an operator's memory it
/// is a [HashJoinOperator]. Otherwise both inputs are partitioned on disk by the hash of their
/// keys, and each pair of partitions is joined separately, which may partition again.
///
/// Partitioning loses the order of the left rows, so the right rows of an ordered join must fit in
/// memory.
public final class SpillingHashJoin implements OnDemandOperator {
  private record Pair(@Nullable SpillFile left, @Nullable SpillFile right) {
    void close() {
      if (left != null) {
        left.close();
      }
      if (right != null) {
        right.close();
      }
    }
  }

  private final HashJoin plan;
  private final Operator left;
  private final Operator right;
  private final ExecutionContext context;
  private final int level;
  private final Deque<Pair> pairs = new ArrayDeque<>();
  private @Nullable Operator join;
  private @Nullable Pair current;

  public SpillingHashJoin(HashJoin plan, Operator left, Operator right, ExecutionContext context) {
    this(plan, left, right, context, 0);
  }

  private SpillingHashJoin(
      HashJoin plan, Operator left, Operator right, ExecutionContext context, int level) {
    this.plan = plan;
    this.left = left;
    this.right = right;
    this.context = context;
    this.level = level;
  }

  @Override
  public void restrict(int column, KeyFilter keys) {
    new JoinRestriction(
            plan.kind(), plan.left().columns().size(), plan.leftKeys(), plan.rightKeys())
        .restrict(column, keys, left, right);
  }

  @Override
  public void open() {
    RowStore rows = new RowStore(plan.right().types(), context.memory());
    SpillPartitions overflow;
    try {
      overflow = collectRight(rows);
    } catch (RuntimeException | Error failure) {
      rows.close();
      throw failure;
    }
    if (overflow == null) {
      restrictLeft(rows);
      HashJoinOperator inMemory =
          new HashJoinOperator(plan, left, right, context.isRowByRow(plan), context);
      join = inMemory;
      inMemory.openWith(rows);
    } else {
      partition(overflow);
    }
  }

  /// Pushes the right side's keys down to the left input as a filter, unless the join outputs
  /// unmatched left rows.
  private void restrictLeft(RowStore rows) {
    boolean wanted = plan.kind().keepsLeft() || plan.kind() == JoinKind.ANTI;
    for (int i = 0; i < plan.leftKeys().size() && !wanted && rows.size() > 0; i++) {
      if (plan.leftKeys().get(i) instanceof Column column
          && plan.rightKeys().get(i) instanceof Column partner
          && !plan.nullEqual().get(i)) {
        KeyFilter keys = KeyFilter.of(rows.columns()[partner.index()]);
        if (keys != null) {
          left.restrict(column.index(), keys);
        }
      }
    }
  }

  /// Reads the right input, into memory or, when it is too large, all of it to disk.
  private @Nullable SpillPartitions collectRight(RowStore rows) {
    boolean maySpill = !plan.ordered() && level <= SpillPartitions.LEVELS_MAX;
    SpillPartitions overflow = null;
    KeyHashes hashes = new KeyHashes(plan.rightKeys(), context);
    try (right) {
      right.open();
      for (Batch batch = right.next(); batch != null; batch = right.next()) {
        context.evaluation().checkCancelled();
        if (overflow == null) {
          rows.append(batch);
          if (maySpill && rows.heldBytes() > context.memory().operatorBytes()) {
            overflow = new SpillPartitions(context.spill(), plan.right().types(), level);
            hashes.append(rows.batch(), overflow);
            rows.discard();
          }
        } else {
          hashes.append(batch, overflow);
        }
      }
      return overflow;
    } catch (RuntimeException | Error failure) {
      if (overflow != null) {
        overflow.close();
      }
      throw failure;
    }
  }

  private void partition(SpillPartitions rights) {
    List<SqlType> leftTypes = plan.left().types();
    try (rights;
        SpillPartitions lefts = new SpillPartitions(context.spill(), leftTypes, level)) {
      KeyHashes hashes = new KeyHashes(plan.leftKeys(), context);
      try (left) {
        left.open();
        for (Batch batch = left.next(); batch != null; batch = left.next()) {
          context.evaluation().checkCancelled();
          hashes.append(batch, lefts);
        }
      }
      List<@Nullable SpillFile> leftFiles = lefts.finish();
      List<@Nullable SpillFile> rightFiles = rights.finish();
      for (int i = 0; i < SpillPartitions.COUNT; i++) {
        Pair pair = new Pair(leftFiles.get(i), rightFiles.get(i));
        pairs.addLast(pair);
        note(pair.left());
        note(pair.right());
      }
    }
  }

  private void note(@Nullable SpillFile file) {
    if (file != null) {
      context.noteSpill(plan, file.bytes());
    }
  }

  @Override
  public @Nullable Batch next(int wanted) {
    while (true) {
      Operator joining = join;
      Batch batch = joining == null ? null : joining.next(wanted);
      if (batch != null) {
        return batch;
      }
      if (!nextPair()) {
        return null;
      }
    }
  }

  private boolean nextPair() {
    if (join != null && current == null) {
      return false;
    }
    closeCurrent();
    Pair pair = pairs.pollFirst();
    while (pair != null && deliversNothing(pair)) {
      pair.close();
      pair = pairs.pollFirst();
    }
    if (pair == null) {
      return false;
    }
    current = pair;
    SpillingHashJoin joining =
        new SpillingHashJoin(
            plan, new SpilledRows(pair.left()), new SpilledRows(pair.right()), context, level + 1);
    join = joining;
    joining.open();
    return true;
  }

  private boolean deliversNothing(Pair pair) {
    JoinKind kind = plan.kind();
    boolean leftAlone = kind == JoinKind.LEFT || kind == JoinKind.FULL || kind == JoinKind.ANTI;
    boolean rightAlone = kind.keepsRight() || kind == JoinKind.RIGHT_ANTI;
    return (pair.left() == null && !rightAlone) || (pair.right() == null && !leftAlone);
  }

  private void closeCurrent() {
    if (join != null) {
      join.close();
      join = null;
    }
    if (current != null) {
      current.close();
      current = null;
    }
  }

  @Override
  public void close() {
    left.close();
    right.close();
    closeCurrent();
    pairs.forEach(Pair::close);
    pairs.clear();
  }

  private static final class KeyHashes {
    private final Expressions keys;
    private final ExecutionContext context;
    private final KeyBytes key = new KeyBytes();

    KeyHashes(List<Expression> keys, ExecutionContext context) {
      this.keys = new Expressions(keys);
      this.context = context;
    }

    void append(Batch batch, SpillPartitions partitions) {
      Vector[] values = keys.evaluate(batch, context.evaluation());
      for (int i = 0; i < batch.size(); i++) {
        int row = batch.row(i);
        key.addRow(values, row);
        partitions.append(KeyTable.hash(key), batch.columns(), row);
      }
    }
  }
}
