package io.massifdb.rangestore.snapshot;

import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.raft.Message;
import io.massifdb.raft.Snapshot;
import io.massifdb.rangestore.log.Steps;
import io.massifdb.rangestore.replication.AppliedState;
import io.massifdb.rangestore.replication.EngineSpan;
import io.massifdb.rangestore.replication.RangeStateMachine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;

/// A received or arriving snapshot, staged in a file with only one chunk in memory at a time. A
/// snapshot of one chunk is installed in one engine batch. A larger one takes a batch per chunk
/// under an [InstallMark], so its file must be durable first.
public final class StagedSnapshot {
  private static final byte[] NO_DATA = {};

  /// Intermediate syncs shorten the final one, for which the sender waits.
  private static final long SYNC_BYTES = 16 << 20;

  private final ChunkFile file;
  private final SnapshotPart.Begin begin;
  private final Disk.AppendFile output;
  private final CRC32C whole = new CRC32C();
  private int chunks;
  private long bytes;
  private long written;
  private long synced;

  public StagedSnapshot(Disk disk, String file, SnapshotPart.Begin begin) throws IOException {
    this.file = new ChunkFile(disk, file);
    this.begin = begin;
    this.output = disk.create(file, 0);
  }

  public SnapshotPart.Begin begin() {
    return begin;
  }

  public int chunks() {
    return chunks;
  }

  public long bytes() {
    return bytes;
  }

  public void add(byte[] batch) throws IOException {
    ByteBuffer record = ChunkFile.record(batch);
    int length = record.remaining();
    output.write(written, record);
    written += length;
    chunks++;
    bytes += batch.length;
    whole.update(batch);
    if (written - synced >= SYNC_BYTES) {
      output.sync();
      synced = written;
    }
  }

  /// Whether the received chunks match the sender's totals, and can be read back from the file.
  public boolean isWhole(SnapshotPart.End end) throws IOException {
    return end.chunks() == chunks
        && end.bytes() == bytes
        && end.checksum() == (int) whole.getValue()
        && file.read(0, chunks, _ -> {});
  }

  private boolean needsMark() {
    return chunks > 1;
  }

  /// Closes the complete file, which is in `directory`.
  public void close(String directory) throws IOException {
    if (needsMark()) {
      output.sync();
      file.disk().syncDirectory(directory);
      file.disk().syncDirectory(""); // which holds that directory
    }
    output.close();
  }

  public void delete() throws IOException {
    output.close();
    file.disk().delete(file.name());
  }

  public Message message(long replicaId) {
    Snapshot snapshot =
        new Snapshot(begin.snapshotIndex(), begin.snapshotTerm(), begin.members(), NO_DATA);
    return new Message.InstallSnapshot(begin.from(), replicaId, begin.term(), snapshot);
  }

  public boolean isFor(Snapshot snapshot) {
    return snapshot.index() == begin.snapshotIndex() && snapshot.term() == begin.snapshotTerm();
  }

  /// Durably replaces the range's state. After a crash the store has either the old state or the
  /// new one. Until this returns the engine may hold only a part, so the caller must keep readers
  /// away.
  ///
  /// @param before the spans of the old state
  /// @param first the first batch, which may already hold other deletions
  /// @param steps the calling worker's; each chunk is a step, so that a large range does not count
  ///   as a stall
  public void install(
      Engine engine, List<EngineSpan> before, AppliedState state, WriteBatch first, Steps steps) {
    delete(before, first);
    delete(begin.spans(), first);
    state.write(begin.range(), first);
    try {
      if (needsMark()) {
        InstallMark mark = new InstallMark(begin.range(), file, chunks);
        mark.set(first);
        engine.write(first);
        mark.complete(engine, steps::begin);
      } else if (file.read(0, chunks, chunk -> first.append(WriteBatch.decode(chunk)))) {
        engine.write(first);
        engine.flush();
      } else {
        throw new IOException("it is damaged");
      }
    } catch (IOException e) {
      throw new UncheckedIOException(
          "the staged snapshot " + file.name() + ": " + e.getMessage(), e);
    }
  }

  /// Deletes everything of a range that leaves the store.
  public static void deleteState(Engine engine, RangeId range, RangeStateMachine machine) {
    WriteBatch all = new WriteBatch();
    if (machine.descriptor().isPresent()) {
      delete(machine.spans(), all);
    }
    all.delete(Family.META, AppliedState.key(range));
    engine.write(all);
  }

  private static void delete(List<EngineSpan> spans, WriteBatch into) {
    for (EngineSpan span : spans) {
      into.deleteRange(span.family(), span.lower(), span.upper());
    }
  }
}
