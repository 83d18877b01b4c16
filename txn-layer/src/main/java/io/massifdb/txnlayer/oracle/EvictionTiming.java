package io.massifdb.txnlayer.oracle;

import java.time.Duration;
import java.util.function.UnaryOperator;

/// When the oracle may evict a gateway (R13). The times must be the same on all nodes.
///
/// @param silence the oracle evicts no gateway that it has heard within this time
/// @param promise nor any gateway for this long after it began to listen, as a new leader or after
///   a pause of its own
/// @param trust how long after sending a request a gateway relies on the answer. It is shorter than
///   the other two by the drift of clocks
public record EvictionTiming(Duration silence, Duration promise, Duration trust) {
  /// With the usual lease of ten seconds, a gateway may be silent for two.
  ///
  /// @param lessDrift shortens a time that another node's clock measures
  public static EvictionTiming of(Duration catalogLease, UnaryOperator<Duration> lessDrift) {
    Duration promise = catalogLease.dividedBy(8);
    return new EvictionTiming(catalogLease.dividedBy(5), promise, lessDrift.apply(promise));
  }

  /// How often a gateway that needs no timestamps calls the oracle anyway.
  Duration callInterval() {
    return trust.dividedBy(3);
  }
}
