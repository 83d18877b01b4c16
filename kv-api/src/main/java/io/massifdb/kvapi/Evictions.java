package io.massifdb.kvapi;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The gateways whose catalog leases the oracle has ended early (R13), with at most one entry for
/// each.
public record Evictions(List<Eviction> all) {
  public static final Evictions NONE = new Evictions(List.of());

  /// @param at every timestamp from this one up to `until` was issued together with the eviction
  /// @param until the eviction ends the gateway's leases that expire at or before this
  public record Eviction(NodeId gateway, Timestamp at, Timestamp until) {}

  public Evictions {
    all = List.copyOf(all);
  }

  public @Nullable Eviction of(NodeId gateway) {
    for (int i = 0; i < all.size(); i++) {
      if (all.get(i).gateway().equals(gateway)) {
        return all.get(i);
      }
    }
    return null;
  }

  /// Whether the gateway's lease with this expiry has ended early.
  public boolean endLease(NodeId gateway, Timestamp expiry) {
    Eviction eviction = of(gateway);
    return eviction != null && !expiry.isAfter(eviction.until());
  }

  /// Whether the transaction began before its gateway was evicted.
  public boolean endTransaction(NodeId gateway, TransactionId transaction) {
    Eviction eviction = of(gateway);
    return eviction != null && transaction.begin().isBefore(eviction.at());
  }

  /// Whether a lease of the gateway that has ended early would still seem valid at the timestamp.
  public boolean concern(NodeId gateway, Timestamp timestamp) {
    Eviction eviction = of(gateway);
    return eviction != null && timestamp.isBefore(eviction.until());
  }

  /// Whether a leaseholder must keep a timestamp that it has just drawn from the transaction.
  public boolean forbid(TransactionHeader transaction, Timestamp drawn) {
    return concern(transaction.gateway(), drawn)
        && endTransaction(transaction.gateway(), transaction.id());
  }

  public boolean include(Eviction other) {
    Eviction own = of(other.gateway());
    return own != null && !own.at().isBefore(other.at()) && !own.until().isBefore(other.until());
  }

  /// Adds an eviction. If the gateway has one already, the result ends all that either ends.
  public Evictions with(Eviction added) {
    Eviction earlier = of(added.gateway());
    Eviction merged =
        earlier == null
            ? added
            : new Eviction(
                added.gateway(),
                Timestamp.max(earlier.at(), added.at()),
                Timestamp.max(earlier.until(), added.until()));
    return new Evictions(
        Stream.concat(all.stream().filter(it -> !it.equals(earlier)), Stream.of(merged)).toList());
  }

  /// Drops the evictions whose leases have expired by this time anyway.
  public Evictions unexpiredAt(Timestamp time) {
    return new Evictions(all.stream().filter(it -> time.isBefore(it.until())).toList());
  }
}
