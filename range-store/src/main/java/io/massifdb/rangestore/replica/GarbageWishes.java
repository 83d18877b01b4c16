package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;

/**
 * What a round of garbage collection wants of each range.
 *
 * @param gcThreshold below everything that a live gateway may read, and the time to live back
 * @param recordThreshold the same for records of aborted attempts
 * @param abandoned intents and records of attempts begun at or before it are looked after
 * @param stepMillis a range is scanned again when the threshold has moved so far
 * @param span the thresholds were chosen for it
 * @param knownAt drawn before the holds on history were read
 */
public record GarbageWishes(
    Timestamp gcThreshold,
    Timestamp recordThreshold,
    Timestamp abandoned,
    long stepMillis,
    KeySpan span,
    Timestamp knownAt) {
  /** Whatever is held. */
  public GarbageWishes(
      Timestamp gcThreshold, Timestamp recordThreshold, Timestamp abandoned, long stepMillis) {
    this(gcThreshold, recordThreshold, abandoned, stepMillis, KeySpan.ALL, Timestamp.MAX);
  }
}
