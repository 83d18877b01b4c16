package io.massifdb.kvapi.encryption;

import static io.massifdb.kvapi.encryption.KeyRing.HEADER_BYTES;

import io.massifdb.kvapi.seam.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Encrypts every file that lies in a folder: the Raft log, staged snapshots and spill files. The
/// files at the top, such as `format` and `identity`, hold no data of users and pass through.
///
/// No key encrypts an offset twice, which would let two images of the disk give both contents away:
///
/// - An open file accepts writes only in ascending order.
/// - A recycled file gets a new key, which also makes its old content unreadable.
/// - The first write to a reopened file goes to a copy under a new key, because a crash may have
///   left a torn write anywhere behind the position. The copy drops what followed the position.
///
/// A file that is preallocated, recycled or copied gets its name only when its header is durable.
/// So the log never takes a damaged header for a write that a crash has torn. Bytes that were never
/// written read as noise, not as zeroes.
public final class EncryptedDisk implements Disk {
  /// Ends the name of a file that a crash may have left incomplete, and that nothing reads.
  public static final String UNFINISHED = ".new";

  private static final int STEP_BYTES = 256 << 10;

  private final Disk disk;
  private final KeyRing ring;

  private EncryptedDisk(Disk disk, KeyRing ring) {
    this.disk = disk;
    this.ring = ring;
  }

  /// Returns the disk itself if there is no ring.
  public static Disk over(Disk disk, @Nullable KeyRing ring) {
    return ring == null ? disk : new EncryptedDisk(disk, ring);
  }

  private static boolean isPlain(String name) {
    return name.indexOf('/') < 0;
  }

  @Override
  public AppendFile create(String name, long preallocateBytes) throws IOException {
    if (isPlain(name)) {
      return disk.create(name, preallocateBytes);
    }
    if (preallocateBytes == 0) {
      return withNewKey(disk.create(name, 0));
    }
    String unfinished = name + UNFINISHED;
    return named(
        withNewKey(disk.create(unfinished, HEADER_BYTES + preallocateBytes)), unfinished, name);
  }

  @Override
  public AppendFile recycle(String from, String to) throws IOException {
    return isPlain(to) ? disk.recycle(from, to) : named(withNewKey(disk.open(from)), from, to);
  }

  private KeyedFile withNewKey(AppendFile file) throws IOException {
    FileKey key = ring.newFileKey();
    try {
      file.write(0, ByteBuffer.wrap(key.header()));
    } catch (IOException e) {
      file.close();
      throw e;
    }
    return new KeyedFile(file, key);
  }

  private KeyedFile named(KeyedFile file, String from, String to) throws IOException {
    try {
      file.sync();
      disk.rename(from, to);
    } catch (IOException e) {
      file.close();
      throw e;
    }
    return file;
  }

  @Override
  public AppendFile open(String name) throws IOException {
    if (isPlain(name)) {
      return disk.open(name);
    }
    FileKey key = keyOf(name);
    return new ReopenedFile(name, new KeyedFile(disk.open(name), key));
  }

  private FileKey keyOf(String name) throws IOException {
    return ring.open(disk.read(name, 0, HEADER_BYTES), name);
  }

  @Override
  public byte[] read(String name) throws IOException {
    return isPlain(name) ? disk.read(name) : read(name, 0, Math.toIntExact(size(name)));
  }

  @Override
  public byte[] read(String name, long offset, int length) throws IOException {
    if (isPlain(name)) {
      return disk.read(name, offset, length);
    }
    FileKey key = keyOf(name);
    byte[] bytes = disk.read(name, HEADER_BYTES + offset, length);
    key.apply(offset, bytes, 0, bytes.length);
    return bytes;
  }

  @Override
  public long size(String name) throws IOException {
    return isPlain(name) ? disk.size(name) : Math.max(0, disk.size(name) - HEADER_BYTES);
  }

  @Override
  public boolean exists(String name) throws IOException {
    return disk.exists(name);
  }

  @Override
  public List<String> list(String directory) throws IOException {
    return disk.list(directory);
  }

  @Override
  public void delete(String name) throws IOException {
    disk.delete(name);
  }

  @Override
  public void rename(String from, String to) throws IOException {
    if (isPlain(from) != isPlain(to)) {
      throw new AssertionError("only one of %s and %s is encrypted".formatted(from, to));
    }
    disk.rename(from, to);
  }

  @Override
  public void syncDirectory(String directory) throws IOException {
    disk.syncDirectory(directory);
  }

  @Override
  public void createDirectories(String directory) throws IOException {
    disk.createDirectories(directory);
  }

  @Override
  public Optional<Space> space() throws IOException {
    return disk.space();
  }

  @Override
  public OptionalLong usedBytes() throws IOException {
    return disk.usedBytes();
  }

  private static final class KeyedFile implements AppendFile {
    private final AppendFile file;
    private final FileKey key;

    /// The key has encrypted nothing from here on.
    private long unused;

    KeyedFile(AppendFile file, FileKey key) {
      this.file = file;
      this.key = key;
    }

    @Override
    public void write(long position, ByteBuffer bytes) throws IOException {
      if (position < unused) {
        throw new IOException("an encrypted file cannot be overwritten at byte " + position);
      }
      unused = position + bytes.remaining();
      byte[] step = new byte[Math.min(bytes.remaining(), STEP_BYTES)];
      for (long at = position; bytes.hasRemaining(); ) {
        int count = Math.min(bytes.remaining(), step.length);
        bytes.get(step, 0, count);
        key.apply(at, step, 0, count);
        file.write(HEADER_BYTES + at, ByteBuffer.wrap(step, 0, count));
        at += count;
      }
    }

    @Override
    public byte[] read(long position, int length) throws IOException {
      byte[] bytes = file.read(HEADER_BYTES + position, length);
      key.apply(position, bytes, 0, bytes.length);
      return bytes;
    }

    @Override
    public void sync() throws IOException {
      file.sync();
    }

    @Override
    public void truncate(long size) throws IOException {
      file.truncate(HEADER_BYTES + size);
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }

  /// An existing file, which moves to a new key at its first write.
  private final class ReopenedFile implements AppendFile {
    private final String name;
    private KeyedFile file;
    private boolean copied;

    ReopenedFile(String name, KeyedFile file) {
      this.name = name;
      this.file = file;
    }

    @Override
    public void write(long position, ByteBuffer bytes) throws IOException {
      if (copied) {
        file.write(position, bytes);
        return;
      }
      String unfinished = name + UNFINISHED;
      KeyedFile copy = withNewKey(disk.create(unfinished, disk.size(name)));
      try {
        for (long at = 0; at < position; at += STEP_BYTES) {
          copy.write(at, ByteBuffer.wrap(file.read(at, (int) Math.min(STEP_BYTES, position - at))));
        }
        copy.write(position, bytes);
      } catch (IOException e) {
        copy.close();
        throw e;
      }
      KeyedFile old = file;
      file = named(copy, unfinished, name);
      copied = true;
      old.close();
    }

    @Override
    public byte[] read(long position, int length) throws IOException {
      return file.read(position, length);
    }

    /// Also makes the name of a copy durable, be it of this process or of a killed one.
    @Override
    public void sync() throws IOException {
      file.sync();
      disk.syncDirectory(name.substring(0, name.lastIndexOf('/')));
    }

    @Override
    public void truncate(long size) throws IOException {
      file.truncate(size);
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }
}
