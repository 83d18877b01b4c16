package io.massifdb.sqlfrontend.bind.result;

import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.type.SqlType;
import org.jspecify.annotations.Nullable;

/// A column of a result.
///
/// @param origin null for what is computed
/// @param codePointCollation "C" or its like if the column has such a collation, else empty
public record Heading(
    String name, SqlType type, @Nullable Origin origin, String codePointCollation) {
  public Heading(String name, SqlType type, @Nullable Origin origin) {
    this(name, type, origin, "");
  }

  /// The type to declare for a table column that stores this result.
  public SqlType declaredType() {
    return codePointCollation.isEmpty()
        ? type
        : type.withCollation(Collation.named(codePointCollation));
  }

  public Heading {
    type = type.equals(SqlType.UNKNOWN) ? SqlType.TEXT : type;
  }

  /// A column of a table or of a view.
  public record Origin(long tableId, int columnId) {}
}
