package io.massifdb.changefeed.feed;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Decides which spans a [ChangeFeed] reads. Answers must depend only on the timestamp, because the
/// feed asks ahead of what it has delivered and may ask again.
public interface FeedScope {
  /// Only a commit that writes here changes the spans; null if they never change.
  @Nullable KeySpan trigger();

  /// Returns the spans to read once everything at or below `at` has committed.
  List<KeySpan> spansAfter(Timestamp at);

  /// Returns the spans added by a commit whose entire content counts as inserted by it. A bulk load
  /// writes its rows at timestamps below the commit that makes them visible, so the feed would
  /// otherwise miss them.
  default List<KeySpan> filledAt(Timestamp commit) {
    return List.of();
  }

  /// Returns spans that are read for one commit only, by that commit. It must lie in (from, to] and
  /// have written to the trigger span.
  default Map<Timestamp, List<KeySpan>> passingSpans(Timestamp from, Timestamp to) {
    return Map.of();
  }
}
