package io.massifdb.sqllocks.lease;

import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.kvapi.Evictions;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.txnlayer.TransactionUnavailableException;
import io.massifdb.txnlayer.oracle.EvictionService;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Asks the oracle to end the catalog leases of the gateways that this node waits for (R13). The
/// oracle alone decides whether a gateway is silent, so asking does a healthy one no harm.
/// Thread-safe.
public final class Evictor {
  private static final Logger LOG = LoggerFactory.getLogger(Evictor.class);

  /// The pause between two requests about one gateway.
  private static final Duration PAUSE = Duration.ofMillis(50);

  private final NodeId self;
  private final EvictionService oracle;
  private final NodeLeases leases;

  private final Waits waits;
  private final Scheduler scheduler;
  private final Set<NodeId> asking = ConcurrentHashMap.newKeySet();

  public Evictor(
      NodeId self, EvictionService oracle, MetaEntries entries, Waits waits, Scheduler scheduler) {

    this.self = self;
    this.oracle = oracle;
    this.leases = new NodeLeases(entries);

    this.waits = waits;
    this.scheduler = scheduler;
  }

  /// To prove that a gateway has no lease, call this before reading the leases. A lease that was
  /// read earlier may have been extended before the eviction.
  public Evictions known() {
    return oracle.evictions();
  }

  /// Whether this node would know of its own eviction.
  public boolean isInContact() {
    return oracle.isInContact();
  }

  /// Has the gateway evicted if it is silent. Does not block, so the request outlives a caller with
  /// NOWAIT or a short `lock_timeout`. A caller that goes on waiting must repeat it.
  public void suspect(NodeId gateway) {
    if (!gateway.equals(self) && asking.add(gateway)) {

      scheduler.spawn("eviction", () -> ask(gateway));
    }
  }

  private void ask(NodeId gateway) {
    try {
      NodeLeases.Entry lease = leases.all().get(gateway);
      if (lease != null && !known().endLease(gateway, lease.expiry())) {
        var _ = oracle.evict(gateway, lease.expiry(), Waits.CALL);
      }
      var _ = waits.await(new CompletableFuture<>(), PAUSE);
    } catch (RuntimeException e) {
      LOG.debug("the oracle was not asked to evict {}", gateway, e);
    } finally {
      asking.remove(gateway);
    }
  }

  /// Waits for a gateway's answer for as long as it is `expected`, and suspects the gateway while
  /// it is late. Returns null if none came.
  public byte @Nullable [] awaitAnswer(
      NodeId gateway,
      CompletableFuture<byte[]> answer,
      BooleanSupplier expected,
      Runnable cancelled) {
    Runnable whileLate =
        () -> {
          suspect(gateway);
          cancelled.run();
        };
    if (waits.awaitWhile(expected, answer, Waits.CALL, whileLate)
        && !answer.isCompletedExceptionally()) {
      return answer.join();
    }
    suspect(gateway);
    return null;
  }

  /// Ends the lease that this node's former process held. Blocks.
  public void evictFormerSelf(Timestamp expiry) {
    if (!oracle.evict(self, expiry, Waits.CALL)) {
      throw new TransactionUnavailableException(
          "the timestamp oracle has not ended the lease of this node's former process");
    }
  }
}
