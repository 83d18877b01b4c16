package io.massifdb.server.process;

import io.massifdb.expression.PostgresVersion;
import org.jspecify.annotations.Nullable;

/// What a new cluster has before it admits its first session.
///
/// @param isolation the default level as SQL spells it; null for serializable
public record FirstSettings(PostgresVersion version, @Nullable String isolation) {
  public static final FirstSettings DEFAULT = of(PostgresVersion.DEFAULT);

  public static FirstSettings of(PostgresVersion version) {
    return new FirstSettings(version, null);
  }
}
