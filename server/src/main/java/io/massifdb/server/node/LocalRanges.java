package io.massifdb.server.node;

import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.ReplicaDescriptor;
import io.massifdb.kvapi.port.LeaseView;
import io.massifdb.kvapi.port.RangeService;
import io.massifdb.rangestore.Store;
import io.massifdb.txnlayer.routing.RangeCache;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A late-bound reference to the node's store, which breaks a construction cycle: the store needs
/// the sender, which needs the store. Set once, before anything runs.
final class LocalRanges implements RangeService, LeaseView {
  private static final BatchResult STARTING = new BatchResult.Unavailable("the node is starting");

  private final RangeCache ranges;
  private volatile @Nullable Store store;
  private volatile RangeService served = _ -> STARTING;

  LocalRanges(RangeCache ranges) {
    this.ranges = ranges;
  }

  /// @param withCommits the store behind the service that runs delegated commits
  void set(Store opened, RangeService withCommits) {
    served = withCommits;
    store = opened;
  }

  @Override
  public BatchResult execute(BatchRequest request) {
    Store opened = store;
    if (opened == null) {
      return STARTING;
    }
    if (!request.range().equals(RangeId.SYSTEM)) {
      return served.execute(request);
    }
    // No directory lists the system range. A sender must learn of new voters while it still
    // reaches one of those that it knows.
    RangeDescriptor own = opened.descriptor(RangeId.SYSTEM).orElse(null);
    if (own != null && own.epoch().isNewerThan(request.epoch())) {
      return new BatchResult.RangeMismatch(List.of(own));
    }
    BatchResult result = opened.execute(request);
    RangeDescriptor known = ranges.system().descriptor();
    return result instanceof BatchResult.RangeNotFound && known.epoch().isNewerThan(request.epoch())
        ? new BatchResult.RangeMismatch(List.of(known))
        : result;
  }

  @Override
  public OptionalLong leaseTerm(RangeId range) {
    Store opened = store;
    return opened == null ? OptionalLong.empty() : opened.leaseTerm(range);
  }

  @Override
  public CompletableFuture<Boolean> confirmLeadership(RangeId range, long term) {
    Store opened = store;
    return opened == null
        ? CompletableFuture.completedFuture(false)
        : opened.confirmLeadership(range, term);
  }

  /// Returns the system range's voters according to the local replica; empty without one.
  List<NodeId> systemVoters() {
    Store opened = store;
    if (opened == null) {
      return List.of();
    }
    return opened.descriptor(RangeId.SYSTEM).stream()
        .flatMap(range -> range.replicas().stream())
        .filter(replica -> !replica.learner())
        .map(ReplicaDescriptor::node)
        .toList();
  }
}
