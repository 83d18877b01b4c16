package io.massifdb.sqlengine.execution.nested;

import io.massifdb.execution.spill.RowSpool;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.bind.context.Variables;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The inputs of a nested statement.
///
/// @param types the types of `$1`, `$2` and so on
/// @param names the variable names by which the statement may also refer to them
/// @param rows the contents of the relations among those names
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
