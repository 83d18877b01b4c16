package io.massifdb.catalog.descriptor;

/// Cluster-wide catalog state. There is at most one, stored only once something is set.
///
/// @param zone the default zone configuration
public record ClusterDescriptor(ZoneConfiguration zone, long version) implements Descriptor {
  public static final long ID = 3;
  public static final ClusterDescriptor UNSET =
      new ClusterDescriptor(ZoneConfiguration.INHERITED, 0);

  @Override
  public long id() {
    return ID;
  }

  @Override
  public String name() {
    return "default";
  }

  public ClusterDescriptor withZone(ZoneConfiguration newZone) {
    return new ClusterDescriptor(newZone, version + 1);
  }

  @Override
  public ClusterDescriptor withVersion(long newVersion) {
    return new ClusterDescriptor(zone, newVersion);
  }
}
