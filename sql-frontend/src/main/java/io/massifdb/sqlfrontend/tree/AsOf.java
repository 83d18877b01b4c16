package io.massifdb.sqlfrontend.tree;

/// An `AS OF SYSTEM TIME` clause as written. Relative times are resolved at execution.
///
/// @param text the constant
/// @param position of the constant in the whole string, in characters from 1
public record AsOf(Kind kind, String text, int position) {
  public enum Kind {
    /// A timestamp, an interval before now, or nanoseconds since 1970.
    EXACT,
    /// `follower_read_timestamp()`: old enough for any replica to serve.
    FOLLOWER_READ,
    /// `with_max_staleness(interval)`: not older than that.
    MAX_STALENESS,
    /// `with_min_timestamp(timestamp)`: not older than that.
    MIN_TIMESTAMP
  }
}
