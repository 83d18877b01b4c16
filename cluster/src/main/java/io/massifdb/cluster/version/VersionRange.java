package io.massifdb.cluster.version;

import io.massifdb.kvapi.FormatFeature;

/// The format versions that a build speaks with other nodes; both ends are included.
public record VersionRange(int oldest, int newest) {
  public static final VersionRange THIS_BUILD =
      new VersionRange(FormatFeature.BASE.version(), FormatFeature.newest().version());

  /// Assumed for a build that announces no versions.
  public static final VersionRange FIRST_RELEASE = new VersionRange(1, 1);

  /// A node that waits for its cluster to migrate tells this as its active version.
  public static final int NONE_ACTIVE = 0;

  public VersionRange {
    if (oldest < 1 || newest < oldest) {
      throw new IllegalArgumentException("no range of versions: " + oldest + " to " + newest);
    }
  }

  public boolean contains(int version) {
    return oldest <= version && version <= newest;
  }

  public boolean overlaps(VersionRange other) {
    return oldest <= other.newest && other.oldest <= newest;
  }

  @Override
  public String toString() {
    return oldest == newest ? Integer.toString(oldest) : oldest + "-" + newest;
  }
}
