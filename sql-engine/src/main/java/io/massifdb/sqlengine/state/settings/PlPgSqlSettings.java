package io.massifdb.sqlengine.state.settings;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// Checks the settings `plpgsql.…`. They have no [SettingDefinition], because a session has them
/// only once they are set.
final class PlPgSqlSettings {
  private static final String PREFIX = "plpgsql.";
  private static final Set<String> CONFLICTS = Set.of("error", "use_variable", "use_column");
  private static final Set<String> CHECKS =
      Set.of("shadowed_variables", "strict_multi_assignment", "too_many_rows");

  private PlPgSqlSettings() {}

  /// Returns the value as SHOW gives it. That of an application's own setting is not changed.
  static String normalise(String name, String value) {
    String key = name.toLowerCase(Locale.ROOT);
    if (!key.startsWith(PREFIX)) {
      return value;
    }
    return switch (key.substring(PREFIX.length())) {
      case "check_asserts", "check_statements", "print_strict_params" ->
          SettingDefinition.bool(key, value);
      case "variable_conflict" -> {
        String word = value.toLowerCase(Locale.ROOT);
        require(CONFLICTS.contains(word), key, value);
        yield word;
      }
      case "extra_errors", "extra_warnings" -> {
        List<String> words = SettingDefinition.words(value);
        require(value.matches("(?i)all|none") || CHECKS.containsAll(words), key, value);
        yield value;
      }
      default ->
          throw new SqlException(
                  SqlState.INVALID_NAME, "invalid configuration parameter name \"" + name + "\"")
              .withDetail("\"plpgsql\" is a reserved prefix.");
    };
  }

  private static void require(boolean valid, String name, String value) {
    if (!valid) {
      throw SqlException.invalidParameter(
          "invalid value for parameter \"" + name + "\": \"" + value + "\"");
    }
  }
}
