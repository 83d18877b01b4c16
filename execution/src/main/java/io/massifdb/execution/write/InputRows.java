package io.massifdb.execution.write;

import io.massifdb.execution.access.DataWrites;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The input of a writing operator. A small one is read to its end before the first write. A large
/// one is *streamed* if its plan allows that: the rest is read while the rows are written.
/// Otherwise it is spooled.
public final class InputRows implements AutoCloseable {
  /// Far fewer than the row locks that a transaction replaces by intents, which the rows would then
  /// have to replace in turn.
  private static final int SMALL_ROWS_MAX = 8 * Batch.CAPACITY;

  private final ExecutionContext context;
  private final RowSpool spool;
  private long rows;
  private boolean large;

  /// The open input, and the batch that it delivered last.
  private @Nullable Operator rest;

  private @Nullable Batch current;

  InputRows(List<SqlType> types, ExecutionContext context) {
    this.context = context;
    this.spool = new RowSpool(types, context.workspace());
  }

  /// Opens the input and reads it to its end, or until it turns out large and may be streamed.
  void read(Operator input, BooleanSupplier mayStream) {
    rest = input;
    input.open();
    for (Batch batch = input.next(); batch != null; batch = input.next()) {
      context.evaluation().checkCancelled();
      if (!large && outgrows(batch)) {
        large = true;
        if (mayStream.getAsBoolean()) {
          current = batch;
          return;
        }
      }
      spool.append(batch);
    }
    closeInput();
  }

  private boolean outgrows(Batch batch) {
    rows += batch.size();
    long bytes = spool.heldBytes() + batch.memoryBytes();
    // The spool's vectors grow by doubling, and it must stay in memory until then.
    long bytesMax = RowSpool.bytesMax(context.memory()) / 4;
    DataWrites.Buffer buffer = context.data().writes().buffer();
    return rows > 1
        && buffer != null
        && (rows > SMALL_ROWS_MAX || bytes > Math.min(bytesMax, buffer.bytesMax()));
  }

  void add(Batch row) {
    spool.append(row);
  }

  public List<SqlType> types() {
    return spool.types();
  }

  /// Whether the writes are likely to be flushed before the commit.
  boolean isLarge() {
    return large;
  }

  /// A streamed input can be read once. That of an UPDATE or DELETE names each row once.
  public boolean isStreamed() {
    return current != null;
  }

  /// Whether [#forEach] delivers exactly one batch, which may be empty or larger than usual.
  public boolean isOneBatch() {
    return !isStreamed() && !spool.isOnDisk();
  }

  /// All rows of an input that is not streamed.
  RowSpool spooled() {
    return spool;
  }

  /// No batch has a selection.
  public void forEach(Consumer<Batch> action) {
    if (!isStreamed()) {
      spool.forEach(action);
      return;
    }
    Operator input = rest;
    if (input == null) {
      throw new AssertionError("a streamed input is read twice");
    }
    Supplier<@Nullable Batch> first = spool.reader();
    for (Batch batch = first.get(); batch != null; batch = first.get()) {
      action.accept(batch);
    }
    for (Batch batch = current; batch != null; batch = input.next()) {
      context.evaluation().checkCancelled();
      action.accept(batch.compact());
    }
    closeInput();
  }

  private void closeInput() {
    Operator input = rest;
    rest = null;
    if (input != null) {
      input.close();
    }
  }

  @Override
  public void close() {
    try (spool) {
      closeInput();
    }
  }
}
