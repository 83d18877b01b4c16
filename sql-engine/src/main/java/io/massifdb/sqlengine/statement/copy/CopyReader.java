package io.massifdb.sqlengine.statement.copy;

import io.massifdb.expression.SqlException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes rows of the bytes of COPY FROM STDIN, in one of its formats. */
public sealed interface CopyReader permits CopyRecords, BinaryCopy {
  /** Takes what a reader finds. */
  interface Sink {
    /**
     * @param line the number of the line on which the row ends, or of the row in binary format
     * @param text the row as it was sent; null in binary format
     */
    void row(List<@Nullable Object> values, long line, @Nullable String text);

    /** The reader skipped a part of the input. */
    void warn(String message);
  }

  /** The next bytes, which may end anywhere. */
  void feed(byte[] bytes);

  /** No more will come; 22P04 when that is too early. */
  void finish();

  /**
   * Adds the place of a row that the sink got earlier to an error.
   *
   * @param column the index of the column at fault, or -1 for the whole row
   */
  SqlException locate(SqlException error, long line, @Nullable String text, int column);
}
