package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;

/// The targets of a round of garbage collection for one range.
///
/// @param gcThreshold below everything that a live gateway may read, and at least the retention in
///   the past
/// @param recordThreshold the corresponding bound for records of aborted attempts
/// @param abandoned intents and records of attempts that began at or before it are cleaned up
/// @param stepMillis a range is rescanned when the threshold has advanced this far
/// @param span the span for which the thresholds were chosen
/// @param knownAt allocated before the holds on history were read
public record GcThresholds(
    Timestamp gcThreshold,
    Timestamp recordThreshold,
    Timestamp abandoned,
    long stepMillis,
    KeySpan span,
    Timestamp knownAt) {
  /// Creates targets that ignore holds.
  public GcThresholds(
      Timestamp gcThreshold, Timestamp recordThreshold, Timestamp abandoned, long stepMillis) {
    this(gcThreshold, recordThreshold, abandoned, stepMillis, KeySpan.ALL, Timestamp.MAX);
  }
}
