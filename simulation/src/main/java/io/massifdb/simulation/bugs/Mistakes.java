package io.massifdb.simulation.bugs;

import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.port.LeaseView;
import java.util.Map;
import java.util.OptionalLong;
import java.util.WeakHashMap;

/// Wrong answers that take more than a constant, for [Mutation.Redirects].
public final class Mistakes {
  /// The last term in which each node held the lease that it asked for.
  private static final Map<LeaseView, OptionalLong> SEEN = new WeakHashMap<>();

  private Mistakes() {}

  /// A node that once held the lease believes that it still does.
  public static OptionalLong leaseTerm(LeaseView lease, RangeId range) {
    OptionalLong present = lease.leaseTerm(range);
    if (present.isPresent()) {
      SEEN.put(lease, present);
      return present;
    }
    return SEEN.getOrDefault(lease, present);
  }
}
