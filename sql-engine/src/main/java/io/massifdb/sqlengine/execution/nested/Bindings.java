package io.massifdb.sqlengine.execution.nested;

import io.massifdb.execution.spill.RowSpool;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.bind.context.Variables;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a nested statement is given.
 *
 * @param types of {@code $1}, {@code $2} and so on
 * @param names by which it may also call them
 * @param rows of the relations among the names
 */
public record Bindings(
    List<SqlType> types,
    List<@Nullable Object> values,
    Variables names,
    Map<String, RowSpool> rows) {
  public static Bindings of(List<SqlType> types, List<@Nullable Object> values) {
    return of(types, values, Variables.NONE);
  }

  public static Bindings of(List<SqlType> types, List<@Nullable Object> values, Variables names) {
    return new Bindings(types, values, names, Map.of());
  }
}
