package io.massifdb.cluster.placement;

import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.placement.Placement;
import java.util.Comparator;
import java.util.List;

/// How well some voters meet a placement. Less is better, and each part beats all later ones.
///
/// @param unmet constrained replicas that are missing
/// @param fragile the loss of one zone would cost the quorum; nodes without a zone count as one
/// @param regions pairs of voters that share a region
/// @param zones pairs of voters that share a zone
public record Spread(int unmet, boolean fragile, int regions, int zones)
    implements Comparable<Spread> {
  private static final Comparator<Spread> ORDER =
      Comparator.comparingInt(Spread::unmet)
          .thenComparing(Spread::fragile)
          .thenComparingInt(Spread::regions)
          .thenComparingInt(Spread::zones);

  public static Spread of(Placement placement, List<Locality> voters) {
    int regions = 0;
    int zones = 0;
    int largestZone = 0;
    for (int i = 0; i < voters.size(); i++) {
      int zone = 1;
      for (int j = 0; j < i; j++) {
        regions += voters.get(i).region().equals(voters.get(j).region()) ? 1 : 0;
        zone += voters.get(i).equals(voters.get(j)) ? 1 : 0;
      }
      zones += zone - 1;
      largestZone = Math.max(largestZone, zone);
    }
    return new Spread(placement.unmet(voters), 2 * largestZone >= voters.size(), regions, zones);
  }

  @Override
  public int compareTo(Spread other) {
    return ORDER.compare(this, other);
  }
}
