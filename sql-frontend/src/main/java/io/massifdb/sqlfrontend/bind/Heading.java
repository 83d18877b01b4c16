package io.massifdb.sqlfrontend.bind;

import io.massifdb.expression.type.SqlType;
import org.jspecify.annotations.Nullable;

/// A column of a result.
///
/// @param origin null for what is computed
public record Heading(String name, SqlType type, @Nullable Origin origin) {
  public Heading {
    type = type.equals(SqlType.UNKNOWN) ? SqlType.TEXT : type;
  }

  /// A column of a table or of a view.
  public record Origin(long tableId, int columnId) {}
}
