package io.massifdb.catalog.descriptor;

import io.massifdb.expression.PostgresVersion;

/// Cluster-wide catalog state. There is at most one, stored only once something is set.
///
/// @param zone the default zone configuration
/// @param postgresVersion the value of the cluster setting `sql.postgresql_version`
public record ClusterDescriptor(
    ZoneConfiguration zone, PostgresVersion postgresVersion, long version) implements Descriptor {
  public static final long ID = 3;
  public static final ClusterDescriptor UNSET =
      new ClusterDescriptor(ZoneConfiguration.INHERITED, PostgresVersion.UNSTATED, 0);

  @Override
  public long id() {
    return ID;
  }

  @Override
  public String name() {
    return "default";
  }

  public ClusterDescriptor withZone(ZoneConfiguration newZone) {
    return new ClusterDescriptor(newZone, postgresVersion, version + 1);
  }

  public ClusterDescriptor withPostgresVersion(PostgresVersion newPostgresVersion) {
    return new ClusterDescriptor(zone, newPostgresVersion, version + 1);
  }

  @Override
  public ClusterDescriptor withVersion(long newVersion) {
    return new ClusterDescriptor(zone, postgresVersion, newVersion);
  }
}
