package io.massifdb.server.embedded.storage;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The content of a file of [ScratchDisk]: on the heap while it is small, then in a temporary file
/// that is unlinked at once, so that not even a killed process leaves it behind. Not a FileChannel,
/// which an interrupt of one reader would close for all. Thread-safe.
final class ScratchFile {
  private static final int HEAP_BYTES_MAX = 1 << 20;

  /// The beginning of the content; zeroes follow up to [#size].
  private byte[] heap = new byte[0];

  private @Nullable RandomAccessFile file;

  /// Set where an open file cannot be unlinked, as on Windows.
  private @Nullable File linked;

  private long size;
  private boolean deleted;

  synchronized long size() {
    return size;
  }

  synchronized void resize(long bytes) throws IOException {
    if (file != null) {
      file.setLength(bytes);
    } else if (bytes < heap.length) {
      heap = Arrays.copyOf(heap, (int) bytes);
    }
    size = bytes;
  }

  synchronized void write(long position, ByteBuffer source) throws IOException {
    requirePresent();
    byte[] bytes = new byte[source.remaining()];
    source.get(bytes);
    long end = position + bytes.length;
    if (file == null && end <= HEAP_BYTES_MAX) {
      if (end > heap.length) {
        heap = Arrays.copyOf(heap, (int) Math.min(HEAP_BYTES_MAX, 2 * end));
      }
      System.arraycopy(bytes, 0, heap, (int) position, bytes.length);
    } else {
      RandomAccessFile target = file == null ? moveToFile() : file;
      target.seek(position);
      target.write(bytes);
    }
    size = Math.max(size, end);
  }

  private RandomAccessFile moveToFile() throws IOException {
    File path = Files.createTempFile("massif-", ".tmp").toFile();
    RandomAccessFile opened = new RandomAccessFile(path, "rw");
    if (!path.delete()) {
      linked = path;
    }
    try {
      opened.write(heap);
      opened.setLength(size);
    } catch (IOException e) {
      opened.close();
      throw e;
    }
    heap = new byte[0];
    file = opened;
    return opened;
  }

  /// Shorter at the end of the file.
  synchronized byte[] read(long position, int length) throws IOException {
    requirePresent();
    byte[] bytes = new byte[Math.clamp(size - position, 0, length)];
    if (file != null) {
      file.seek(position);
      file.readFully(bytes);
    } else if (position < heap.length) {
      int stored = Math.min(bytes.length, heap.length - (int) position);
      System.arraycopy(heap, (int) position, bytes, 0, stored);
    }
    return bytes;
  }

  private void requirePresent() throws IOException {
    if (deleted) {
      throw new IOException("the file was deleted");
    }
  }

  synchronized void delete() throws IOException {
    deleted = true;
    heap = new byte[0];
    if (file != null) {
      file.close();
    }
    if (linked != null) {
      Files.deleteIfExists(linked.toPath());
    }
  }
}
