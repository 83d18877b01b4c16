package io.massifdb.sqlengine.state;

import io.massifdb.kvapi.settings.ClusterSetting;
import java.util.List;

/// The cluster's default isolation level. The defaults of a database or role, and the client's own
/// choice, override it.
public final class DefaultIsolation {
  public static final ClusterSetting<String> SETTING =
      ClusterSetting.choice(
          "sql.default_isolation",
          "serializable",
          List.of("serializable", "repeatable read", "read committed"),
          "default_transaction_isolation of new sessions, unless their database, role or client"
              + " sets it");

  private DefaultIsolation() {}

  /// Reads the value of an option, in which a hyphen or an underscore may stand for the space.
  ///
  /// @throws IllegalArgumentException if it names no level
  public static String ofOption(String text) {
    try {
      return SETTING.parse(text.replaceAll("[-_]", " "));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "the default isolation level must be serializable, repeatable-read or read-committed, not"
              + " '"
              + text
              + "'",
          e);
    }
  }

  /// The statement that makes a level the default.
  public static String statement(String level) {
    return "SET CLUSTER SETTING %s = '%s'".formatted(SETTING.name(), SETTING.parse(level));
  }
}
