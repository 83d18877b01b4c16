package io.massifdb.execution.flow.worker;

import io.massifdb.execution.spill.SpillFile;
import io.massifdb.execution.spill.SpillReader;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A queue of batches on disk: one file is read while the next is written.
final class Backlog implements AutoCloseable {
  private final SpillSpace space;
  private final List<SqlType> types;
  private @Nullable SpillFile writing;
  private @Nullable SpillFile reading;
  private @Nullable SpillReader reader;
  private long batches;
  private long spilledBytes;

  Backlog(SpillSpace space, List<SqlType> types) {
    this.space = space;
    this.types = types;
  }

  boolean isEmpty() {
    return batches == 0;
  }

  /// Returns the total of all bytes ever added.
  long spilledBytes() {
    return spilledBytes;
  }

  void add(Batch batch) {
    if (writing == null) {
      writing = space.create(types);
    }
    long before = writing.bytes();
    writing.append(batch);
    spilledBytes += writing.bytes() - before;
    batches++;
  }

  Batch remove() {
    Batch batch = reader == null ? null : reader.next();
    if (batch == null) {
      if (reading != null) {
        reading.close();
      }
      reading = Objects.requireNonNull(writing);
      writing = null;
      reading.finish();
      reader = reading.reader();
      batch = Objects.requireNonNull(reader.next());
    }
    batches--;
    return batch;
  }

  @Override
  public void close() {
    try {
      if (reading != null) {
        reading.close();
      }
    } finally {
      if (writing != null) {
        writing.close();
      }
    }
  }
}
