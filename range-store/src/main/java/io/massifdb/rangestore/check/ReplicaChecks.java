package io.massifdb.rangestore.check;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RangeId;
import io.massifdb.rangestore.replica.Replica;
import io.massifdb.rangestore.services.StoreServices;
import io.massifdb.rangestore.state.StatePin;
import io.massifdb.rangestore.state.StoredRange;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A store's part in comparing the replicas of a range:
///
/// - [#prepare] makes each replica await a marker.
/// - [#mark] on the leaseholder proposes the marker. Each replica pins its state when it applies
///   it.
/// - [#result] returns each replica's checksum, which is computed in the background.
///
/// Applying the marker costs only a snapshot of the engine. Thread-safe.
public final class ReplicaChecks {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaChecks.class);
  private static final Duration MARKER_PATIENCE = Duration.ofSeconds(5);
  private static final Duration RESULT_KEPT = Duration.ofMinutes(1);

  private final StoreServices services;
  private final Function<RangeId, @Nullable Replica> replicas;
  private final Map<Long, Run> runs = new ConcurrentSkipListMap<>();
  private volatile boolean closed;

  private record Run(CompletableFuture<Optional<Checksum>> result, Queue<KeySpan> cleared) {}

  public ReplicaChecks(StoreServices services, Function<RangeId, @Nullable Replica> replicas) {
    this.services = services;
    this.replicas = replicas;
  }

  /// False if the store has no replica of the range. Does not block.
  public boolean prepare(RangeId range, long marker, long bytesPerSecond) {
    Replica replica = replicas.apply(range);
    if (replica == null || closed) {
      return false;
    }
    Run run = new Run(new CompletableFuture<>(), new ConcurrentLinkedQueue<>());
    if (runs.putIfAbsent(marker, run) == null) {
      CompletableFuture<Optional<StatePin.Pinned>> pin = replica.pin().await(marker);
      services
          .scheduler()
          .spawnBackground("checksum", () -> finish(range, marker, pin, run, bytesPerSecond));
    }
    return true;
  }

  /// False if this store does not hold the lease. May block shortly.
  public boolean mark(RangeId range, long marker) {
    Replica replica = replicas.apply(range);
    return replica != null && replica.proposeMarker(marker, MARKER_PATIENCE);
  }

  /// Completes with empty if the replica could not compute a checksum.
  public CompletableFuture<Optional<Checksum>> result(long marker) {
    Run run = runs.get(marker);
    return run == null ? CompletableFuture.completedFuture(Optional.empty()) : run.result();
  }

  /// Must be called before the files of a span are dropped, which removes them from snapshots too.
  public void cleared(KeySpan span) {
    runs.values().forEach(run -> run.cleared().add(span));
  }

  public void close() {
    closed = true;
  }

  private void finish(
      RangeId range,
      long marker,
      CompletableFuture<Optional<StatePin.Pinned>> pin,
      Run run,
      long bytesPerSecond) {
    try {
      var _ = services.clock().await(pin, MARKER_PATIENCE);
      pin.complete(Optional.empty());
      if (pin.join().isPresent()) {
        run.result().complete(checksum(range, pin.join().orElseThrow(), run, bytesPerSecond));
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      if (!closed) {
        LOG.warn("a replica could not be read for its checksum: range={}", range, e);
      }
    } finally {
      pin.complete(Optional.empty());
      pin.join().ifPresent(pinned -> pinned.snapshot().close());
      run.result().complete(Optional.empty());
    }
    if (!closed) {
      var _ = services.clock().schedule(RESULT_KEPT, () -> runs.remove(marker));
    }
  }

  private Optional<Checksum> checksum(
      RangeId range, StatePin.Pinned pinned, Run run, long bytesPerSecond)
      throws InterruptedException {
    StoredRange state = StoredRange.read(pinned.snapshot(), range).orElse(null);
    if (state == null) {
      return Optional.empty();
    }
    return new StateDigest(services.clock(), bytesPerSecond, () -> !closed)
        .of(state, pinned)
        .filter(_ -> run.cleared().stream().noneMatch(state.descriptor().span()::overlaps));
  }
}
