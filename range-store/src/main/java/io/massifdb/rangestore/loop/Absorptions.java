package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.codec.DescriptorCodec;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.replication.AppliedState;
import io.massifdb.rangestore.replication.EngineSpan;
import io.massifdb.rangestore.snapshot.SnapshotPart;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The ranges that were merged into another range on this store. Range ids are never reused, so a
/// marker written in the merge's batch keeps a late snapshot, message or restart from reviving one.
///
/// - [#take] or [#install] stops the group from applying, and adds the deletion of its applied
///   state and the marker to the batch.
/// - After the batch is written, [#finish] ends the group. Its log is deleted once the engine has
///   flushed.
///
/// A crash in between leaves a log without a group, which [#load] deletes. The marker is in family
/// `META` under `0xEE, range id (8)`, and its value is the last descriptor.
public final class Absorptions {
  private static final byte[] FIRST_KEY = {(byte) 0xEE};
  private static final byte[] END_KEY = {(byte) 0xEF};
  private static final int KEY_BYTES = 9;

  private final RaftLoop loop;
  private final Engine engine;
  private final Map<RangeId, RangeDescriptor> absorbed = new ConcurrentSkipListMap<>();

  Absorptions(RaftLoop loop, Engine engine) {
    this.loop = loop;
    this.engine = engine;
  }

  /// Must be called at startup, before the groups are opened.
  void load() {
    try (EngineIterator it = engine.iterator(Family.META, FIRST_KEY, END_KEY)) {
      for (it.seekToFirst(); it.isValid(); it.next()) {
        RangeId range = new RangeId(ByteBuffer.wrap(it.key()).getLong(1));
        absorbed.put(range, DescriptorCodec.decodeRange(it.value()));
      }
    }
    for (RangeId range : absorbed.keySet()) {
      loop.log()
          .group(range)
          .ifPresent(log -> loop.log().destroy(range, log.replicaId(), this::nothing));
    }
  }

  private void nothing() {}

  /// Returns the range's last descriptor if it was merged away on this store.
  public Optional<RangeDescriptor> of(RangeId range) {
    return Optional.ofNullable(absorbed.get(range));
  }

  /// Adds to the batch the takeover of a local replica's state by the merging range, on whose
  /// worker it runs. When it returns, the engine holds everything that the replica applied.
  public void take(RangeDescriptor range, WriteBatch into) {
    Group group = loop.present(range.id());
    if (group == null) {
      throw new AssertionError(range.id() + " is to be taken over and is not here");
    }
    group.endApplying();
    into.delete(Family.META, AppliedState.key(range.id()));
    into.put(Family.META, key(range.id()), DescriptorCodec.encode(range));
    absorbed.put(range.id(), range);
  }

  /// Installs a snapshot, on the worker of its range, and ends the replicas that its range has
  /// absorbed.
  ///
  /// @param write completes the first batch, which deletes those replicas, and writes everything
  void install(SnapshotPart.Begin begin, Consumer<WriteBatch> write) {
    WriteBatch first = new WriteBatch();
    List<RangeId> ended = new ArrayList<>();
    List<KeySpan> reserved = new ArrayList<>();
    for (RangeId range = begin.absorbed().orElse(null); range != null; range = splitOff(begin)) {
      replace(range, first, reserved);
      ended.add(range);
    }
    write.accept(first);
    ended.forEach(this::finish);
    reserved.forEach(loop.reserved()::release);
  }

  /// Returns a range that is still in the snapshot's way, or null. Only the absorbed range was when
  /// the snapshot was admitted, but an outdated replica of it may have applied old splits since.
  private @Nullable RangeId splitOff(SnapshotPart.Begin begin) {
    return loop.rangesIn(begin.descriptor().span()).stream()
        .filter(range -> !range.equals(begin.range()) && !absorbed.containsKey(range))
        .findFirst()
        .orElse(null);
  }

  /// Like [#take], for a snapshot that brings all data of the merged range. Any local data of the
  /// absorbed range is deleted. A replica that is just being removed is ended too, or its worker
  /// would later delete the snapshot's data. It may then be gone before the batch is written, so
  /// its span is reserved.
  private void replace(RangeId range, WriteBatch into, List<KeySpan> reserved) {
    Group group = loop.presentOrLeftover(range);
    if (group == null || absorbed.containsKey(range)) {
      return;
    }
    group
        .machine()
        .descriptor()
        .map(RangeDescriptor::span)
        .ifPresent(span -> {
          loop.reserved().reserve(span);
          reserved.add(span);
        });
    group.endApplying();
    group.machine().leaving();
    for (EngineSpan span : group.machine().spans()) {
      into.deleteRange(span.family(), span.lower(), span.upper());
    }
    group
        .machine()
        .descriptor()
        .ifPresent(last -> {
          into.put(Family.META, key(range), DescriptorCodec.encode(last));
          absorbed.put(range, last);
        });
    into.delete(Family.META, AppliedState.key(range));
  }

  /// Ends the absorbed group. The engine must already hold the batch.
  public void finish(RangeId range) {
    Group group = loop.present(range);
    if (group != null) {
      var _ = group.handle().destroy(false);
    }
  }

  static byte[] key(RangeId range) {
    return ByteBuffer.allocate(KEY_BYTES).put(FIRST_KEY).putLong(range.value()).array();
  }
}
