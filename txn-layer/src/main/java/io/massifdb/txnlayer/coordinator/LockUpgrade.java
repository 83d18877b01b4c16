package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.txnlayer.LockNotAvailableException;
import io.massifdb.txnlayer.ReadSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Implements [io.massifdb.txnlayer.Claims#upgrade]. It must run inside [Timestamps#atPresent], on
/// the transaction's thread.
record LockUpgrade(
    MergedReads reader,
    StatementControl control,
    Timestamps timestamps,
    HeldLocks locks,
    Set<Key> leaving,
    long step) {
  boolean run(List<Key> rows) {
    List<Key> rest = rows.subList(upgradeWhileFree(rows), rows.size());
    while (!rest.isEmpty()) {
      timestamps.advancePresent();
      List<byte @Nullable []> before = reader.read(rest, ReadSpec.PLAIN).values();
      locks.withdraw(rest, step);
      List<@Nullable KeyValue> after =
          new ArrayList<>(lock(rest.subList(0, 1), LockStrength.EXCLUSIVE));
      List<Key> later = rest.subList(1, rest.size());
      after.addAll(lock(later, LockStrength.NO_KEY_EXCLUSIVE));
      for (int i = 0; i < rest.size(); i++) {
        KeyValue row = after.get(i);
        if (row == null
            || !row.key().equals(rest.get(i))
            || !Arrays.equals(row.value(), before.get(i))) {
          return false;
        }
      }
      rest = later.subList(upgradeWhileFree(later), later.size());
    }
    return true;
  }

  private List<@Nullable KeyValue> lock(List<Key> keys, LockStrength strength) {
    return reader
        .read(keys, ReadSpec.following(strength, WaitPolicy.WAIT, /* searched= */ false))
        .pairs();
  }

  /// Upgrades locks until one would have to wait, and returns the number of rows before that one.
  private int upgradeWhileFree(List<Key> rows) {
    long begun = locks.step();
    try {
      var _ =
          reader.read(
              rows.stream().filter(leaving::contains).toList(),
              ReadSpec.check(LockStrength.EXCLUSIVE, WaitPolicy.NO_WAIT));
      return rows.size();
    } catch (LockNotAvailableException _) {
      control.unlockSince(begun);
    }
    int half = rows.size() / 2;
    if (half == 0) {
      return 0;
    }
    int free = upgradeWhileFree(rows.subList(0, half));
    return free < half ? free : half + upgradeWhileFree(rows.subList(half, rows.size()));
  }
}
