package io.massifdb.catalog.routine;

import io.massifdb.expression.type.SqlType;
import org.jspecify.annotations.Nullable;

/// A parameter of a routine, or a column of RETURNS TABLE.
///
/// @param name empty if it has none
/// @param defaultSql in the stored form
public record RoutineParameter(String name, Mode mode, SqlType type, @Nullable String defaultSql) {
  public enum Mode {
    IN,
    OUT,
    INOUT,
    VARIADIC,
    TABLE;

    public boolean isInput() {
      return this == IN || this == INOUT || this == VARIADIC;
    }

    public boolean isOutput() {
      return this == OUT || this == INOUT || this == TABLE;
    }
  }

  public RoutineParameter withType(SqlType other) {
    return new RoutineParameter(name, mode, other, defaultSql);
  }

  public RoutineParameter withDefault(@Nullable String sql) {
    return new RoutineParameter(name, mode, type, sql);
  }
}
