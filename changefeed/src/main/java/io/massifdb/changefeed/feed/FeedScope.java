package io.massifdb.changefeed.feed;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which spans a {@link ChangeFeed} reads. The answers must follow from the timestamp alone: the
 * feed asks ahead of what it has delivered, and may ask again.
 */
public interface FeedScope {
  /** Only a commit that writes here changes the spans; null if they never change. */
  @Nullable KeySpan trigger();

  /** The spans once everything at or below {@code at} has committed. */
  List<KeySpan> spansAfter(Timestamp at);

  /**
   * Of the spans that a commit adds, those whose whole content counts as inserted by it. A bulk
   * load lays its rows beneath the commit that makes them visible, so nothing else shows them.
   */
  default List<KeySpan> filledAt(Timestamp commit) {
    return List.of();
  }
}
