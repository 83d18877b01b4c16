package io.massifdb.sqlengine.statement.copy;

import io.massifdb.expression.SqlException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Parses the bytes of COPY FROM STDIN into rows, in one of its formats.
public sealed interface CopyReader permits CopyRecords, BinaryCopy {
  interface Sink {
    /// @param line the number of the line on which the row ends, or of the row in binary format
    /// @param text the row as it was sent; null in binary format
    void row(List<@Nullable Object> values, long line, @Nullable String text);

    /// Reports that the reader skipped part of the input.
    void warn(String message);
  }

  /// Consumes the next bytes, which may end in the middle of a row.
  void feed(byte[] bytes);

  /// Ends the input. Throws 22P04 if the data is incomplete.
  void finish();

  /// Adds to an error the input position of a row that the sink received earlier.
  ///
  /// @param column the index of the column at fault, or -1 for the whole row
  SqlException locate(SqlException error, long line, @Nullable String text, int column);
}
