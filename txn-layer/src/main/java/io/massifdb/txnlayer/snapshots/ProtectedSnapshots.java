package io.massifdb.txnlayer.snapshots;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The oldest snapshot that each gateway has registered. A registration lasts for one lease on this
/// node's monotonic clock.
///
/// The state is only in memory: after the system range's leaseholder changes, nothing is known
/// until every live gateway has had time to register again. A gateway that pauses for longer than
/// the lease loses its protection, and its reads may then fail (F25). Does no I/O; not thread-safe.
public final class ProtectedSnapshots {
  private final Map<NodeId, Registration> registrations = new TreeMap<>();
  private final long leaseNanos;
  private long term = -1;
  private long sinceNanos;

  /// @param lease how long a registration lasts
  public ProtectedSnapshots(Duration lease) {
    leaseNanos = lease.toNanos();
  }

  private record Registration(@Nullable Timestamp oldest, long atNanos) {}

  /// Registers a gateway's snapshot. Returns the oldest snapshot of all live gateways, or null if
  /// it is not known yet.
  public @Nullable Timestamp register(
      long presentTerm, NodeId gateway, @Nullable Timestamp oldest, long nowNanos) {
    if (presentTerm != term) {
      term = presentTerm;
      sinceNanos = nowNanos;
      registrations.clear();
    }
    registrations.put(gateway, new Registration(oldest, nowNanos));
    registrations.values().removeIf(each -> nowNanos - each.atNanos() > leaseNanos);
    if (nowNanos - sinceNanos <= leaseNanos) {
      return null;
    }
    Timestamp needed = Timestamp.MAX;
    for (Registration each : registrations.values()) {
      if (each.oldest() != null) {
        needed = Timestamp.min(needed, each.oldest());
      }
    }
    return needed;
  }
}
