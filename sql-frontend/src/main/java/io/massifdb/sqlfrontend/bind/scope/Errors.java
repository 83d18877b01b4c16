package io.massifdb.sqlfrontend.bind.scope;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.function.Supplier;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Creates errors that carry a position in the statement's text.
public final class Errors {
  public static final SqlState WINDOWING_ERROR = new SqlState("42P20");
  public static final SqlState INVALID_RECURSION = new SqlState("42P19");

  private Errors() {}

  public static SqlException at(int position, SqlState state, String message) {
    return at(position, new SqlException(state, message));
  }

  /// Adds the position, unless the error has one.
  public static SqlException at(int position, SqlException error) {
    return error.position() > 0 || position <= 0 ? error : error.withPosition(position);
  }

  public static SqlException at(SqlIdentifier name, SqlState state, String message) {
    return at(position(name), state, message);
  }

  public static int position(SqlIdentifier name) {
    return name.getParserPosition().getColumnNum();
  }

  /// Runs the work and adds the position to an error that has none.
  public static <T extends @Nullable Object> T withPosition(int position, Supplier<T> work) {
    try {
      return work.get();
    } catch (SqlException e) {
      throw at(position, e);
    }
  }
}
