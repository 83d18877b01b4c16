package io.massifdb.execution.operator.cte;

import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.memory.RowStore;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.spill.SpillFile;
import io.massifdb.execution.spill.SpillReader;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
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

  /// Returns a new, independent scan over all rows.
  public Operator reader() {
    return reader(() -> {});
  }

  /// @param beforeComputing runs before rows are computed for this reader, and may throw
  public Operator reader(Runnable beforeComputing) {
    return new Operator() {
      private int next;
      private @Nullable SpillReader spilled;
      private long spilledRead;

      @Override
      public void open() {
        next = 0;
        spilled = null;
        spilledRead = 0;
      }

      @Override
      public @Nullable Batch next() {
        if (next == first.size() && !ended && spilledRead == (rest == null ? 0 : rest.rows())) {
          beforeComputing.run();
          Batch batch = fetch();
          if (rest != null) {
            spilledRead = rest.rows();
            // Another reader may advance the source while these rows are in use.
            return batch == null
                ? null
                : batch
                    .select(
                        IntStream.range(0, batch.size()).map(batch::row).toArray(), batch.size())
                    .compact();
          }
        }
        if (next < first.size()) {
          Batch batch = first.slice(null, next, first.size());
          next += batch.size();
          return batch;
        }
        return rest == null || spilledRead == rest.rows() ? null : nextSpilled(rest);
      }

      // A reader that lags behind another needs the whole file.
      private Batch nextSpilled(SpillFile file) {
        if (spilled == null) {
          if (!ended) {
            beforeComputing.run();
            finish();
          }
          spilled = file.reader();
          long skipped = 0;
          while (skipped < spilledRead) {
            skipped += Objects.requireNonNull(spilled.next()).size();
          }
        }
        Batch batch = Objects.requireNonNull(spilled.next());
        spilledRead += batch.size();
        return batch;
      }

      @Override
      public void close() {
        spilled = null;
      }
    };
  }

  /// Computes the rows that no reader has asked for.
  public void finish() {
    while (!ended) {
      var _ = fetch();
    }
  }

  private @Nullable Batch fetch() {
    if (!opened) {
      opened = true;
      source.open();
    }
    Batch batch = pull();
    if (batch == null) {
      ended = true;
      opened = false;
      source.close();
      if (rest != null) {
        rest.finish();
      }
    } else if (rest == null && first.heldBytes() < context.memory().operatorBytes()) {
      first.append(batch);
    } else {
      if (rest == null) {
        rest = context.spill().create(first.types());
      }
      rest.append(batch);
    }
    return batch;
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
