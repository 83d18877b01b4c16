package io.massifdb.kvapi;

/// Asks for the committed versions of spans with timestamps in (from, to]. It acts as a read at
/// `to`: nothing commits in the spans at or below it afterwards, so the answer never changes.
///
/// @param to at or below a timestamp that the oracle has issued
/// @param withBefore fills [Change#before]
/// @param follows the reader will soon ask for what comes after `to`, so leaseholders should
///   remember which keys they write
public record ChangeQuery(
    KeySpans spans,
    Timestamp from,
    Timestamp to,
    ChangeMode mode,
    boolean withBefore,
    boolean follows) {
  public ChangeQuery {
    if (from.isAfter(to)) {
      throw new IllegalArgumentException("changes from " + from + " back to " + to);
    }
    if (mode == ChangeMode.LIVE && !from.equals(Timestamp.ZERO)) {
      throw new IllegalArgumentException("live rows are read from the beginning of time");
    }
    if (spans.hull().start().compareTo(Keys.CATALOG_START) < 0) {
      throw new IllegalArgumentException("the system area and the directory have no versions");
    }
  }

  public static ChangeQuery all(KeySpan span, Timestamp from, Timestamp to) {
    return new ChangeQuery(KeySpans.of(span), from, to, ChangeMode.ALL, false, false);
  }

  public static ChangeQuery newest(KeySpan span, Timestamp from, Timestamp to) {
    return new ChangeQuery(KeySpans.of(span), from, to, ChangeMode.NEWEST, false, false);
  }

  public static ChangeQuery live(KeySpan span, Timestamp at) {
    return new ChangeQuery(KeySpans.of(span), Timestamp.ZERO, at, ChangeMode.LIVE, false, false);
  }

  public ChangeQuery withValuesBefore() {
    return new ChangeQuery(spans, from, to, mode, true, follows);
  }

  public ChangeQuery over(KeySpans others) {
    return new ChangeQuery(others, from, to, mode, withBefore, follows);
  }

  public ChangeQuery upTo(Timestamp other) {
    return new ChangeQuery(spans, from, other, mode, withBefore, follows);
  }

  /// The query is refused once the garbage collection threshold has passed this.
  public Timestamp oldestNeeded() {
    return mode == ChangeMode.LIVE ? to : from;
  }
}
