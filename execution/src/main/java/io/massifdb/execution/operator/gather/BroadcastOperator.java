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

/// The right side of a join in flows. Its rows are collected for them; when they turn out too many,
/// the join runs at the gateway and gets those that were collected, then the rest.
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

  /// False when they are too large together.
  static boolean collectAll(List<BroadcastOperator> broadcasts) {
    long left = BYTES_MAX;
    for (int i = 0; i < broadcasts.size() && left >= 0; i++) {
      left = broadcasts.get(i).collect(left);
    }
    return left >= 0;
  }

  /// @return what is left of the bytes; negative when they did not suffice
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
