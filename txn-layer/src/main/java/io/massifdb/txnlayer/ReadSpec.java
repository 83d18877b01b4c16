package io.massifdb.txnlayer;

import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.WaitPolicy;
import org.jspecify.annotations.Nullable;

/// Describes a read of keys.
///
/// @param lock is taken even on an absent key, unless the purpose says otherwise. A row that
///   SKIP_LOCKED skips reads as absent
/// @param part the columns that a plain read uses, so that a change of others is no conflict; null
///   for all
public record ReadSpec(
    Purpose purpose,
    LockStrength lock,
    WaitPolicy waitPolicy,
    Visibility visibility,
    @Nullable PartOfRow part) {
  public static final ReadSpec PLAIN = locking(LockStrength.NONE, WaitPolicy.WAIT);

  public static final ReadSpec PRESENCE =
      of(Purpose.PRESENCE, LockStrength.NONE, WaitPolicy.WAIT, Visibility.PRESENT);

  /// A check of entries that an index backfill may have added above the read timestamp.
  public static final ReadSpec BESIDE_BUILD =
      of(Purpose.CHECK, LockStrength.EXCLUSIVE, WaitPolicy.WAIT, Visibility.PRESENT_OR_NEWER);

  /// What the caller does with the rows, which decides what the commit validates.
  public enum Purpose {
    /// The statement uses their values. It sees the writes of earlier statements.
    VALUE,

    /// Like VALUE, for rows that the statement locks in order to work on them. At READ COMMITTED
    /// only those are locked that exist at the snapshot. The read returns their newest versions
    /// under their current keys, which the caller must test again. A deleted row is absent, even if
    /// another row has its key now.
    FOLLOW,

    /// Like FOLLOW, for rows that were found by other columns, so that a missing one may still
    /// match under another key.
    FOLLOW_SEARCHED,

    /// A constraint check. It also sees the running statement's writes, and the commit validates it
    /// at every isolation level.
    CHECK,

    /// Like CHECK, but it locks and guards only absent keys. For an existing key it waits for a
    /// transaction that may remove it.
    CLAIM,

    /// A foreign key check, which learns only whether a row exists, and chooses its own lock. At
    /// every isolation level the rows must still exist at the commit, but their values may change.
    PRESENCE
  }

  /// The timestamp of the read.
  public enum Visibility {
    SNAPSHOT,

    /// At READ COMMITTED this is a second read timestamp, which advances when a lock meets a newer
    /// version while the statement keeps its snapshot (ADR 0098). At other levels it is the
    /// snapshot.
    PRESENT,

    /// Like PRESENT, but a newer version is no conflict even at REPEATABLE READ.
    PRESENT_OR_NEWER,

    /// A fresh timestamp, for a counter that transactions increment one after another at any
    /// isolation level. The snapshot stays, own writes are not seen, and the read is not validated.
    /// It takes one key.
    NEWEST
  }

  private static ReadSpec of(
      Purpose purpose, LockStrength lock, WaitPolicy waitPolicy, Visibility visibility) {
    return new ReadSpec(purpose, lock, waitPolicy, visibility, null);
  }

  public static ReadSpec locking(LockStrength lock, WaitPolicy waitPolicy) {
    return of(Purpose.VALUE, lock, waitPolicy, Visibility.SNAPSHOT);
  }

  public static ReadSpec ofPart(PartOfRow part) {
    return new ReadSpec(
        Purpose.VALUE, LockStrength.NONE, WaitPolicy.WAIT, Visibility.SNAPSHOT, part);
  }

  public static ReadSpec following(LockStrength lock, WaitPolicy waitPolicy, boolean searched) {
    Purpose purpose = searched ? Purpose.FOLLOW_SEARCHED : Purpose.FOLLOW;
    return of(purpose, lock, waitPolicy, Visibility.SNAPSHOT);
  }

  public static ReadSpec check(LockStrength lock, WaitPolicy waitPolicy) {
    return of(Purpose.CHECK, lock, waitPolicy, Visibility.SNAPSHOT);
  }

  public static ReadSpec claim(WaitPolicy waitPolicy) {
    return of(Purpose.CLAIM, LockStrength.NO_KEY_EXCLUSIVE, waitPolicy, Visibility.PRESENT);
  }

  public static ReadSpec newest(LockStrength lock) {
    return of(Purpose.VALUE, lock, WaitPolicy.WAIT, Visibility.NEWEST);
  }

  public ReadSpec atPresent() {
    return new ReadSpec(purpose, lock, waitPolicy, Visibility.PRESENT, part);
  }

  /// Whether the read serves a constraint, and not the statement's result.
  public boolean isCheck() {
    return switch (purpose) {
      case VALUE, FOLLOW, FOLLOW_SEARCHED -> false;
      case CHECK, CLAIM, PRESENCE -> true;
    };
  }

  /// Whether a mirror of the table could answer the read.
  public boolean isPlain() {
    return purpose == Purpose.VALUE
        && lock == LockStrength.NONE
        && visibility == Visibility.SNAPSHOT;
  }
}
