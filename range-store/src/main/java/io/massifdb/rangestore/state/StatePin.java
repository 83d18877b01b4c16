package io.massifdb.rangestore.state;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.rangestore.mvcc.MvccWriter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Pins the state of a replica where a marker stands in its log, so that all replicas of a range pin
 * the same one. A marker is an ordinary command that deletes a key which never exists. It means
 * nothing to a replica that does not await it, as after a restart.
 */
public final class StatePin {
  private static final int MARKERS = 0xEC;

  /** The engine with everything before the entry at {@code index} applied. The taker closes it. */
  public record Pinned(long index, Engine.Snapshot snapshot) {}

  @SuppressWarnings("ArrayRecordComponent")
  private record Awaited(byte[] writes, CompletableFuture<Optional<Pinned>> pinned) {}

  private final AtomicReference<@Nullable Awaited> awaited = new AtomicReference<>();

  /** Confined to the apply worker. */
  private @Nullable Awaited reached;

  /** Completes empty if another marker is awaited before this one comes. */
  public CompletableFuture<Optional<Pinned>> await(long marker) {
    Awaited next = new Awaited(writer(marker).batch().encode(), new CompletableFuture<>());
    Awaited before = awaited.getAndSet(next);
    if (before != null) {
      before.pinned().complete(Optional.empty());
    }
    return next.pinned();
  }

  /// The writes of the command that is the marker.
  public static MvccWriter writer(long marker) {
    MvccWriter writer = new MvccWriter();
    writer.meta(new Key(ByteBuffer.allocate(9).put((byte) MARKERS).putLong(marker).array()), null);
    return writer;
  }

  /** If so, the engine must get all earlier commands before {@link #pinIfReached}. */
  boolean isMarker(byte[] command) {
    Awaited wanted = awaited.get();
    if (wanted == null || command.length < wanted.writes().length) {
      return false;
    }
    int length = wanted.writes().length;
    if (!Arrays.equals(
        command, command.length - length, command.length, wanted.writes(), 0, length)) {
      return false;
    }
    var _ = awaited.compareAndSet(wanted, null);
    reached = wanted;
    return true;
  }

  void pinIfReached(long index, Engine engine) {
    Awaited wanted = reached;
    if (wanted != null) {
      reached = null;
      Engine.Snapshot snapshot = engine.snapshot();
      if (!wanted.pinned().complete(Optional.of(new Pinned(index, snapshot)))) {
        snapshot.close();
      }
    }
  }
}
