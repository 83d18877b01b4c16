package io.massifdb.execution.operator.gather;

import io.massifdb.execution.operator.Operator;
import io.massifdb.expression.codec.BatchCodec;
import io.massifdb.expression.hashtable.KeyFilter;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Collects the right side of a join so that it can be sent to every flow. If it turns out too
/// large, the join runs at the gateway and reads the collected rows first, then the rest.
public final class BroadcastOperator implements Operator {
  private static final long BYTES_MAX = 4 << 20;

  private final Operator input;
  private final List<SqlType> types;
  private final Deque<byte[]> collected = new ArrayDeque<>();
  private boolean open;
  private boolean exhausted;

  public BroadcastOperator(Operator input, List<SqlType> types) {
    this.input = input;
    this.types = types;
  }

  /// Returns false if the broadcasts together are too large.
  static boolean collectAll(List<BroadcastOperator> broadcasts) {
    long left = BYTES_MAX;
    for (int i = 0; i < broadcasts.size() && left >= 0; i++) {
      left = broadcasts.get(i).collect(left);
    }
    return left >= 0;
  }

  /// Returns the unused part of `bytesMax`, which is negative if the rows did not fit.
  private long collect(long bytesMax) {
    open();
    long left = bytesMax;
    while (left >= 0 && !exhausted) {
      Batch batch = input.next();
      if (batch == null) {
        exhausted = true;
        input.close();
      } else {
        collected.add(BatchCodec.encode(batch));
        left -= collected.getLast().length;
      }
    }
    return left;
  }

  List<byte[]> collected() {
    return List.copyOf(collected);
  }

  @Override
  public void restrict(int column, KeyFilter keys) {
    if (!open) {
      input.restrict(column, keys);
    }
  }

  @Override
  public void open() {
    if (!open) {
      open = true;
      exhausted = false;
      input.open();
    }
  }

  @Override
  public @Nullable Batch next() {
    if (!collected.isEmpty()) {
      return BatchCodec.decode(collected.removeFirst(), types);
    }
    return exhausted ? null : input.next();
  }

  @Override
  public void close() {
    open = false;
    collected.clear();
    input.close();
  }
}
