package io.massifdb.kvapi;

/// How long a request waited for other transactions, for its command's quorum, and for timestamps.
public record Waits(long lockNanos, long consensusNanos, long oracleNanos) {
  public static final Waits NONE = new Waits(0, 0, 0);

  public Waits plus(Waits other) {
    return new Waits(
        lockNanos + other.lockNanos,
        consensusNanos + other.consensusNanos,
        oracleNanos + other.oracleNanos);
  }
}
