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

/// Takes an engine snapshot at a marker in the log, so that all replicas of a range capture the
/// same state. A marker is an ordinary command that deletes a key which never exists. A replica
/// that does not await it, for example after a restart, ignores it.
public final class StatePin {
  private static final int MARKERS = 0xEC;

  /// A snapshot with all entries before `index` applied. The receiver must close it.
  public record Pinned(long index, Engine.Snapshot snapshot) {}

  @SuppressWarnings("ArrayRecordComponent")
  private record Awaited(byte[] writes, CompletableFuture<Optional<Pinned>> pinned) {}

  private final AtomicReference<@Nullable Awaited> awaited = new AtomicReference<>();

  /// Confined to the apply worker.
  private @Nullable Awaited reached;

  /// Completes empty if another marker is awaited before this one comes.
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

  /// Whether the command is the awaited marker. If so, the engine must get all earlier commands
  /// before [#pinIfReached].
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
