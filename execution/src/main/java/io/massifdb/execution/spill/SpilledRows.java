package io.massifdb.execution.spill;

import io.massifdb.execution.operator.Operator;
import io.massifdb.expression.vector.Batch;
import org.jspecify.annotations.Nullable;

/// Delivers the rows of a file without taking ownership of it. A null file has no rows.
public final class SpilledRows implements Operator {
  private final @Nullable SpillFile file;
  private @Nullable SpillReader reader;

  public SpilledRows(@Nullable SpillFile file) {
    this.file = file;
  }

  @Override
  public void open() {
    reader = file == null ? null : file.reader();
  }

  @Override
  public @Nullable Batch next() {
    SpillReader open = reader;
    return open == null ? null : open.next();
  }

  @Override
  public void close() {
    reader = null;
  }
}
