package io.massifdb.rangestore.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Says that the engine holds only a part of a range's snapshot, and which file has the rest. The
/// batch that deletes the range's old state sets the mark, and a batch after the last chunk removes
/// it. A store that finds a mark at its start writes the chunks again before it opens any range.
///
/// On a nearly full disk the chunks go to the engine in portions, from the end of the file, which
/// is cut off after each. So a snapshot does not need its space twice.
///
/// Family META, key `0xED, range id (8)`; value: number of chunks (4), file name in UTF-8.
public record InstallMark(RangeId range, ChunkFile file, int chunks) {
  /// A portion is at most this part of the snapshot, or of the free space if that is more.
  public static final int PORTIONS = 8;

  private static final byte[] FIRST_KEY = {(byte) 0xED};
  private static final byte[] END_KEY = {(byte) 0xEE};

  /// The installations that a crash interrupted.
  public static List<InstallMark> findAll(Engine engine, Disk disk) {
    List<InstallMark> found = new ArrayList<>();
    try (EngineIterator it = engine.iterator(Family.META, FIRST_KEY, END_KEY)) {
      for (it.seekToFirst(); it.isValid(); it.next()) {
        RangeId range = new RangeId(ByteBuffer.wrap(it.key()).getLong(1));
        ByteBuffer value = ByteBuffer.wrap(it.value());
        int chunks = value.getInt();
        String name = UTF_8.decode(value).toString();
        found.add(new InstallMark(range, new ChunkFile(disk, name), chunks));
      }
    }
    return found;
  }

  /// The file must be durable.
  void set(WriteBatch into) {
    byte[] name = file.name().getBytes(UTF_8);
    byte[] value = ByteBuffer.allocate(4 + name.length).putInt(chunks).put(name).array();
    into.put(Family.META, key(), value);
  }

  /// Writes all chunks and removes the mark, durably. Chunks hold only puts, so it may repeat.
  public void complete(Engine engine) throws IOException {
    complete(engine, () -> {});
  }

  /// Calls `progress` after each chunk is written.
  void complete(Engine engine, Runnable progress) throws IOException {
    Consumer<byte[]> write =
        chunk -> {
          engine.write(WriteBatch.decode(chunk));
          progress.run();
        };
    long[] bounds = file.bounds(chunks);
    long available = file.disk().space().map(Disk.Space::availableBytes).orElse(Long.MAX_VALUE);
    long portion = Math.max(bounds[chunks], available) / PORTIONS;
    for (int end = chunks; end > 0; ) {
      int first = end - 1;
      while (first > 0 && bounds[end] - bounds[first - 1] <= portion) {
        first--;
      }
      if (!file.read(bounds[first], end - first, write)) {
        throw new IOException("the snapshot of " + range + " in " + file.name() + " is damaged");
      }
      leave(engine, first, bounds[first]);
      end = first;
    }
  }

  /// Durably reduces the mark to the first chunks, and frees the space of the others.
  private void leave(Engine engine, int remaining, long remainingBytes) throws IOException {
    WriteBatch batch = new WriteBatch();
    if (remaining == 0) {
      batch.delete(Family.META, key());
    } else {
      new InstallMark(range, file, remaining).set(batch);
    }
    engine.write(batch);
    engine.flush();
    if (remaining > 0) {
      file.truncate(remainingBytes);
    }
  }

  private byte[] key() {
    return ByteBuffer.allocate(9).put(FIRST_KEY).putLong(range.value()).array();
  }
}
