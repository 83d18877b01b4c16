package io.massifdb.execution.spill;

import io.massifdb.expression.codec.BatchCodec;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.seam.Disk.AppendFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/// A sequence of batches on disk, written once and then read any number of times. Each batch is
/// stored as its length (4 bytes, big-endian) followed by its `BatchCodec` encoding. Confined to
/// one query's thread.
public final class SpillFile implements AutoCloseable {
  private static final int BUFFER_BYTES = 256 << 10;

  private final SpillSpace space;
  private final String name;
  private final AppendFile file;
  private final List<SqlType> types;
  private ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
  private long written;
  private long rows;
  private boolean closed;

  SpillFile(SpillSpace space, String name, AppendFile file, List<SqlType> types) {
    this.space = space;
    this.name = name;
    this.file = file;
    this.types = types;
  }

  public List<SqlType> types() {
    return types;
  }

  public long rows() {
    return rows;
  }

  public long bytes() {
    return written + buffer.position();
  }

  /// Appends the selected rows.
  public void append(Batch batch) {
    byte[] encoded = BatchCodec.encode(batch);
    rows += batch.size();
    if (buffer.remaining() < encoded.length + 4) {
      flush();
    }
    if (buffer.remaining() >= encoded.length + 4) {
      buffer.putInt(encoded.length).put(encoded);
    } else {
      ByteBuffer large = ByteBuffer.allocate(encoded.length + 4);
      write(large.putInt(encoded.length).put(encoded).flip());
    }
  }

  private void flush() {
    write(buffer.flip());
    buffer.clear();
  }

  private void write(ByteBuffer bytes) {
    int length = bytes.remaining();
    if (length == 0) {
      return;
    }
    space.reserve(length);
    long position = written;
    // Count before writing, so that the reserved space is released on close even if the write
    // fails.
    written += length;
    try {
      file.write(position, bytes);
    } catch (IOException e) {
      throw SpillSpace.failed(e);
    }
  }

  /// Flushes and frees the buffer, because a sort may have thousands of finished runs.
  public void finish() {
    flush();
    buffer = ByteBuffer.allocate(0);
  }

  public SpillReader reader() {
    flush();
    return new SpillReader(file, written, types);
  }

  /// Reads the batch that was appended when [#bytes] returned `position`. Call it only after
  /// [#finish].
  Batch read(long position) {
    try {
      int length = ByteBuffer.wrap(file.read(position, 4)).getInt();
      return BatchCodec.decode(file.read(position + 4, length), types);
    } catch (IOException e) {
      throw SpillSpace.failed(e);
    }
  }

  /// Removes the file.
  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    try {
      file.close();
    } catch (IOException e) {
      throw SpillSpace.failed(e);
    } finally {
      space.remove(name, written);
    }
  }
}
