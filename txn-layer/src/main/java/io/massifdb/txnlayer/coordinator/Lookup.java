package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.LockCondition;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.txnlayer.PartOfRow;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// One read of keys on its way through the [RowSources] to the ranges. Each of them answers some of
/// the keys that are still open.
final class Lookup {
  final List<Key> keys;
  final Spec spec;

  /// The read sees the transaction's writes up to this position.
  final int position;

  /// In the order of the keys; null for a key that has no row, or is open.
  final byte[] @Nullable [] values;

  private List<Integer> open;

  /// @param check whether the read is validated at every isolation level
  /// @param part the columns that the caller uses, or null for all
  record Spec(
      LockStrength lock,
      WaitPolicy waitPolicy,
      boolean check,
      boolean presenceOnly,
      @Nullable PartOfRow part,
      LockCondition condition) {
    Spec(LockStrength lock, WaitPolicy waitPolicy, boolean check, boolean presenceOnly) {
      this(lock, waitPolicy, check, presenceOnly, null, LockCondition.ALWAYS);
    }

    /// A key that was written without a lock still needs one, unless it is only checked as a
    /// parent.
    boolean locksOwnWrites() {
      return lock != LockStrength.NONE && !presenceOnly;
    }

    /// Whether the lock keeps others from changing the row, or from inserting it.
    boolean keepsValues() {
      return stopsUpdates() && condition == LockCondition.ALWAYS;
    }

    /// Whether the lock keeps others from changing a row that has stayed at its key.
    boolean keepsSameRow() {
      return stopsUpdates() && condition == LockCondition.IF_SAME_ROW;
    }

    private boolean stopsUpdates() {
      return lock != LockStrength.NONE && lock != LockStrength.KEY_SHARED;
    }

    boolean isPlain() {
      return lock == LockStrength.NONE && waitPolicy == WaitPolicy.WAIT && !check;
    }
  }

  Lookup(List<Key> keys, Spec spec, int position) {
    this.keys = keys;
    this.spec = spec;
    this.position = position;
    this.values = new byte[keys.size()] @Nullable [];
    reopen();
  }

  /// Returns the indexes of the keys that have no answer yet.
  List<Integer> open() {
    return open;
  }

  void leaveOpen(List<Integer> indexes) {
    open = indexes;
  }

  /// Makes all keys open.
  void reopen() {
    open = new ArrayList<>(keys.size());
    for (int i = 0; i < keys.size(); i++) {
      open.add(i);
    }
  }

  /// Offers the index of each open key, in order, to a source that returns whether it has answered.
  void offer(IntPredicate source) {
    open.removeIf(source::test);
  }

  List<Key> openKeys() {
    return open.stream().map(keys::get).toList();
  }

  List<byte @Nullable []> values() {
    return Arrays.asList(values);
  }
}
