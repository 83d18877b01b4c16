package io.massifdb.expression.program;

import io.massifdb.expression.hashtable.RowKeys;
import io.massifdb.expression.memory.MemoryAccount;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Accumulator;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.LongVector;
import io.massifdb.expression.vector.Vector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The groups that one part of a scan has met so far, in the order in which it met them.
public final class PartialGroups {
  /// About how many bytes of memory a state has for each byte of its encoded form.
  private static final int HELD_PER_SENT = 4;

  /// One aggregate over all groups.
  private record Call(ScanAggregation.Call plan, Accumulator states) {
    void add(Batch batch, int[] groups, int groupCount) {
      Vector[] arguments = new Vector[plan.arguments().size()];
      for (int i = 0; i < arguments.length; i++) {
        arguments[i] = batch.column(plan.arguments().get(i));
      }
      states.ensureGroups(groupCount);
      if (plan.filterColumn() < 0) {
        states.add(batch, arguments, groups);
        return;
      }
      LongVector truth = (LongVector) batch.column(plan.filterColumn());
      int[] rows = new int[batch.size()];
      int[] numbers = new int[batch.size()];
      int count = 0;
      for (int i = 0; i < batch.size(); i++) {
        int row = batch.row(i);
        if (!truth.isNull(row) && truth.getBoolean(row)) {
          rows[count] = row;
          numbers[count++] = groups[i];
        }
      }
      states.add(batch.select(rows, count), arguments, numbers);
    }
  }

  private final int[] columns;
  private final Vector[] values;
  private final List<Call> calls = new ArrayList<>();
  private final RowKeys keys;
  private int size;
  private long bytes;

  public PartialGroups(ScanAggregation plan, List<SqlType> rowTypes) {
    this.columns = plan.groups().stream().mapToInt(column -> column).toArray();
    List<SqlType> types = plan.groups().stream().map(rowTypes::get).toList();
    this.values = Batch.vectors(types, 16);
    this.keys = RowKeys.of(types, MemoryAccount.UNBOUNDED);
    for (ScanAggregation.Call call : plan.calls()) {
      calls.add(new Call(call, call.accumulator(rowTypes)));
    }
  }

  public void add(Batch batch) {
    int[] groups = new int[batch.size()];
    if (columns.length == 0) {
      size = 1;
    } else {
      Vector[] vectors = new Vector[columns.length];
      for (int i = 0; i < vectors.length; i++) {
        vectors[i] = batch.column(columns[i]);
      }
      for (int i = 0; i < groups.length; i++) {
        groups[i] = group(vectors, batch.row(i));
      }
    }
    long held = 0;
    for (Call call : calls) {
      call.add(batch, groups, size);
      held += call.states().memoryBytes();
    }
    bytes = keys.keyBytes() + held / HELD_PER_SENT;
  }

  private int group(Vector[] vectors, int row) {
    int group = keys.add(vectors, row);
    if (group == size) {
      size++;
      for (int i = 0; i < values.length; i++) {
        values[i].appendFrom(vectors[i], row);
      }
    }
    return group;
  }

  /// About how many bytes the groups take when they are sent.
  public long bytes() {
    return bytes;
  }

  /// All groups, in the form of [ScanAggregation#outputTypes].
  public List<Batch> batches() {
    Vector[] output = Arrays.copyOf(values, values.length + calls.size());
    for (int i = 0; i < calls.size(); i++) {
      Accumulator states = calls.get(i).states();
      Vector column = Vector.create(states.stateType(), size);
      for (int group = 0; group < size; group++) {
        column.append(states.state(group));
      }
      output[values.length + i] = column;
    }
    List<Batch> batches = new ArrayList<>();
    for (int from = 0; from < size; from += Batch.CAPACITY) {
      int[] rows = new int[Math.min(Batch.CAPACITY, size - from)];
      for (int i = 0; i < rows.length; i++) {
        rows[i] = from + i;
      }
      batches.add(new Batch(size, output, rows, rows.length));
    }
    return batches;
  }
}
