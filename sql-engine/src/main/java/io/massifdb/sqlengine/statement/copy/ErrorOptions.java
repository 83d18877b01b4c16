package io.massifdb.sqlengine.statement.copy;

import static io.massifdb.expression.SqlException.invalidParameter;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.type.SqlType;
import java.util.Map;

/// Says what COPY FROM does with a value that is not valid for its column's type.
///
/// @param skips whether it leaves the row out instead of failing
/// @param limit how many rows it may leave out
public record ErrorOptions(boolean skips, long limit, Verbosity verbosity) {
  /// The client hears of nothing, of the number of skipped rows, or also of each of them.
  public enum Verbosity {
    SILENT,
    DEFAULT,
    VERBOSE
  }

  /// Reads ON_ERROR, REJECT_LIMIT and LOG_VERBOSITY.
  static ErrorOptions of(Map<String, String> given, boolean binary) {
    String action = given.getOrDefault("on_error", "stop");
    boolean skips = action.equalsIgnoreCase("ignore");
    if (!skips && !action.equalsIgnoreCase("stop")) {
      throw unrecognized("ON_ERROR", action);
    }
    Verbosity verbosity = verbosity(given.getOrDefault("log_verbosity", "default"));
    String text = given.get("reject_limit");
    long limit = text == null ? Long.MAX_VALUE : limit(text);
    if (skips && binary) {
      throw new SqlException(SqlState.SYNTAX_ERROR, "only ON_ERROR STOP is allowed in BINARY mode");
    }
    if (text != null && !skips) {
      throw invalidParameter("COPY REJECT_LIMIT requires ON_ERROR to be set to IGNORE");
    }
    return new ErrorOptions(skips, limit, verbosity);
  }

  private static long limit(String text) {
    long limit = (Long) TextParser.parse(text, SqlType.INT8, EvaluationContext.NONE);
    if (limit <= 0) {
      throw invalidParameter("REJECT_LIMIT (" + limit + ") must be greater than zero");
    }
    return limit;
  }

  private static Verbosity verbosity(String text) {
    for (Verbosity each : Verbosity.values()) {
      if (each.name().equalsIgnoreCase(text)) {
        return each;
      }
    }
    throw unrecognized("LOG_VERBOSITY", text);
  }

  private static SqlException unrecognized(String option, String value) {
    return invalidParameter("COPY " + option + " \"" + value + "\" not recognized");
  }
}
