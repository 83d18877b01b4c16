package io.massifdb.sqlfrontend.algebra;

import io.massifdb.expression.type.SqlType;
import java.util.List;

/// Rows that one part of a statement left for another : a table of a schema that no user can name.
///
/// @param name unique within the statement
public record StoredRows(String name, List<String> columns, List<SqlType> types) {
  public static final String SCHEMA = "?stored?";

  public StoredRows {
    columns = List.copyOf(columns);
    types = List.copyOf(types);
  }
}
