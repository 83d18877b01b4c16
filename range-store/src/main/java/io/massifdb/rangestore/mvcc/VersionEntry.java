package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.rangestore.versions.Version;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The layout of an entry of the [VersionTable]: generation (8), timestamp (8), length of the key
/// (4), key, then the version as the engine stores it. A key without any version has neither
/// timestamp nor version.
final class VersionEntry {
  private static final int TIMESTAMP = 8;
  private static final int KEY_LENGTH = 16;
  private static final int KEY = 20;

  /// The array's header, and its padding at most.
  private static final int OVERHEAD_BYTES = 24;

  private VersionEntry() {}

  static byte[] of(long generation, Key key, @Nullable Version version) {
    if (version == null) {
      return of(generation, key, Timestamp.ZERO, ByteBuffer.allocate(0));
    }
    byte[] stored = Version.encode(version.timestamp(), version.writer(), version.value());
    return of(generation, key, version.timestamp(), ByteBuffer.wrap(stored));
  }

  static byte[] of(long generation, Key key, Timestamp at, ByteBuffer stored) {
    return ByteBuffer.allocate(KEY + key.length() + stored.remaining())
        .putLong(generation)
        .putLong(at.value())
        .putInt(key.length())
        .put(key.bytes())
        .put(stored.duplicate())
        .array();
  }

  static boolean isOf(byte[] entry, long generation, Key key) {
    ByteBuffer view = ByteBuffer.wrap(entry);
    return view.getLong(0) == generation
        && Arrays.equals(entry, KEY, KEY + view.getInt(KEY_LENGTH), key.bytes(), 0, key.length());
  }

  static boolean isNewerThan(byte[] entry, Timestamp at) {
    return ByteBuffer.wrap(entry).getLong(TIMESTAMP) > at.value();
  }

  static boolean isDeletion(byte[] entry) {
    Version version = version(entry);
    return version != null && version.value() == null;
  }

  static @Nullable Version version(byte[] entry) {
    ByteBuffer view = ByteBuffer.wrap(entry);
    int from = KEY + view.getInt(KEY_LENGTH);
    return from == entry.length
        ? null
        : Version.decode(new Timestamp(view.getLong(TIMESTAMP)), entry, from);
  }

  static long heapBytes(byte @Nullable [] entry) {
    return entry == null ? 0 : entry.length + OVERHEAD_BYTES;
  }
}
