package io.massifdb.ddl.store;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Timestamp;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// A request from a node that changes the catalog to another node. The answer is one byte: 1 for
/// done, or 0 if transactions still block the change.
///
/// The encoding, in bytes: kind (1), version (8), nonce (8), now (8), number of tables (4), their
/// ids (8 each), base (8), number of changes (4). Each change has the lengths of its key and value
/// (4 each; -1 for a deletion) and then their bytes.
///
/// @param version for MOVE, the minimum version to use from now on
/// @param nonce identifies the change's fences; 0 if it has none
/// @param now an oracle timestamp; leases that expired before it are ignored
/// @param tables the tables that are being changed
/// @param base the version that `changes` turn into `version`; a node at another version reads the
///   catalog instead
record CatalogMessage(
    Kind kind,
    long version,
    long nonce,
    Timestamp now,
    Set<Long> tables,
    long base,
    List<KeyValue> changes) {
  static final byte[] DONE = {1};
  static final byte[] NOT_YET = {0};

  enum Kind {
    /// Install the version, lift the fences, and wait for the tables' users under older versions.
    MOVE(1),
    /// Fence the tables and wait for their users.
    FENCE(2),
    /// Lift the fences of an abandoned change.
    LIFT(3);

    private final byte code;

    Kind(int code) {
      this.code = (byte) code;
    }

    static Kind of(byte code) {
      return switch (code) {
        case 1 -> MOVE;
        case 2 -> FENCE;
        case 3 -> LIFT;
        default -> throw new IllegalArgumentException("unknown catalog message: " + code);
      };
    }
  }

  static CatalogMessage move(CatalogCommit commit, long nonce, Set<Long> tables) {
    return new CatalogMessage(
        Kind.MOVE,
        commit.after().version(),
        nonce,
        Timestamp.ZERO,
        tables,
        commit.before().version(),
        commit.writes());
  }

  static CatalogMessage fence(long nonce, Set<Long> tables) {
    return new CatalogMessage(
        Kind.FENCE, Long.MAX_VALUE, nonce, Timestamp.ZERO, tables, 0, List.of());
  }

  static CatalogMessage lift(long nonce) {
    return new CatalogMessage(Kind.LIFT, 0, nonce, Timestamp.ZERO, Set.of(), 0, List.of());
  }

  CatalogMessage at(Timestamp present) {
    return new CatalogMessage(kind, version, nonce, present, tables, base, changes);
  }

  byte[] encode() {
    int size = 41 + 8 * tables.size();
    for (KeyValue change : changes) {
      byte[] value = change.value();
      size += 8 + change.key().length() + (value == null ? 0 : value.length);
    }
    ByteBuffer buffer = ByteBuffer.allocate(size);
    buffer.put(kind.code).putLong(version).putLong(nonce).putLong(now.value());
    buffer.putInt(tables.size());
    tables.forEach(buffer::putLong);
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
    Kind kind = Kind.of(buffer.get());
    long version = buffer.getLong();
    long nonce = buffer.getLong();
    Timestamp now = new Timestamp(buffer.getLong());
    Set<Long> tables = new TreeSet<>();
    for (int count = buffer.getInt(); count > 0; count--) {
      tables.add(buffer.getLong());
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
    return new CatalogMessage(kind, version, nonce, now, tables, base, changes);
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
