package io.massifdb.rangestore.engine.encrypted;

import io.massifdb.kvapi.encryption.FileKey;
import io.massifdb.kvapi.encryption.KeyRing;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/// RocksDB's `BlockAccessCipherStream`, of which each open file has one. RocksDB calls it once for
/// each buffer that it reads or writes. Thread-safe.
final class CipherStreams {
  private static final int METHODS = 8;
  private static final int DELETING_DESTRUCTOR = 1;
  private static final int ENCRYPT = 3;
  private static final int DECRYPT = 4;

  /// The end of a file that may not be written.
  private static final long SEALED = -1;

  /// @param end the only offset at which the key may still encrypt
  private record Stream(FileKey key, AtomicLong end) {}

  private static final Map<Long, Stream> OPEN = new ConcurrentHashMap<>();
  private static final long TABLE = table();

  private CipherStreams() {}

  /// Only the methods that this class replaces call the others of the base class.
  private static long table() {
    VirtualTable table =
        new VirtualTable(
            VirtualTable.exported("_ZTVN7rocksdb23BlockAccessCipherStreamE"), METHODS, 0);
    table.setDestructor(DELETING_DESTRUCTOR, CipherStreams::delete);
    table.setMethod(
        ENCRYPT,
        (status, self, offset, data, length, _) -> {
          encrypt(self, offset, data, length);
          VirtualTable.succeed(status);
        });
    table.setMethod(
        DECRYPT,
        (status, self, offset, data, length, _) -> {
          apply(stream(self).key(), offset, data, length);
          VirtualTable.succeed(status);
        });
    return table.pointer();
  }

  /// Returns a C++ object, which RocksDB deletes.
  ///
  /// @param isNew whether the key has encrypted nothing yet; otherwise the stream only decrypts
  static long create(FileKey key, boolean isNew) {
    long self = Native.allocate(Native.WORD);
    Native.setWord(self, TABLE);
    OPEN.put(self, new Stream(key, new AtomicLong(isNew ? KeyRing.HEADER_BYTES : SEALED)));
    return self;
  }

  static void delete(long self) {
    OPEN.remove(self);
    Native.free(self);
  }

  static int openCount() {
    return OPEN.size();
  }

  private static Stream stream(long self) {
    return Objects.requireNonNull(OPEN.get(self));
  }

  /// Two contents under one key stream would give both away. RocksDB only appends, and this check
  /// makes sure of it.
  static void encrypt(long self, long offset, long data, long length) {
    Stream stream = stream(self);
    if (!stream.end().compareAndSet(offset, offset + length)) {
      throw new IllegalStateException("RocksDB may only append to a file that it has created");
    }
    apply(stream.key(), offset, data, length);
  }

  /// @param offset counts the header, as RocksDB does
  private static void apply(FileKey key, long offset, long data, long length) {
    key.apply(offset - KeyRing.HEADER_BYTES, Native.segment(data, length));
  }
}
