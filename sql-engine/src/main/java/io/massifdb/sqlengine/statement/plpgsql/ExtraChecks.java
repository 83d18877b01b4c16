package io.massifdb.sqlengine.statement.plpgsql;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Implements the checks that `plpgsql.extra_errors` and `plpgsql.extra_warnings` enable.
record ExtraChecks(PlEnvironment runtime) {
  void shadowed(String variable) {
    report(
        "shadowed_variables",
        _ ->
            new SqlException(
                SqlState.DUPLICATE_ALIAS,
                "variable \"" + variable + "\" shadows a previously defined variable"));
  }

  boolean countsRows() {
    return setting("too_many_rows") != null;
  }

  void tooManyRows(SqlException problem) {
    report("too_many_rows", _ -> problem);
  }

  void unequalWidths() {
    report(
        "strict_multi_assignment",
        setting ->
            new SqlException(
                SqlState.DATATYPE_MISMATCH,
                "number of source and target fields in assignment does not match",
                "strict_multi_assignment check of " + setting + " is active.",
                "Make sure the query returns the exact list of columns."));
  }

  private void report(String check, java.util.function.Function<String, SqlException> problem) {
    String setting = setting(check);
    if (setting == null) {
      return;
    }
    if (setting.equals("extra_errors")) {
      throw problem.apply(setting);
    }
    runtime.results().notice("WARNING", problem.apply(setting));
  }

  /// Returns the setting that enables the check, or null if neither does.
  private @Nullable String setting(String check) {
    for (String name : List.of("extra_errors", "extra_warnings")) {
      String checks = runtime.setting(name, "none");
      if (checks.equals("all") || checks.contains(check)) {
        return name;
      }
    }
    return null;
  }
}
