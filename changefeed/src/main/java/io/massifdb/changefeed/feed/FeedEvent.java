package io.massifdb.changefeed.feed;

import io.massifdb.kvapi.Change;
import io.massifdb.kvapi.Timestamp;

/** What a {@link ChangeFeed} delivers: {@code (Begin Row* Commit | Resolved)*}. */
public sealed interface FeedEvent {
  /**
   * @param triggered the transaction wrote the scope's trigger. It comes even if it has no rows,
   *     and has those of the spans before and after it
   */
  record Begin(Timestamp commit, boolean triggered) implements FeedEvent {}

  /** The net change of one row, with the value before. Rows come in key order. */
  record Row(Change change) implements FeedEvent {}

  record Commit(Timestamp commit) implements FeedEvent {}

  /** Every transaction at or below {@code upTo} has been delivered. */
  record Resolved(Timestamp upTo) implements FeedEvent {}
}
