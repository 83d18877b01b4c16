package io.massifdb.kvapi.port;

import io.massifdb.kvapi.RangeId;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/// Does this node hold the valid lease of a range? Implemented in range-store, used by the oracle's
/// server.
public interface LeaseView {
  /// The Raft term of the valid lease that this node holds on the range now, or empty.
  OptionalLong leaseTerm(RangeId range);

  /// Confirms that a read made under the lease of `term` may be answered. Completes at once if
  /// leases are trusted, and otherwise when a quorum has confirmed the term after this call.
  /// Actions that depend on the future must not block.
  default CompletableFuture<Boolean> confirmLeadership(RangeId range, long term) {
    return CompletableFuture.completedFuture(true);
  }
}
