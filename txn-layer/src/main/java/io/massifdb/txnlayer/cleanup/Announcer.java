package io.massifdb.txnlayer.cleanup;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Request.Upkeep.AnnounceCommit.Part;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.txnlayer.routing.RangeLocation;
import io.massifdb.txnlayer.routing.RangeSender;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;

/// Tells the leaseholders of a transaction's locks and intents that it has committed, with one call
/// to each node. Thread-safe.
public final class Announcer {
  private static final Duration BUDGET = Duration.ofSeconds(10);

  private final RangeSender sender;
  private final Executor background;

  public Announcer(RangeSender sender, Executor background) {
    this.sender = sender;
    this.background = background;
  }

  /// The ranges and spans for which one node is believed to hold the lease.
  private record Share(Set<Part> ranges, List<KeySpan> spans) {}

  /// Announces the commit in the background. The spans are those that the transaction wrote or
  /// locked.
  public void announce(TransactionHeader header, Timestamp at, List<KeySpan> spans) {
    Map<NodeId, Share> shares = new TreeMap<>();
    List<KeySpan> unplaced = new ArrayList<>();
    for (KeySpan span : spans) {
      RangeLocation location = sender.cache().find(span.start());
      if (location == null
          || location.leaseholder() == null
          || !location.descriptor().span().contains(span)) {
        unplaced.add(span);
        continue;
      }
      Share share =
          shares.computeIfAbsent(
              location.leaseholder(), _ -> new Share(new LinkedHashSet<>(), new ArrayList<>()));
      share
          .ranges()
          .add(new Part(location.descriptor().id(), location.descriptor().epoch().span()));
      share.spans().add(span);
    }
    shares.values().forEach(share -> background.execute(() -> tell(header, at, share)));
    if (!unplaced.isEmpty()) {
      background.execute(() -> release(header, unplaced));
    }
  }

  private void tell(TransactionHeader header, Timestamp at, Share share) {
    Request commit =
        new Request.Upkeep.AnnounceCommit(
            share.spans().getFirst().start(), header.id(), at, List.copyOf(share.ranges()));
    if (!(sender.send(commit, BUDGET) instanceof Answer.Done)) {
      release(header, share.spans());
    }
  }

  /// Frees the locks without announcing the commit. A request that then meets one of the intents
  /// has to look up the transaction's record.
  private void release(TransactionHeader header, List<KeySpan> spans) {
    sender.sendAcross(
        header, spans.stream().<Request>map(Request.ReleaseLocks::new).toList(), BUDGET, null);
  }
}
