package io.massifdb.execution.write.step;

import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.cte.CteRows;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.expression.vector.Batch;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The rows that a step of a statement leaves for the parts after it.
public final class StepRows {
  private @Nullable RowSpool rows;
  private @Nullable CteRows onDemand;

  public void set(RowSpool spool) {
    rows = spool;
  }

  /// Adds to the rows that were [#set].
  void append(Batch more) {
    Objects.requireNonNull(rows).append(more);
  }

  /// Makes the step run only as far as its readers ask.
  void computeOnDemand(CteRows source) {
    onDemand = source;
  }

  /// Runs an on-demand step to its end.
  void finish() {
    Objects.requireNonNull(onDemand).finish();
  }

  boolean isSet() {
    return rows != null;
  }

  /// Returns a new scan over all rows. The rows must be set before it opens.
  public Operator reader() {
    return new Operator() {
      private @Nullable Supplier<@Nullable Batch> unread;

      @Override
      public void open() {
        if (onDemand != null) {
          Operator reader = onDemand.reader();
          reader.open();
          unread = reader::next;
          return;
        }
        unread = Objects.requireNonNull(rows, "a step runs before its readers").reader();
      }

      @Override
      public @Nullable Batch next() {
        return unread == null ? null : unread.get();
      }

      @Override
      public void close() {
        unread = null;
      }
    };
  }

  void discard() {
    if (onDemand != null) {
      onDemand.close();
      onDemand = null;
    }
    RowSpool spool = rows;
    rows = null;
    if (spool != null) {
      spool.close();
    }
  }
}
