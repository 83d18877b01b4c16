package io.massifdb.catalog.codec;

import io.massifdb.catalog.descriptor.DatabaseLimits;
import io.massifdb.catalog.descriptor.DefaultSetting;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Format 2 stored VALID UNTIL and {@link DatabaseLimits} among a descriptor's settings, under a
/// database id that no database has.
final class LegacyLoginAttributes {
  private static final long NO_DATABASE = -1;
  private static final String VALID_UNTIL = "massif.valid_until";
  private static final String ALLOW_CONNECTIONS = "massif.allow_connections";
  private static final String CONNECTION_LIMIT = "massif.connection_limit";

  private LegacyLoginAttributes() {}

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
