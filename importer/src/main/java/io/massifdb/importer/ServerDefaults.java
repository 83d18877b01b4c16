package io.massifdb.importer;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/// The settings of the source's server that change what an application sees. The target's cluster
/// serves other databases too, so they become settings of the new database.
final class ServerDefaults {
  /// The two servers have different defaults of this one, so it is always set.
  private static final String ISOLATION = "default_transaction_isolation";

  private static final String NAMES =
      """
      ('default_transaction_isolation', 'timezone', 'datestyle', 'intervalstyle', 'search_path',
       'default_text_search_config', 'bytea_output', 'standard_conforming_strings', 'xmloption',
       'statement_timeout', 'lock_timeout', 'idle_in_transaction_session_timeout',
       'idle_session_timeout', 'transaction_timeout')\
      """;

  private static final Set<String> SERVER_LEVEL =
      Set.of("default", "configuration file", "command line", "environment variable", "override");

  private ServerDefaults() {}

  static Map<String, String> of(Server source, Consumer<String> warnings) throws ImportException {
    Map<String, String> defaults = new TreeMap<>();
    boolean seesFiles = source.isSuperuser();
    try (Server session = source.unchanged()) {
      for (List<String> row :
          session.rows(
              "SELECT lower(name), reset_val, boot_val, source FROM pg_catalog.pg_settings"
                  + " WHERE lower(name) IN "
                  + NAMES)) {
        String name = row.get(0);
        String value = row.get(1);
        // A setting of the driver, the role or the database hides the server's value.
        if (!SERVER_LEVEL.contains(row.get(3))) {
          List<String> configured = seesFiles ? configured(source, name) : List.of();
          value = configured.isEmpty() ? row.get(2) : configured.getFirst();
          if (!seesFiles && !Set.of("database", "global").contains(row.get(3))) {
            warnings.accept(
                "only a superuser can read the server's default of %s; if it is not %s, set it with ALTER DATABASE"
                    .formatted(name, Sql.literal(value)));
          }
        }
        if (name.equals(ISOLATION) || !value.equalsIgnoreCase(row.get(2))) {
          defaults.put(name, value);
        }
      }
    }
    return defaults;
  }

  private static List<String> configured(Server source, String name) throws ImportException {
    return source.column(
        "SELECT setting FROM pg_file_settings WHERE applied AND lower(name) = "
            + Sql.literal(name));
  }
}
