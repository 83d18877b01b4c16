package io.massifdb.sqlengine.execution.nested;

import io.massifdb.pgwire.ResultSink.Column;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Takes the rows of a nested statement. */
@FunctionalInterface
public interface RowSink {
  RowSink NONE = (_, _) -> true;

  /** What may happen between two rows. */
  enum Pause {
    NOTHING,
    STATEMENTS,
    COMMITS
  }

  /** False when it has enough. A statement that writes does all its work even so. */
  boolean row(List<Column> columns, @Nullable Object[] row);

  /** It takes no more rows than these. */
  default long wanted() {
    return Long.MAX_VALUE;
  }

  default Pause pause() {
    return Pause.NOTHING;
  }
}
