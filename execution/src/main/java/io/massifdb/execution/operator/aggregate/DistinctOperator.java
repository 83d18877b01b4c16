package io.massifdb.execution.operator.aggregate;

import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.OnDemandOperator;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.spill.SpillFile;
import io.massifdb.execution.spill.SpillPartitions;
import io.massifdb.execution.spill.SpillReader;
import io.massifdb.expression.hashtable.KeyBytes;
import io.massifdb.expression.hashtable.KeyFilter;
import io.massifdb.expression.hashtable.KeyTable;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Streams the first row for each combination of values in some columns. When the keys exceed an
/// operator's memory, rows with unseen keys spill to disk, partitioned by hash. After the input
/// ends, the partitions are processed one at a time.
public final class DistinctOperator implements OnDemandOperator {
  private record Waiting(SpillFile file, int level) {}

  private final PhysicalPlan plan;
  private final List<SqlType> types;
  private final int[] columns;
  private final Operator input;
  private final ExecutionContext context;
  private final KeyBytes key = new KeyBytes();
  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private @Nullable KeyTable seen;
  private @Nullable SpillPartitions overflow;
  private @Nullable Waiting current;
  private @Nullable SpillReader reader;

  public DistinctOperator(
      PhysicalPlan plan, List<Integer> keys, Operator input, ExecutionContext context) {
    this.plan = plan;
    this.types = plan.types();
    this.columns = keys.stream().mapToInt(Integer::intValue).toArray();
    this.input = input;
    this.context = context;
  }

  @Override
  public void restrict(int column, KeyFilter keys) {
    if (Arrays.stream(columns).anyMatch(key -> key == column)) {
      input.restrict(column, keys);
    }
  }

  @Override
  public void open() {
    seen = new KeyTable(context.memory());
    input.open();
  }

  @Override
  public @Nullable Batch next(int wanted) {
    KeyTable known = seen;
    while (known != null) {
      context.evaluation().checkCancelled();
      Batch batch = reader == null ? input.next(wanted) : reader.next();
      if (batch == null) {
        known = nextPartition(known);
      } else {
        Batch fresh = fresh(batch, known);
        if (fresh != null) {
          return fresh;
        }
      }
    }
    return null;
  }

  private @Nullable Batch fresh(Batch batch, KeyTable known) {
    int[] selection = new int[batch.size()];
    int count = 0;
    Vector[] keys = new Vector[columns.length];
    for (int i = 0; i < keys.length; i++) {
      keys[i] = batch.column(columns[i]);
    }
    SpillPartitions files = overflow;
    if (files == null && known.heldBytes() > context.memory().operatorBytes()) {
      files = overflow(known);
    }
    for (int i = 0; i < batch.size(); i++) {
      int row = batch.row(i);
      key.addRow(keys, row);
      if (files == null) {
        int before = known.size();
        if (known.add(key) == before) {
          selection[count++] = row;
        }
      } else if (known.find(key) == KeyTable.ABSENT) {
        files.append(KeyTable.hash(key), batch.columns(), row);
      }
    }
    return count == 0 ? null : batch.select(selection, count);
  }

  /// Returns null if the hash has no bits left to partition by; the keys must then fit in memory.
  private @Nullable SpillPartitions overflow(KeyTable known) {
    int level = current == null ? 0 : current.level() + 1;
    if (level > SpillPartitions.LEVELS_MAX || known.size() == 0) {
      return null;
    }
    SpillPartitions files = new SpillPartitions(context.spill(), types, level);
    overflow = files;
    return files;
  }

  /// Drops the keys seen so far and starts the next spilled partition. Returns null if there is
  /// none.
  private @Nullable KeyTable nextPartition(KeyTable known) {
    SpillPartitions files = overflow;
    if (files != null) {
      int level = current == null ? 0 : current.level() + 1;
      for (SpillFile file : files.finish()) {
        if (file != null) {
          waiting.addLast(new Waiting(file, level));
          context.noteSpill(plan, file.bytes());
        }
      }
      overflow = null;
    }
    known.close();
    if (current != null) {
      current.file().close();
    }
    current = waiting.pollFirst();
    reader = current == null ? null : current.file().reader();
    seen = current == null ? null : new KeyTable(context.memory());
    return seen;
  }

  @Override
  public void close() {
    input.close();
    if (seen != null) {
      seen.close();
      seen = null;
    }
    if (overflow != null) {
      overflow.close();
      overflow = null;
    }
    reader = null;
    if (current != null) {
      current.file().close();
      current = null;
    }
    waiting.forEach(partition -> partition.file().close());
    waiting.clear();
  }
}
