package io.massifdb.shell.script;

import io.massifdb.shell.output.Settings;
import org.jspecify.annotations.Nullable;

/// The destination of a query's result.
sealed interface Delivery {
  /// It is printed.
  ///
  /// @param target a file or `|program` instead of the usual output
  /// @param form instead of the usual settings
  record Print(@Nullable String target, @Nullable Settings form) implements Delivery {}

  /// Its one row becomes variables named `prefix` + column.
  record IntoVariables(String prefix) implements Delivery {}

  /// Each of its values is run as a statement.
  record Execute() implements Delivery {}

  Delivery PRINT = new Print(null, null);
}
