package io.massifdb.sqlengine.statement.copy;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The table and columns that a COPY fills. Writes the CONTEXT of errors as PostgreSQL does.
public record CopyTarget(String table, List<String> columns, List<SqlType> types) {
  private static final int SHOWN_CHARACTERS_MAX = 100;

  static CopyTarget of(String table, List<ColumnDescriptor> columns) {
    return new CopyTarget(
        table,
        Each.map(columns, ColumnDescriptor::name),
        Each.map(columns, ColumnDescriptor::type));
  }

  SqlException atLine(SqlException error, long line, @Nullable String text) {
    String place = "COPY " + table + ", line " + line + shown(text);
    String inner = error.context();
    return error.withContext(inner == null ? place : inner + "\n" + place);
  }

  SqlException atColumn(SqlException error, long line, int column, @Nullable String value) {
    return error.withContext(place(line, column) + shown(value));
  }

  SqlException atNull(SqlException error, long line, int column) {
    return error.withContext(place(line, column) + ": null input");
  }

  private String place(long line, int column) {
    return "COPY " + table + ", line " + line + ", column " + columns.get(column);
  }

  static String shown(@Nullable String text) {
    if (text == null) {
      return "";
    }
    return text.codePointCount(0, text.length()) <= SHOWN_CHARACTERS_MAX
        ? ": \"" + text + "\""
        : ": \"" + text.substring(0, text.offsetByCodePoints(0, SHOWN_CHARACTERS_MAX)) + "...\"";
  }
}
