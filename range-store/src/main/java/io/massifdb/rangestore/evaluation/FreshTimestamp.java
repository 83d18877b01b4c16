package io.massifdb.rangestore.evaluation;

import io.massifdb.kvapi.Timestamp;

/// The one fresh oracle timestamp F of an evaluation. It is requested after the latches are taken
/// (R4, scenario F6), so it is above every cached read, version and closed timestamp of the latched
/// keys.
public interface FreshTimestamp {
  /// Allocates F on the first call, and returns the same value afterwards.
  ///
  /// @throws io.massifdb.kvapi.port.TimestampUnavailableException if the oracle did not answer in
  ///   time
  Timestamp get();
}
