package io.massifdb.kvapi.port;

import io.massifdb.kvapi.Evictions;
import io.massifdb.kvapi.Timestamp;
import java.time.Duration;

/// The oracle as its clients see it (R1, R2).
public interface TimestampSource {
  /// Returns a unique timestamp that was requested from the oracle after this call began. Blocks.
  ///
  /// @throws TimestampUnavailableException if the oracle did not answer within `budget`
  Timestamp allocate(Duration budget);

  /// As [#allocate], for a caller that holds up nobody else and can spare some milliseconds. While
  /// the oracle is busy, it waits to share a call with other nodes.
  default Timestamp allocatePatiently(Duration budget) {
    return allocate(budget);
  }

  /// Returns the evictions that came with any timestamp that [#allocate] has returned (R13).
  default Evictions evictions() {
    return Evictions.NONE;
  }
}
