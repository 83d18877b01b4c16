package io.massifdb.kvapi.admission;

/**
 * Where a task stands in the queue for processors. Requests carry it to other nodes.
 *
 * @param usedNanos processor time that its statement has used so far
 */
public record Priority(boolean background, long usedNanos) {
  /** A statement that has just begun. */
  public static final Priority FRESH = new Priority(false, 0);

  public static final Priority BACKGROUND = new Priority(true, 0);

  private static final long USED_PER_DELAY = 4;
  private static final long STATEMENT_DELAY_MAX_NANOS = 100_000_000;
  private static final long BACKGROUND_DELAY_NANOS = 150_000_000;

  /**
   * The task queues as if it had arrived this much later. The delay is bounded, so nothing starves.
   */
  long delayNanos() {
    return background
        ? BACKGROUND_DELAY_NANOS
        : Math.min(usedNanos / USED_PER_DELAY, STATEMENT_DELAY_MAX_NANOS);
  }

  /** As one number, for messages. */
  public long encode() {
    return background ? -1 : usedNanos;
  }

  public static Priority decode(long encoded) {
    return encoded < 0 ? BACKGROUND : new Priority(false, encoded);
  }
}
