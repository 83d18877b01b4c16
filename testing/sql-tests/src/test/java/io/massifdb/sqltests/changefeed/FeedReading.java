package io.massifdb.sqltests.changefeed;

import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.changefeed.feed.ChangeFeed;
import io.massifdb.changefeed.feed.FeedEvent;
import io.massifdb.changefeed.feed.FeedScope;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.server.node.Node;
import io.massifdb.sqlengine.state.history.History;
import io.massifdb.sqltests.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// What the tests of change feeds share.
final class FeedReading {
  private FeedReading() {}

  static Node node(TestCluster cluster, int place) {
    return Objects.requireNonNull(cluster.running().nodes().get(place).node());
  }

  /// The primary indexes of the tables whose names begin so; a new one counts as filled.
  static FeedScope tables(History history, String prefix) {
    return new FeedScope() {
      @Override
      public KeySpan trigger() {
        return History.CATALOG_VERSION;
      }

      @Override
      public List<KeySpan> spansAfter(Timestamp at) {
        List<KeySpan> spans = new ArrayList<>();
        for (Relation relation : history.catalogAt(at).relations()) {
          if (relation instanceof TableDescriptor table && table.name().startsWith(prefix)) {
            spans.add(table.storageId().span(table.primary().id()));
          }
        }
        return spans;
      }

      @Override
      public List<KeySpan> filledAt(Timestamp commit) {
        return spansAfter(commit);
      }
    };
  }

  /// Hands over all events up to `end`.
  static void readUpTo(ChangeFeed feed, Timestamp end, Consumer<FeedEvent> sink)
      throws InterruptedException {
    feed.hurryTo(end);
    while (true) {
      FeedEvent event = feed.next(Duration.ofSeconds(1));
      if (event != null) {
        sink.accept(event);
      }
      if (event instanceof FeedEvent.Resolved(Timestamp upTo) && !upTo.isBefore(end)) {
        return;
      }
    }
  }

  static long keysVisited(TestCluster cluster) {
    return IntStream.range(0, cluster.running().nodes().size())
        .mapToLong(place -> node(cluster, place).store().keysVisitedForChanges())
        .sum();
  }
}
