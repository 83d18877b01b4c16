package io.massifdb.changefeed.subscription.source;

import io.massifdb.sqlengine.session.StartupOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Finds the time zone that the publisher gives a session which asks for none. It decides what a
/// `timestamptz` becomes in a local column of another type.
///
/// PgJDBC always asks for the zone of its JVM, which hides the publisher's own from SHOW and RESET.
final class PublisherTimeZone {
  private static final String OF_ROLE_OR_DATABASE =
      """
      SELECT substr(setting, 10) FROM pg_db_role_setting, unnest(setconfig) AS setting
      WHERE lower(setting) LIKE 'timezone=%'
        AND setdatabase IN (0, (SELECT oid FROM pg_database WHERE datname = current_database()))
        AND setrole IN (0, (SELECT oid FROM pg_roles WHERE rolname = session_user))
      ORDER BY setrole DESC, setdatabase DESC\
      """;

  private static final String SEES_FILES =
      "SELECT 1 WHERE current_setting('is_superuser') = 'on'"
          + " AND to_regclass('pg_catalog.pg_file_settings') IS NOT NULL";

  private static final String OF_FILES =
      "SELECT setting FROM pg_file_settings WHERE applied AND lower(name) = 'timezone'";

  /// `initdb` gives both settings the same value, and everybody may read this one.
  private static final String OF_LOG = "SELECT current_setting('log_timezone', true)";

  private PublisherTimeZone() {}

  static String of(ConnectionInfo info, Publishers.Connection connection) {
    return StartupOptions.parse(info.value("options", "")).entrySet().stream()
        .filter(it -> it.getKey().equalsIgnoreCase("timezone"))
        .map(Map.Entry::getValue)
        .findFirst()
        .or(() -> first(connection, OF_ROLE_OR_DATABASE))
        .or(() -> first(connection, SEES_FILES).flatMap(_ -> first(connection, OF_FILES)))
        .or(() -> first(connection, OF_LOG))
        .orElse("UTC");
  }

  private static Optional<String> first(Publishers.Connection connection, String sql) {
    List<List<@Nullable String>> rows = connection.query(sql);
    return rows.isEmpty() ? Optional.empty() : Optional.ofNullable(rows.getFirst().getFirst());
  }
}
