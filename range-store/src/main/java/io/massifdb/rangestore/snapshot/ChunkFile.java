package io.massifdb.rangestore.snapshot;

import io.massifdb.kvapi.seam.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/// A file of a snapshot's chunks. Each has its length (4 bytes) and CRC32C (4 bytes) before it.
record ChunkFile(Disk disk, String name) {
  private static final int HEADER_BYTES = 8;

  static ByteBuffer record(byte[] chunk) {
    return ByteBuffer.allocate(HEADER_BYTES + chunk.length)
        .putInt(chunk.length)
        .putInt(SnapshotCodec.checksum(chunk))
        .put(chunk)
        .flip();
  }

  /// Returns where each chunk begins, and where the last one ends. [#read] finds any damage.
  long[] bounds(int chunks) throws IOException {
    long size = disk.size(name);
    long[] bounds = new long[chunks + 1];
    for (int i = 0; i < chunks; i++) {
      int length =
          size - bounds[i] < HEADER_BYTES
              ? 0
              : ByteBuffer.wrap(disk.read(name, bounds[i], HEADER_BYTES)).getInt();
      bounds[i + 1] = bounds[i] + HEADER_BYTES + Math.max(0, length);
    }
    return bounds;
  }

  void truncate(long size) throws IOException {
    try (Disk.AppendFile file = disk.open(name)) {
      file.truncate(size);
    }
  }

  /// Reads chunks from the position on, one at a time. Returns false at the first that is missing
  /// or damaged.
  boolean read(long from, int chunks, Consumer<byte[]> each) throws IOException {
    long size = disk.size(name);
    long position = from;
    for (int i = 0; i < chunks; i++) {
      if (size - position < HEADER_BYTES) {
        return false;
      }
      ByteBuffer header = ByteBuffer.wrap(disk.read(name, position, HEADER_BYTES));
      position += HEADER_BYTES;
      int length = header.getInt();
      if (length <= 0 || length > size - position) {
        return false;
      }
      byte[] chunk = disk.read(name, position, length);
      position += length;
      if (SnapshotCodec.checksum(chunk) != header.getInt()) {
        return false;
      }
      each.accept(chunk);
    }
    return true;
  }
}
