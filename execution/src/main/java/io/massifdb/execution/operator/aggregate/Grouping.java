package io.massifdb.execution.operator.aggregate;

import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.memory.RowStore;
import io.massifdb.execution.spill.SpillFile;
import io.massifdb.execution.spill.SpillPartitions;
import io.massifdb.expression.hashtable.KeyBytes;
import io.massifdb.expression.hashtable.KeyTable;
import io.massifdb.expression.hashtable.RowKeys;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.planner.plan.AggregateCall;
import io.massifdb.planner.plan.GroupingMark;
import io.massifdb.planner.plan.PhysicalPlan.Aggregate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The groups of one grouping set. Up to a limit of memory every new key makes a group; beyond it
/// the rows of known groups are still aggregated, and those of new ones go to partitions on disk,
/// to be grouped later by a grouping of the next level.
final class Grouping implements AutoCloseable {
  /// The group number of a row whose group is not in memory.
  private static final int ELSEWHERE = -1;

  private final Aggregate plan;
  private final List<Integer> set;
  private final int level;
  private final long limitBytes;
  private final ExecutionContext context;
  private final List<Integer> setColumns;
  private final int[] columns;
  private final KeyBytes key = new KeyBytes();
  private final RowKeys keys;
  private final RowStore groups;
  private final List<GroupedCall> calls = new ArrayList<>();
  private @Nullable SpillPartitions overflow;

  /// @param set indexes into the plan's groups
  /// @param level how many times the rows have been partitioned already
  /// @param limitBytes new groups spill above this size
  Grouping(
      Aggregate plan, List<Integer> set, int level, long limitBytes, ExecutionContext context) {
    this.plan = plan;
    this.set = set;
    this.level = level;
    this.limitBytes = limitBytes;
    this.context = context;
    this.setColumns = set.stream().map(place -> plan.groups().get(place)).toList();
    this.columns = setColumns.stream().mapToInt(column -> column).toArray();
    List<SqlType> inputTypes = plan.input().types();
    List<SqlType> types = new ArrayList<>();
    for (int column : columns) {
      types.add(inputTypes.get(column));
    }
    this.keys = RowKeys.of(types, context.memory());
    this.groups = new RowStore(types, context.memory());
    for (AggregateCall call : plan.calls()) {
      calls.add(GroupedCall.create(call, inputTypes, context));
    }
    if (columns.length == 0) {
      addGroup(new Vector[0], 0);
    }
  }

  List<Integer> set() {
    return set;
  }

  int level() {
    return level;
  }

  private int addGroup(Vector[] vectors, int row) {
    int known = keys.size();
    int group = keys.add(vectors, row);
    if (group == known) {
      groups.append(vectors, row);
    }
    return group;
  }

  void add(Batch batch) {
    Vector[] vectors = new Vector[columns.length];
    for (int i = 0; i < vectors.length; i++) {
      vectors[i] = batch.column(columns[i]);
    }
    SpillPartitions files = overflow();
    int[] numbers = new int[batch.size()];
    if (files != null) {
      addKnown(batch, vectors, numbers, files);
      return;
    }
    if (columns.length > 0) {
      for (int i = 0; i < numbers.length; i++) {
        numbers[i] = addGroup(vectors, batch.row(i));
      }
    }
    accumulate(batch, numbers);
  }

  private void addKnown(Batch batch, Vector[] vectors, int[] numbers, SpillPartitions files) {
    int[] selection = new int[batch.size()];
    int count = 0;
    for (int i = 0; i < batch.size(); i++) {
      int row = batch.row(i);
      int number = keys.find(vectors, row);
      if (number == ELSEWHERE) {
        key.addRow(vectors, row);
        files.append(KeyTable.hash(key), batch.columns(), row);
      } else {
        numbers[count] = number;
        selection[count++] = row;
      }
    }
    if (count > 0) {
      accumulate(batch.select(selection, count), numbers);
    }
  }

  private void accumulate(Batch batch, int[] numbers) {
    for (GroupedCall call : calls) {
      call.add(batch, numbers, keys.size());
    }
  }

  /// Returns the partitions for rows of new groups. Null while groups still fit, or if the hash has
  /// no bits left to partition by.
  private @Nullable SpillPartitions overflow() {
    if (overflow == null
        && columns.length > 0
        && keys.size() > 0
        && level <= SpillPartitions.LEVELS_MAX
        && heldBytes() > limitBytes) {
      overflow = new SpillPartitions(context.spill(), plan.input().types(), level);
    }
    return overflow;
  }

  private long heldBytes() {
    long held = keys.heldBytes() + groups.heldBytes();
    for (GroupedCall call : calls) {
      held += call.heldBytes();
    }
    return held;
  }

  /// Called after the last row.
  void finish() {
    calls.forEach(call -> call.finish(keys.size()));
  }

  /// Returns the spilled partitions. The caller must close them.
  List<SpillFile> takeSpilled() {
    SpillPartitions files = overflow;
    if (files == null) {
      return List.of();
    }
    List<SpillFile> taken = new ArrayList<>();
    for (SpillFile file : files.finish()) {
      if (file != null) {
        taken.add(file);
      }
    }
    return Collections.unmodifiableList(taken);
  }

  int size() {
    return keys.size();
  }

  void appendResults(int from, int to, Vector[] results) {
    int keyCount = plan.groups().size();
    for (int place = 0; place < keyCount; place++) {
      int column = set.indexOf(place);
      if (column >= 0) {
        results[place].appendFrom(groups.columns()[column], null, from, to);
      } else {
        for (int group = from; group < to; group++) {
          results[place].appendNull();
        }
      }
    }
    for (int group = from; group < to; group++) {
      for (int i = 0; i < calls.size(); i++) {
        AggregateCall call = plan.calls().get(i);
        results[keyCount + i].append(
            GroupingMark.isOne(call)
                ? GroupingMark.of(call, setColumns)
                : calls.get(i).result(group));
      }
    }
  }

  @Override
  public void close() {
    keys.close();
    groups.close();
    calls.forEach(GroupedCall::close);
    if (overflow != null) {
      overflow.close();
    }
  }
}
