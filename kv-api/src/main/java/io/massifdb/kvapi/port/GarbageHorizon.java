package io.massifdb.kvapi.port;

import io.massifdb.kvapi.Timestamp;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Tells garbage collection the oldest timestamp that live gateways may still read. Implemented in
/// `txn-layer`, beside the oracle.
public interface GarbageHorizon {
  /// Returns a timestamp at or below every begin timestamp and snapshot of the gateways whose
  /// registration has not expired, or [Timestamp#MAX] if none has a transaction. Returns null if
  /// that is not known now, and then nothing may be collected. Blocks.
  @Nullable Timestamp oldestNeeded(Duration budget);
}
