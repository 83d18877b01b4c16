package io.massifdb.changefeed.feed;

import io.massifdb.kvapi.Change;
import io.massifdb.kvapi.Timestamp;

/// An event of a [ChangeFeed]. The sequence is `(Begin Row* Commit | Resolved)*`.
public sealed interface FeedEvent {
  /// @param triggered whether the transaction wrote to the scope's trigger span. Such a transaction
  ///   is delivered even without rows, and includes the rows of both the old and the new spans
  record Begin(Timestamp commit, boolean triggered) implements FeedEvent {}

  /// The net change of one row, with the value before. Rows come in key order.
  record Row(Change change) implements FeedEvent {}

  record Commit(Timestamp commit) implements FeedEvent {}

  /// Every transaction at or below `upTo` has been delivered.
  record Resolved(Timestamp upTo) implements FeedEvent {}
}
