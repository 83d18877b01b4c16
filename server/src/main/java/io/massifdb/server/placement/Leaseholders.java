package io.massifdb.server.placement;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Request;
import io.massifdb.systemcatalog.state.PlacementState.Leaseholder;
import io.massifdb.txnlayer.routing.RangeLocation;
import io.massifdb.txnlayer.routing.RangeSender;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Finds the node that serves a key, with one request.
public record Leaseholders(RangeSender sender, Supplier<List<NodeDescriptor>> members) {
  /// Short, because a driver waits for the answer before a transaction that could run without it.
  private static final Duration BUDGET = Duration.ofSeconds(1);

  /// The cached leaseholder alone would stay wrong for ever on a node whose clients go elsewhere
  /// for this key. So it sends a request that only the leaseholder answers, which corrects the
  /// cache.
  @Nullable Leaseholder of(Key key) {
    List<Request> probe = List.of(new Request.Upkeep.MeasureSpan(KeySpan.of(key)));
    if (!(sender.send(null, probe, BUDGET).getFirst() instanceof Answer.Size)) {
      return null;
    }
    RangeLocation location = sender.cache().find(key);
    NodeId node = location == null ? null : location.leaseholder();
    if (node == null) {
      return null;
    }
    return new Leaseholder(
        node.value(),
        members.get().stream()
            .filter(it -> it.id().equals(node))
            .map(NodeDescriptor::sqlAddress)
            .findFirst()
            .orElse(null));
  }
}
