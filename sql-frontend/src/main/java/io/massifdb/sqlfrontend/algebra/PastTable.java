package io.massifdb.sqlfrontend.algebra;

import io.massifdb.expression.call.HistoryAccess;
import io.massifdb.expression.type.SqlType;
import java.time.Instant;
import java.util.List;

/// A table or view with AS OF SYSTEM TIME. A query of its own reads it under the catalog of that
/// time, so the statement's plan knows nothing of its indexes, partitions and policies.
///
/// @param source the table as that query names it in FROM
public record PastTable(HistoryAccess.Reader reader, String source, List<Field> fields) {
  /// A column.
  ///
  /// @param type as the statement of the present sees it
  public record Field(String name, SqlType type, boolean nullable, Conversion conversion) {}

  /// What became of a column's type since that time.
  public enum Conversion {
    NONE,
    /// Its definition has changed, but its values are stored as before.
    REDEFINED,
    /// No type of today holds its values, so they are read as text.
    TO_TEXT
  }

  /// The name in plans. Calcite takes two scans of one name for the same.
  public String name() {
    return source + " AS OF SYSTEM TIME '" + Instant.ofEpochMilli(reader.millis()) + "'";
  }
}
