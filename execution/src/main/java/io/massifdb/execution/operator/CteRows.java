package io.massifdb.execution.operator;

import io.massifdb.execution.ExecutionContext;
import io.massifdb.execution.memory.RowStore;
import io.massifdb.execution.spill.SpillFile;
import io.massifdb.execution.spill.SpillReader;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The rows of a materialized CTE. They are computed as far as a reader asks, so that a LIMIT ends
/// an endless recursion; once they outgrow an operator's memory, the rest goes to disk.
public final class CteRows implements AutoCloseable {
  private final Operator source;
  private final ExecutionContext context;
  private final RowStore first;
  private @Nullable SpillFile rest;
  private boolean opened;
  private boolean ended;

  public CteRows(Operator source, List<SqlType> types, ExecutionContext context) {
    this.source = source;
    this.context = context;
    this.first = new RowStore(types, context.memory());
  }

  /// One more scan over all rows.
  public Operator reader() {
    return reader(() -> {});
  }

  /// @param beforeComputing runs before rows are computed for this reader, and may throw
  public Operator reader(Runnable beforeComputing) {
    return new Operator() {
      private int next;
      private @Nullable SpillReader spilled;

      @Override
      public void open() {
        next = 0;
        spilled = null;
      }

      @Override
      public @Nullable Batch next() {
        while (next == first.size() && !ended) {
          beforeComputing.run();
          fetch();
        }
        if (next < first.size()) {
          Batch batch = first.slice(null, next, first.size());
          next += batch.size();
          return batch;
        }
        if (spilled == null && rest != null) {
          spilled = rest.reader();
        }
        return spilled == null ? null : spilled.next();
      }

      @Override
      public void close() {
        spilled = null;
      }
    };
  }

  private void fetch() {
    if (!opened) {
      opened = true;
      source.open();
    }
    Batch batch = pull();
    if (batch != null && first.heldBytes() < context.memory().operatorBytes()) {
      first.append(batch);
      return;
    }
    if (batch != null) {
      SpillFile file = context.spill().create(first.types());
      rest = file;
      for (; batch != null; batch = pull()) {
        file.append(batch);
      }
      file.finish();
    }
    ended = true;
    opened = false;
    source.close();
  }

  private @Nullable Batch pull() {
    context.evaluation().checkCancelled();
    return source.next();
  }

  /// Forgets the rows; a later reader computes them again.
  @Override
  public void close() {
    SpillFile file = rest;
    rest = null;
    ended = false;
    first.discard();
    try (file) {
      if (opened) {
        opened = false;
        source.close();
      }
    }
  }
}
