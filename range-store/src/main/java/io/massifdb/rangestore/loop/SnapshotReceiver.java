package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.rangestore.snapshot.InstallMark;
import io.massifdb.rangestore.snapshot.SnapshotAnswer;
import io.massifdb.rangestore.snapshot.SnapshotCodec;
import io.massifdb.rangestore.snapshot.SnapshotPart;
import io.massifdb.rangestore.snapshot.StagedSnapshot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Receives snapshots from other stores. It stages the chunks in a file, and hands complete
/// snapshots to their group. A node sends one at a time, so a new transfer abandons that node's
/// unfinished one. The work runs on its own thread, so that the loop never waits for a file.
final class SnapshotReceiver {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotReceiver.class);

  /// The prefix of the refusal of a snapshot that conflicts with this store's replicas, perhaps
  /// only for now.
  static final String NOT_ADMITTED = "not admitted";

  private static final String DIRECTORY = "snapshots";

  /// The sender counts as dead after this many call timeouts without a call.
  private static final int PATIENCE = 3;

  /// A snapshot that did not fit is refused for so many times as long as it had been arriving.
  private static final int REST_PER_WORK = 10;

  private static final Duration REST_MIN = Duration.ofSeconds(1);

  private static final SnapshotAnswer NO_ROOM =
      new SnapshotAnswer.Refused("the peer's disk has no room for it");

  private record Arriving(
      long transfer, StagedSnapshot staged, AtomicLong calls, long beganNanos) {}

  private final RaftLoop loop;
  private final Disk disk;
  private final ApplyWorker worker;
  private final Map<NodeId, Arriving> arriving = new TreeMap<>();
  private final Map<NodeId, Long> completed = new TreeMap<>();
  private final Map<RangeId, Long> restsUntil = new TreeMap<>();
  private long files;

  /// Completes the installations that a crash interrupted, then deletes all staged files.
  SnapshotReceiver(RaftLoop loop, Disk disk, ApplyWorker worker) {
    this.loop = loop;
    this.disk = disk;
    this.worker = worker;
    try {
      disk.createDirectories(DIRECTORY);
      for (InstallMark mark : InstallMark.findAll(loop.engine(), disk)) {
        LOG.info("completing the installation of a snapshot: range={}", mark.range());
        mark.complete(loop.engine());
      }
      for (String name : disk.list(DIRECTORY)) {
        disk.delete(DIRECTORY + "/" + name);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(
          "the folder of snapshots cannot be used: " + e.getMessage(), e);
    }
  }

  /// On a transport thread.
  void handle(NodeId from, byte[] payload, Transport.Reply reply) {
    SnapshotCodec.Call call;
    try {
      call = SnapshotCodec.decode(payload);
    } catch (IllegalArgumentException e) {
      reply.error(String.valueOf(e.getMessage())); // damaged in transit; the sender retries
      return;
    }
    if (!worker.post(() -> reply.ok(SnapshotCodec.encode(answer(from, call))))) {
      reply.error("the store is closing");
    }
  }

  private SnapshotAnswer answer(NodeId from, SnapshotCodec.Call call) {
    if (Long.valueOf(call.transfer()).equals(completed.get(from))) {
      return new SnapshotAnswer.Complete();
    }
    try {
      return switch (call.part()) {
        case SnapshotPart.Begin begin -> begin(from, call.transfer(), begin);
        case SnapshotPart.Chunk chunk -> chunk(from, call.transfer(), chunk);
        case SnapshotPart.End end -> end(from, call.transfer(), end);
      };
    } catch (IOException e) {
      // The sender logs the refusal, once for all its retries.
      giveUp(from);
      return new SnapshotAnswer.Refused("cannot be stored: " + e.getMessage());
    }
  }

  private SnapshotAnswer begin(NodeId from, long transfer, SnapshotPart.Begin begin)
      throws IOException {
    if (loop.isPaused(begin.range())) {
      giveUp(from);
      return new SnapshotAnswer.Refused("the peer's disk is full");
    }
    long now = loop.nowNanos();
    if (restsUntil.getOrDefault(begin.range(), now) - now > 0) {
      giveUp(from);
      return NO_ROOM;
    }
    if (!loop.call(() -> loop.opening().admits(begin))) {
      giveUp(from);
      return new SnapshotAnswer.Refused(
          NOT_ADMITTED
              + ": the peer has an overlapping range, or has removed replica "
              + begin.to());
    }
    Arriving present = arriving.get(from);
    if (present != null && present.transfer == transfer) {
      present.calls.incrementAndGet();
      return new SnapshotAnswer.Staged(present.staged.chunks());
    }
    giveUp(from);
    String file = "%s/%s-%d".formatted(DIRECTORY, begin.range(), files++);
    Arriving begun =
        new Arriving(transfer, new StagedSnapshot(disk, file, begin), new AtomicLong(), now);
    arriving.put(from, begun);
    watch(from, begun);
    return new SnapshotAnswer.Staged(0);
  }

  /// Abandons the transfer if its sender stops calling.
  @SuppressWarnings("ReferenceEquality") // another arrival may be equal
  private void watch(NodeId from, Arriving begun) {
    long calls = begun.calls.get();
    var _ =
        loop.seams()
            .clock()
            .schedule(
                loop.settings().snapshotTimeout().multipliedBy(PATIENCE),
                () ->
                    worker.post(() -> {
                      if (arriving.get(from) != begun) {
                        return;
                      }
                      if (begun.calls.get() == calls) {
                        giveUp(from);
                      } else {
                        watch(from, begun);
                      }
                    }));
  }

  private SnapshotAnswer chunk(NodeId from, long transfer, SnapshotPart.Chunk chunk)
      throws IOException {
    Arriving present = arriving.get(from);
    if (present == null || present.transfer != transfer) {
      return new SnapshotAnswer.Unknown();
    }
    present.calls.incrementAndGet();
    StagedSnapshot staged = present.staged;
    if (chunk.number() == staged.chunks()) {
      if (!hasRoomFor(staged, chunk.batch().length)) {
        giveUp(from);
        restAfter(present);
        return NO_ROOM;
      }
      staged.add(chunk.batch());
    }
    return new SnapshotAnswer.Staged(staged.chunks());
  }

  /// Whether there is room for the chunk, and for all that is known to follow it.
  ///
  /// A portion of what is staged needs its space twice while it is installed, and may take nearly
  /// all of the disk for that moment. Half of the reserve must be left once the state that it
  /// replaces is gone. That is waived for what may be the only chunk, as for a short backlog of
  /// entries, and for a snapshot that frees more than it takes. One that is both may be all that a
  /// DROP has left of the range, and only needs to fit.
  private boolean hasRoomFor(StagedSnapshot growing, int chunkBytes) throws IOException {
    long size = Math.max(growing.bytes() + chunkBytes, growing.begin().bytesMin());
    long following = size - growing.bytes() - chunkBytes;
    long staged = arriving.values().stream().mapToLong(it -> it.staged.bytes()).sum();
    long available = disk.space().map(Disk.Space::availableBytes).orElse(Long.MAX_VALUE);
    long left =
        available - following - (staged + following) / InstallMark.PORTIONS - 2L * chunkBytes;
    DiskRoom room = loop.room();
    boolean isOnly = size == chunkBytes;
    if (left >= (isOnly ? room.lastBytes() : room.floorBytes())) {
      return true;
    }
    long replaced = replacedBy(growing);
    return 2 * size <= replaced
        ? left >= (isOnly ? 0 : room.lastBytes())
        : left >= Math.max(room.lastBytes(), room.floorBytes() - replaced);
  }

  /// The leader offers the snapshot again at its next heartbeat, which would keep both disks busy.
  private void restAfter(Arriving refused) {
    long now = loop.nowNanos();
    restsUntil.values().removeIf(end -> end - now <= 0);
    long rest = Math.max(REST_MIN.toNanos(), REST_PER_WORK * (now - refused.beganNanos));
    restsUntil.put(refused.staged.begin().range(), now + rest);
  }

  private long replacedBy(StagedSnapshot staged) {
    KeySpan span = staged.begin().descriptor().span();
    return loop.engine().approximateVersionBytes(span.start().bytes(), span.end().bytes());
  }

  private SnapshotAnswer end(NodeId from, long transfer, SnapshotPart.End end) throws IOException {
    Arriving present = arriving.get(from);
    if (present == null || present.transfer != transfer) {
      return new SnapshotAnswer.Unknown();
    }
    StagedSnapshot staged = present.staged;
    if (!staged.isWhole(end)) {
      LOG.warn("a snapshot of {} is damaged and begins again", staged.begin().range());
      giveUp(from);
      return new SnapshotAnswer.Unknown();
    }
    staged.close(DIRECTORY);
    arriving.remove(from);
    if (!loop.call(() -> loop.opening().receive(from, staged))) {
      delete(staged);
      return new SnapshotAnswer.Refused(NOT_ADMITTED);
    }
    completed.put(from, transfer);
    return new SnapshotAnswer.Complete();
  }

  private void giveUp(NodeId from) {
    Arriving gone = arriving.remove(from);
    if (gone != null) {
      delete(gone.staged);
    }
  }

  /// Deletes a snapshot that its group has installed or rejected. Any thread.
  void discard(StagedSnapshot staged) {
    worker.post(() -> delete(staged));
  }

  private static void delete(StagedSnapshot staged) {
    try {
      staged.delete();
    } catch (IOException e) {
      LOG.warn("a file of a snapshot cannot be deleted: {}", e.getMessage());
    }
  }
}
