package io.massifdb.sqllocks.lock;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.UUID;

/// Identifies what is locked.
///
/// @param scope the database of an advisory lock, the object within which a name is unique, or the
///   first id of a reservation
public record LockName(Kind kind, long scope, long id) {
  static final Key LOCKS = Key.of(0x01, 0x7B);

  /// The size of the aligned blocks of ids that one reservation can cover.
  private static final long RESERVED_IDS = 64;

  public enum Kind {
    /// The mirrors that gateways keep of a table with `local_reads` (R14).
    MIRRORS(0),
    /// A table, a view or another object of the catalog.
    OBJECT(1),
    /// The list of a table's partitions, on which a transaction with a fixed snapshot relies. For a
    /// leaf partition it is its membership in the parent, on which new references to its rows rely.
    PARTITIONS(2),
    /// An object's descriptor, which only one transaction may change at a time.
    DEFINITION(3),
    /// The hash of a name that a transaction gives to an object.
    NAME(4),
    ADVISORY(5),
    /// An advisory lock on two numbers of 32 bits.
    ADVISORY_PAIR(6);

    private final int code;

    Kind(int code) {
      this.code = code;
    }
  }

  /// The queue keys of the kinds that have a fast path.
  static final KeySpan WITH_FAST_PATH =
      new KeySpan(LOCKS, Keys.append(LOCKS, new byte[] {(byte) Kind.DEFINITION.code}));

  public static LockName object(long id) {
    return new LockName(Kind.OBJECT, 0, id);
  }

  public static LockName partitions(long tableId) {
    return new LockName(Kind.PARTITIONS, 0, tableId);
  }

  /// The lock that stands for a database's sessions. It reuses a kind that older nodes know; no
  /// table has a database's id.
  public static LockName sessions(long databaseId) {
    return new LockName(Kind.PARTITIONS, 0, databaseId);
  }

  public static LockName mirrors(long tableId) {
    return new LockName(Kind.MIRRORS, 0, tableId);
  }

  public static LockName definition(long id) {
    return new LockName(Kind.DEFINITION, 0, id);
  }

  public static LockName name(long scope, String name) {
    return new LockName(
        Kind.NAME,
        scope,
        UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits());
  }

  public static LockName advisory(long databaseId, boolean pair, long number) {
    return new LockName(pair ? Kind.ADVISORY_PAIR : Kind.ADVISORY, databaseId, number);
  }

  /// The claim by which a node reserves the locks of its new objects ([Reservations]). It covers
  /// the ids from this one to the end of its block.
  static LockName reservation(long firstId) {
    return new LockName(Kind.OBJECT, firstId, blockOf(firstId));
  }

  static long blockOf(long id) {
    return id / RESERVED_IDS;
  }

  boolean isReservation() {
    return kind == Kind.OBJECT && scope != 0;
  }

  /// Mirrors cannot be reserved, because gateways watch their lock without taking it.
  boolean isReservable() {
    return scope == 0
        && (kind == Kind.OBJECT || kind == Kind.PARTITIONS || kind == Kind.DEFINITION);
  }

  /// Whether this reservation covers the lock.
  boolean covers(LockName lock) {
    return lock.isReservable() && id == blockOf(lock.id) && scope <= lock.id;
  }

  public LockRequest in(LockMode mode) {
    return new LockRequest(this, mode);
  }

  public boolean isAdvisory() {
    return kind == Kind.ADVISORY || kind == Kind.ADVISORY_PAIR;
  }

  /// Whether queries and DML take this lock.
  public boolean hasFastPath() {
    return kind == Kind.OBJECT || kind == Kind.PARTITIONS || kind == Kind.MIRRORS;
  }

  /// Returns the key of the lock's queue in the system range.
  public Key key() {
    return Keys.append(
        LOCKS, ByteBuffer.allocate(17).put((byte) kind.code).putLong(scope).putLong(id).array());
  }

  public static LockName of(Key key) {
    ByteBuffer rest = ByteBuffer.wrap(key.bytes()).position(LOCKS.length());
    int code = rest.get();
    return new LockName(
        Arrays.stream(Kind.values()).filter(it -> it.code == code).findFirst().orElseThrow(),
        rest.getLong(),
        rest.getLong());
  }
}
