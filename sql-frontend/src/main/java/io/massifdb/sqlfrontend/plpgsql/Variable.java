package io.massifdb.sqlfrontend.plpgsql;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A variable, which has a slot of its own in each call.
///
/// @param cursor the query of a bound cursor
public record Variable(
    int slot,
    String name,
    Type type,
    boolean constant,
    boolean notNull,
    @Nullable Sql initial,
    @Nullable Cursor cursor,
    int line) {
  public void requireWritable() {
    if (constant) {
      throw new SqlException(
          new SqlState("22005"), "variable \"" + name + "\" is declared CONSTANT");
    }
  }

  /// How the variable's type is declared.
  public sealed interface Type {
    /// Whether it may differ from call to call.
    default boolean dependsOnCall() {
      return switch (this) {
        case Collated it -> it.type().dependsOnCall();
        case ArrayOf it -> it.element().dependsOnCall();
        case Given _, OfVariable _ -> true;
        case Named _, OfColumn _, OfRow _ -> false;
      };
    }

    /// The type comes from the caller or from the assigned value.
    record Given() implements Type {}

    /// A named type. A user-defined one is not resolved yet.
    record Named(SqlType type) implements Type {}

    /// `table.column%TYPE`.
    record OfColumn(List<String> table, String column) implements Type {}

    /// `table%ROWTYPE`.
    record OfRow(List<String> table) implements Type {}

    /// `%TYPE[]` or `%ROWTYPE[]`. An array type stays as it is.
    record ArrayOf(Type element) implements Type {}

    record Collated(Type type, List<String> collation) implements Type {}

    /// `variable%TYPE`.
    record OfVariable(Place place) implements Type {}
  }

  /// `CURSOR (parameters) FOR query`.
  public record Cursor(List<Variable> parameters, Sql query, boolean scrolls) {}
}
