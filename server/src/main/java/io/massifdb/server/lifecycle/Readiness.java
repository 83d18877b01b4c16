package io.massifdb.server.lifecycle;

import io.massifdb.cluster.membership.NodeReport.Start;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.server.node.Node;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Computes the node's `/health` status from its start on. After a restart, it also keeps leases
/// away from the node until that has caught up and warmed up. Thread-safe.
public final class Readiness implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Readiness.class);
  private static final Backoff POLL = Backoff.constant("catch-up", Duration.ofMillis(50));
  private static final Duration ASK_SOON = Duration.ofMillis(200);
  private static final Duration ASK_AGAIN = Duration.ofSeconds(2);
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /// A replica that cannot catch up must not keep the leases of all others away for good.
  private static final Duration CATCH_UP_MAX = Duration.ofMinutes(5);

  /// As a follower and a gateway, the node loads and compiles most of its code within this time.
  private static final Duration WARM_UP = Duration.ofSeconds(20);

  private final Node node;
  private final BooleanSupplier isDraining;
  private final Clock clock;
  private volatile boolean servesSql;
  private volatile int behind = -1;
  private volatile boolean closed;
  private volatile Clock.Timer warming = () -> {};

  /// Only the thread that catches up uses it.
  private boolean awaitsWarmUp;

  /// @param node is not started yet
  /// @param isRestart whether the node has run before, so that it has replicas and may lag
  public Readiness(Node node, BooleanSupplier isDraining, Clock clock, boolean isRestart) {
    this.node = node;
    this.isDraining = isDraining;
    this.clock = clock;
    this.awaitsWarmUp = isRestart;
    node.setStart(isRestart ? Start.CATCHING_UP : Start.DONE);
  }

  /// Why the node should get no clients, and no other node should be stopped. Never blocks.
  public Optional<String> trouble() {
    if (isDraining.getAsBoolean()) {
      return Optional.of("the node is draining");
    }
    if (!servesSql) {
      return Optional.of(starting());
    }
    int ranges = behind;
    return node.health()
        .trouble()
        .or(() ->
            ranges == 0
                ? Optional.empty()
                : Optional.of(
                    "the node is catching up"
                        + (ranges < 0 ? "" : ": " + ranges + " of its replicas lag")));
  }

  /// Why a member serves no SQL yet.
  public String starting() {
    return node.settings().isLoaded()
        ? "the node is starting and waits for the catalog; if `massif init` was cut short, run it"
            + " again"
        : "the node is starting and waits for a majority of its cluster";
  }

  /// Marks the node as serving SQL, and blocks until it has caught up.
  ///
  /// @param goOn runs once it has caught up, or earlier if that takes long
  public void catchUp(Runnable goOn) throws InterruptedException {
    servesSql = true;
    CatchUp catchUp = new CatchUp(node.id());
    long began = clock.monotonicNanos();
    long asked = began - ASK_AGAIN.toNanos();
    boolean patient = true;
    while (!closed) {
      if (clock.monotonicNanos() - asked >= (behind < 0 ? ASK_SOON : ASK_AGAIN).toNanos()) {
        catchUp.note(node.status());
        asked = clock.monotonicNanos();
      }
      behind = catchUp.behind(applied());
      if (behind == 0 || clock.monotonicNanos() - began > CATCH_UP_MAX.toNanos()) {
        warmUp();
      }
      if (behind == 0) {
        break;
      }
      if (patient && clock.monotonicNanos() - began > PATIENCE.toNanos()) {
        patient = false;
        LOG.warn("the node serves SQL, but is still catching up: replicas={}", behind);
        goOn.run();
      }
      POLL.pause(clock);
    }
    if (patient) {
      goOn.run();
    }
  }

  private void warmUp() {
    if (awaitsWarmUp && !closed) {
      awaitsWarmUp = false;
      node.setStart(Start.WARMING_UP);
      warming = clock.schedule(WARM_UP, () -> node.setStart(Start.DONE));
    }
  }

  private Map<Long, Long> applied() {
    Map<Long, Long> indexes = new TreeMap<>();
    for (ReplicaStatus replica : node.store().replicas()) {
      indexes.put(replica.descriptor().id().value(), replica.appliedIndex());
    }
    return indexes;
  }

  @Override
  public void close() {
    closed = true;
    warming.cancel();
  }
}
