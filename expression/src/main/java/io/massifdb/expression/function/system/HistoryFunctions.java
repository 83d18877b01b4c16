package io.massifdb.expression.function.system;

import io.massifdb.expression.call.Function;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.function.FunctionRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The functions that list what became of a table or a row within the history that is kept.
public final class HistoryFunctions {
  private HistoryFunctions() {}

  public static void register(FunctionRegistry registry) {
    registry
        .rows(
            "massif_row_versions(regclass,variadic any) record",
            (a, site) ->
                site.context().history().rowVersions(Arguments.integer(a, 0), key(a, site)))
        .with(Function.Flag.VOLATILE, Function.Flag.GATEWAY_ONLY)
        .added();
    registry
        .rows(
            "massif_table_changes(regclass) record",
            (a, site) -> site.context().history().tableChanges(Arguments.integer(a, 0)))
        .with(Function.Flag.VOLATILE, Function.Flag.GATEWAY_ONLY)
        .added();
  }

  /// The key's columns may have had other types, so each version reads the values from their text.
  private static List<String> key(@Nullable Object[] arguments, Function.CallSite site) {
    List<String> key = new ArrayList<>();
    for (int i = 1; i < arguments.length; i++) {
      key.add(
          TextFormat.format(
              Objects.requireNonNull(arguments[i]), site.arguments().get(i), site.context()));
    }
    return key;
  }
}
