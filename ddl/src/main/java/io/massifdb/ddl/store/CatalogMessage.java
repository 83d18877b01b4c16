package io.massifdb.ddl.store;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// Tells another node of a catalog commit. The node answers with the byte 1 once it uses the new
/// version.
///
/// The encoding, in bytes: kind (1), version (8), unused (16), number of table ids (4), these ids
/// (8 each), base (8), number of changes (4). Each change has the lengths of its key and value (4
/// each; -1 for a deletion) and then their bytes. Only 0.2.0 sends table ids, and no node needs
/// them.
///
/// @param version the minimum version to use from now on
/// @param base the version that `changes` turn into `version`; a node at another version reads the
///   catalog instead
record CatalogMessage(long version, long base, List<KeyValue> changes) {
  static final byte[] DONE = {1};

  /// The kinds 2 and 3 are reserved: formats before 9 used them.
  private static final byte KIND = 1;

  private static final int UNUSED_BYTES = 16;

  static CatalogMessage of(CatalogCommit commit) {
    return new CatalogMessage(commit.after().version(), commit.before().version(), commit.writes());
  }

  byte[] encode() {
    int size = 41;
    for (KeyValue change : changes) {
      byte[] value = change.value();
      size += 8 + change.key().length() + (value == null ? 0 : value.length);
    }
    ByteBuffer buffer = ByteBuffer.allocate(size);
    buffer.put(KIND).putLong(version).put(new byte[UNUSED_BYTES]).putInt(0);
    buffer.putLong(base).putInt(changes.size());
    for (KeyValue change : changes) {
      byte[] value = change.value();
      buffer.putInt(change.key().length()).putInt(value == null ? -1 : value.length);
      buffer.put(change.key().bytes());
      if (value != null) {
        buffer.put(value);
      }
    }
    return buffer.array();
  }

  static CatalogMessage decode(byte[] bytes) {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    byte kind = buffer.get();
    if (kind != KIND) {
      throw new IllegalArgumentException("unknown catalog message: " + kind);
    }
    long version = buffer.getLong();
    var _ = take(buffer, UNUSED_BYTES);
    for (int tables = buffer.getInt(); tables > 0; tables--) {
      var _ = buffer.getLong();
    }
    long base = buffer.getLong();
    List<KeyValue> changes = new ArrayList<>();
    for (int count = buffer.getInt(); count > 0; count--) {
      int keyLength = buffer.getInt();
      int valueLength = buffer.getInt();
      byte[] key = take(buffer, keyLength);
      byte[] value = valueLength < 0 ? null : take(buffer, valueLength);
      changes.add(new KeyValue(new Key(key), value));
    }
    return new CatalogMessage(version, base, changes);
  }

  /// Allocates nothing for a length that the message cannot hold.
  private static byte[] take(ByteBuffer buffer, int length) {
    if (length < 0 || length > buffer.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] bytes = new byte[length];
    buffer.get(bytes);
    return bytes;
  }
}
