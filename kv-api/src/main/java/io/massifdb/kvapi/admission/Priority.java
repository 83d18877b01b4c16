package io.massifdb.kvapi.admission;

/// A task's priority in the queue for processors. Requests carry it to other nodes.
///
/// @param usedNanos the processor time that its statement has used so far
public record Priority(boolean background, long usedNanos) {
  /// A statement that has just begun.
  public static final Priority FRESH = new Priority(false, 0);

  public static final Priority BACKGROUND = new Priority(true, 0);

  public long encode() {
    return background ? -1 : usedNanos;
  }

  public static Priority decode(long encoded) {
    return encoded < 0 ? BACKGROUND : new Priority(false, encoded);
  }
}
