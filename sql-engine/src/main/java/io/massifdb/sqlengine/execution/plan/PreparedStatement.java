package io.massifdb.sqlengine.execution.plan;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A named or unnamed prepared statement.
///
/// @param parsed null for an empty query
/// @param given the types that the client stated, null where it left them to be inferred
/// @param parameterTypes all types, as reported to the client
/// @param columns the result columns, which the client may know; null if the statement runs at once
/// @param message the text of the Parse message, with the comments around the statement
public record PreparedStatement(
    String sql,
    @Nullable ParsedStatement parsed,
    List<@Nullable SqlType> given,
    List<SqlType> parameterTypes,
    @Nullable List<Column> columns,
    String message) {

  public PreparedStatement(
      String sql,
      @Nullable ParsedStatement parsed,
      List<@Nullable SqlType> given,
      List<SqlType> parameterTypes,
      @Nullable List<Column> columns) {
    this(sql, parsed, given, parameterTypes, columns, sql);
  }

  /// A statement that runs at once, or gives no rows.
  public PreparedStatement(
      String sql,
      @Nullable ParsedStatement parsed,
      List<@Nullable SqlType> given,
      List<SqlType> parameterTypes) {
    this(sql, parsed, given, parameterTypes, null);
  }

  /// Refreshes the parameter types, so that values are decoded with the current enum labels and
  /// fields.
  public PreparedStatement withCurrentTypes(SessionPlans plans) {
    for (int i = 0; i < parameterTypes.size(); i++) {
      if (!plans.current(parameterTypes.get(i)).equals(parameterTypes.get(i))) {
        List<@Nullable SqlType> stated = new ArrayList<>();
        given.forEach(it -> stated.add(it == null ? null : plans.current(it)));
        return new PreparedStatement(
            sql, parsed, stated, Each.map(parameterTypes, plans::current), columns, message);
      }
    }
    return this;
  }

  public PreparedStatement parsedFrom(String text) {
    return new PreparedStatement(sql, parsed, given, parameterTypes, columns, text);
  }

  /// Throws 0A000 if the result columns now differ from those that the client knows, as for `SELECT
  /// *` after ADD COLUMN. Drivers then prepare the statement again.
  public void requireSameResult(List<Column> now) {
    if (columns != null && !columns.equals(now) && !shapes(columns).equals(shapes(now))) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED, "cached plan must not change result type")
          .withRoutine("RevalidateCachedQuery");
    }
  }

  private record Shape(String name, int type, int modifier) {}

  private static List<Shape> shapes(List<Column> columns) {
    return columns.stream()
        .map(column -> new Shape(column.name(), column.type().oid(), column.type().typmod()))
        .toList();
  }
}
