package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.txnlayer.Claims;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.TransactionChecks;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Implements [TransactionChecks]. Confined to the transaction's thread.
final class ConstraintChecks implements TransactionChecks {
  private final Timestamps timestamps;
  private final WriteSet writes;
  private final ReadSet reads;
  private final HeldLocks locks;
  private final MirrorReads mirrors;
  private final MergedReads reader;
  private final StatementControl control;

  ConstraintChecks(
      Timestamps timestamps,
      WriteSet writes,
      ReadSet reads,
      HeldLocks locks,
      MirrorReads mirrors,
      MergedReads reader,
      StatementControl control) {
    this.timestamps = timestamps;
    this.writes = writes;
    this.reads = reads;
    this.locks = locks;
    this.mirrors = mirrors;
    this.reader = reader;
    this.control = control;
  }

  @Override
  public Claims claims() {
    return new ClaimsSince(locks.step(), timestamps.moves());
  }

  private final class ClaimsSince implements Claims {
    private final long step;
    private final long moves;

    ClaimsSince(long step, long moves) {
      this.step = step;
      this.moves = moves;
    }

    @Override
    public boolean haveMoved() {
      return timestamps.moves() != moves;
    }

    @Override
    public void giveBackAll() {
      control.unlockSince(step);
    }

    @Override
    public void giveBackUnwritten(List<Key> keys) {
      locks.releaseNew(keys.stream().filter(key -> !writes.isBuffered(key)).toList(), step);
    }

    @Override
    public boolean upgrade(List<Key> rows, Set<Key> leaving) {
      return timestamps.atPresent(
          () -> new LockUpgrade(reader, control, timestamps, locks, leaving, step).run(rows));
    }
  }

  @Override
  public boolean awaitDeparture(Key row, Predicate<byte[]> isInTheWay) {
    // A check that the commit repeats reads at a timestamp that cannot move.
    if (timestamps.isFixed() || writes.isBuffered(row)) {
      return false;
    }
    List<Key> keys = List.of(row);
    Predicate<ReadSpec> stays =
        spec -> {
          byte[] value = reader.read(keys, spec).value();
          return value != null && isInTheWay.test(value);
        };
    Claims claims = claims();
    // A claim waits for the writer, but advances the snapshot only past a deletion. A shared lock
    // advances it past an update too, so it is taken only if that update matters.
    boolean leaves =
        !stays.test(ReadSpec.claim(WaitPolicy.WAIT))
            || (!stays.test(ReadSpec.newest(LockStrength.NONE))
                && !stays.test(ReadSpec.check(LockStrength.SHARED, WaitPolicy.WAIT).atPresent()));
    claims.giveBackUnwritten(keys);
    return leaves;
  }

  @Override
  public boolean failIfGone(List<Key> parents, Supplier<? extends RuntimeException> violation) {
    return mirrors.failIfGone(parents, violation);
  }

  @Override
  public List<Boolean> forgetGone(List<Key> parents) {
    if (mirrors.stillHasAll(parents)) {
      return Collections.nCopies(parents.size(), true);
    }
    control.begin();
    List<Boolean> present =
        reader.read(parents, ReadSpec.PLAIN).values().stream().map(Objects::nonNull).toList();
    for (int i = 0; i < parents.size(); i++) {
      if (!present.get(i)) {
        reads.forgetParent(parents.get(i));
      }
    }
    return present;
  }

  @Override
  public void checkRepeatably(Runnable check, Runnable again) {
    reads.checks().run(check, again);
  }

  @Override
  public void guardRepeatably(Runnable check, int rows, @Nullable Runnable again) {
    reads.checks().runGuarding(check, rows, again);
  }

  @Override
  public void replaceChecksByGuards() {
    reads.checks().replaceByGuards();
  }
}
