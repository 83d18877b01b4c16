package io.massifdb.ddl.role;

import io.massifdb.catalog.descriptor.DatabaseLimits;
import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.type.SqlType;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/// Reads the options of roles and databases that restrict logins.
public final class LoginOptions {
  private LoginOptions() {}

  /// Applies the options of CREATE DATABASE or ALTER DATABASE to the limits.
  public static DatabaseLimits limits(Map<String, String> options, DatabaseLimits before) {
    String allow = options.get("allow_connections");
    String connections = options.get("connection");
    String template = options.get("is_template");
    return new DatabaseLimits(
        allow == null ? before.allowConnections() : flag("allow_connections", allow, true),
        connections == null ? before.connections() : connectionLimit(connections),
        template == null ? before.template() : flag("is_template", template, false));
  }

  private static boolean flag(String option, String text, boolean byDefault) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "default" -> byDefault;
      case "true", "on", "1" -> true;
      case "false", "off", "0" -> false;
      default ->
          throw new SqlException(SqlState.SYNTAX_ERROR, option + " requires a Boolean value");
    };
  }

  private static int connectionLimit(String text) {
    try {
      return text.equals("default") ? -1 : connectionLimit(Integer.parseInt(text));
    } catch (NumberFormatException _) {
      throw new SqlException(SqlState.SYNTAX_ERROR, "connection_limit requires an integer value");
    }
  }

  static int connectionLimit(int limit) {
    if (limit < -1) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "invalid connection limit: " + limit);
    }
    return limit;
  }

  /// Microseconds since 1970 of a timestamp, which is read in the session's time zone.
  static long validUntil(String text, DdlContext context) {
    String literal = "'" + text.replace("'", "''") + "'";
    String withZone = Objects.requireNonNull(context.values().text(literal, SqlType.TIMESTAMPTZ));
    return (Long) TextParser.parse(withZone, SqlType.TIMESTAMPTZ, EvaluationContext.NONE);
  }
}
