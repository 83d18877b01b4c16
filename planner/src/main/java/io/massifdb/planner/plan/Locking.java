package io.massifdb.planner.plan;

import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.sqlfrontend.tree.RowLock;

/// Whether a read locks the rows that it delivers, and what it does about other transactions'
/// locks.
public record Locking(LockStrength strength, WaitPolicy waitPolicy) {
  public static final Locking NONE = new Locking(LockStrength.NONE, WaitPolicy.WAIT);
  public static final Locking EXCLUSIVE = new Locking(LockStrength.EXCLUSIVE, WaitPolicy.WAIT);

  /// The lock for a key that is written but not removed.
  public static final Locking TO_WRITE =
      new Locking(LockStrength.NO_KEY_EXCLUSIVE, WaitPolicy.WAIT);

  public static Locking of(RowLock lock) {
    LockStrength strength =
        switch (lock.strength()) {
          case UPDATE -> LockStrength.EXCLUSIVE;
          case NO_KEY_UPDATE -> LockStrength.NO_KEY_EXCLUSIVE;
          case SHARE -> LockStrength.SHARED;
          case KEY_SHARE -> LockStrength.KEY_SHARED;
        };
    WaitPolicy wait =
        switch (lock.waiting()) {
          case BLOCK -> WaitPolicy.WAIT;
          case NOWAIT -> WaitPolicy.NO_WAIT;
          case SKIP_LOCKED -> WaitPolicy.SKIP_LOCKED;
        };
    return new Locking(strength, wait);
  }

  /// Returns the locking of the read that finds the rows to lock. Under SKIP LOCKED that read is
  /// not validated, because it does not rely on seeing every row; otherwise the workers of a queue
  /// would conflict with each other.
  public Locking ofCandidates() {
    return skips() ? new Locking(LockStrength.NONE, waitPolicy) : NONE;
  }

  public boolean skips() {
    return waitPolicy == WaitPolicy.SKIP_LOCKED;
  }

  public boolean locks() {
    return strength != LockStrength.NONE;
  }
}
