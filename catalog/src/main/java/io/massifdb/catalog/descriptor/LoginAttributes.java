package io.massifdb.catalog.descriptor;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Stores VALID UNTIL and {@link DatabaseLimits} among a descriptor's settings, under a database id
/// that no database has. A node that does not know them keeps them and applies them to no session.
final class LoginAttributes {
  private static final long NO_DATABASE = -1;
  private static final String VALID_UNTIL = "massif.valid_until";
  private static final String ALLOW_CONNECTIONS = "massif.allow_connections";
  private static final String CONNECTION_LIMIT = "massif.connection_limit";

  private LoginAttributes() {}

  static List<DefaultSetting> stored(RoleDescriptor role) {
    List<DefaultSetting> stored = new ArrayList<>(role.settings());
    Long until = role.validUntil();
    if (until != null) {
      stored.add(new DefaultSetting(NO_DATABASE, VALID_UNTIL, until.toString()));
    }
    return stored;
  }

  static List<DefaultSetting> stored(DatabaseDescriptor database) {
    List<DefaultSetting> stored = new ArrayList<>(database.settings());
    DatabaseLimits limits = database.limits();
    if (!limits.allowConnections()) {
      stored.add(new DefaultSetting(NO_DATABASE, ALLOW_CONNECTIONS, "false"));
    }
    if (limits.connections() != -1) {
      stored.add(
          new DefaultSetting(NO_DATABASE, CONNECTION_LIMIT, String.valueOf(limits.connections())));
    }
    return stored;
  }

  /// The real settings among the stored ones.
  static List<DefaultSetting> settings(List<DefaultSetting> stored) {
    return DefaultSetting.with(stored, NO_DATABASE, null, null);
  }

  static @Nullable Long validUntil(List<DefaultSetting> stored) {
    String micros = value(stored, VALID_UNTIL);
    return micros == null ? null : Long.valueOf(micros);
  }

  static DatabaseLimits limits(List<DefaultSetting> stored) {
    String connections = value(stored, CONNECTION_LIMIT);
    return new DatabaseLimits(
        !"false".equals(value(stored, ALLOW_CONNECTIONS)),
        connections == null ? -1 : Integer.parseInt(connections));
  }

  private static @Nullable String value(List<DefaultSetting> stored, String name) {
    return stored.stream()
        .filter(it -> it.databaseId() == NO_DATABASE && it.name().equals(name))
        .map(DefaultSetting::value)
        .findFirst()
        .orElse(null);
  }
}
