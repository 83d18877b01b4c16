package io.massifdb.txnlayer.coordinator;

import static io.massifdb.txnlayer.coordinator.World.bytes;
import static io.massifdb.txnlayer.coordinator.World.key;
import static io.massifdb.txnlayer.coordinator.World.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.txnlayer.ConditionFailedException;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionRetryException;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// SELECT FOR UPDATE and then UPDATE: the row is read once.
@ExtendWith(InWorld.class)
class LockedRowsTest implements InWorld.Inhabited {
  private final World world = new World(11);

  @Override
  public World world() {
    return world;
  }

  @BeforeEach
  void fill() {
    world.write("a", "1");
    world.write("b", "1");
  }

  private static String read(Transaction transaction, String key, LockStrength lock) {
    return String.valueOf(
        text(
            transaction
                .reads()
                .read(List.of(key(key)), ReadSpec.locking(lock, WaitPolicy.WAIT))
                .value()));
  }

  /// The rounds that it takes.
  private int rounds(Runnable work) {
    world.ranges.log.clear();
    work.run();
    return world.ranges.log.size();
  }

  @Test
  void aLockedRowIsNotAskedForAgain() {
    Transaction transaction = world.begin();
    assertThat(read(transaction, "a", LockStrength.EXCLUSIVE)).isEqualTo("1");
    transaction.statements().begin();
    assertThat(
            rounds(() -> assertThat(read(transaction, "a", LockStrength.EXCLUSIVE)).isEqualTo("1")))
        .isZero();
    transaction.writes().put(key("a"), bytes("2"), transaction.readTimestamp());
    transaction.statements().begin();
    assertThat(
            rounds(() -> assertThat(read(transaction, "a", LockStrength.EXCLUSIVE)).isEqualTo("2")))
        .isZero();
    transaction.commit();
    assertThat(world.read("a")).isEqualTo("2");
  }

  @Test
  void aStrongerLockIsTaken() {
    Transaction transaction = world.begin();
    read(transaction, "a", LockStrength.SHARED);
    assertThat(rounds(() -> read(transaction, "a", LockStrength.SHARED))).isZero();
    assertThat(rounds(() -> read(transaction, "a", LockStrength.EXCLUSIVE))).isEqualTo(1);
    assertThat(rounds(() -> read(transaction, "a", LockStrength.SHARED))).isZero();
    transaction.rollback();
  }

  /// The client may tell another at once to take the row with SKIP LOCKED.
  @Test
  void anEndWithoutWritesReturnsWhenItsLocksAreGone() {
    for (Consumer<Transaction> end :
        List.<Consumer<Transaction>>of(Transaction::rollback, Transaction::commit)) {
      Transaction transaction = world.begin();
      read(transaction, "a", LockStrength.EXCLUSIVE);
      world.ranges.log.clear();
      end.accept(transaction);
      assertThat(world.ranges.log)
          .singleElement()
          .satisfies(batch ->
              assertThat(batch.requests()).hasOnlyElementsOfType(Request.ReleaseLocks.class));
    }
  }

  /// Seed 511541 of the simulation: after SELECT FOR UPDATE and a lost lock the UPDATE found the
  /// row with the value that it was to get, and wrote nothing; so nothing was validated.
  @Test
  void anUpdateWithoutAChangeDoesNotHideALostLock() {
    statementsAroundALostLock(false);
  }

  @Test
  void theNextStatementOfReadCommittedDoesNotHideALostLock() {
    statementsAroundALostLock(true);
  }

  private void statementsAroundALostLock(boolean writes) {
    Transaction transaction = world.begin(IsolationLevel.READ_COMMITTED);
    transaction.statements().begin();
    assertThat(read(transaction, "a", LockStrength.EXCLUSIVE)).isEqualTo("1");
    world.write("a", "2");
    transaction.statements().begin();
    assertThat(read(transaction, "a", LockStrength.EXCLUSIVE)).isEqualTo("2");
    if (writes) {
      transaction.writes().put(key("a"), bytes("2"), transaction.readTimestamp());
    }
    assertThatThrownBy(transaction::commit).isInstanceOf(TransactionRetryException.class);
  }

  /// The model of the ranges keeps no locks: all of them are lost.
  @Test
  void aRowThatChangedUnderALostLockFailsTheCommit() {
    Transaction transaction = world.begin();
    read(transaction, "a", LockStrength.EXCLUSIVE);
    world.write("a", "9");
    transaction.statements().begin();
    assertThat(read(transaction, "a", LockStrength.EXCLUSIVE)).isEqualTo("1");
    transaction.writes().put(key("a"), bytes("2"), transaction.readTimestamp());
    assertThatThrownBy(transaction::commit).isInstanceOf(TransactionRetryException.class);
    assertThat(world.read("a")).isEqualTo("9");
  }

  /// Seed 300104 of the simulation: 23505 at COMMIT of an INSERT ... ON CONFLICT.
  @Test
  void aRowThatCameUnderALostLockIsAConflictAndNoDuplicate() {
    for (IsolationLevel level : IsolationLevel.values()) {
      Transaction transaction = world.begin(level);
      transaction.statements().begin();
      assertThat(read(transaction, "c" + level, LockStrength.EXCLUSIVE)).isEqualTo("null");
      transaction.writes().insert(key("c" + level), bytes("2"));
      world.write("c" + level, "9");
      assertThatThrownBy(transaction::commit).isInstanceOf(TransactionRetryException.class);
      assertThat(world.read("c" + level)).isEqualTo("9");
    }
  }

  @Test
  void aLockedKeyWithoutARowIsNotAskedForAgain() {
    Transaction transaction = world.begin();
    assertThat(read(transaction, "c", LockStrength.EXCLUSIVE)).isEqualTo("null");
    assertThat(
            rounds(() ->
                assertThat(
                        transaction
                            .reads()
                            .read(
                                List.of(key("c")),
                                ReadSpec.check(LockStrength.EXCLUSIVE, WaitPolicy.WAIT))
                            .values())
                    .containsExactly((byte[]) null)))
        .isZero();
    transaction.writes().insert(key("c"), bytes("2"));
    assertThat(read(transaction, "c", LockStrength.EXCLUSIVE)).isEqualTo("null");
    transaction.commit();
    assertThat(world.read("c")).isEqualTo("2");
  }

  @Test
  void whatWasLockedHoldsWhereTheSnapshotMoves() {
    Transaction transaction = world.begin();
    read(transaction, "a", LockStrength.EXCLUSIVE);
    world.write("b", "2");
    assertThat(read(transaction, "b", LockStrength.EXCLUSIVE)).isEqualTo("2");
    assertThat(
            rounds(() -> assertThat(read(transaction, "a", LockStrength.EXCLUSIVE)).isEqualTo("1")))
        .isZero();
    transaction.writes().put(key("a"), bytes("3"), transaction.readTimestamp());
    transaction.commit();
    assertThat(world.read("a")).isEqualTo("3");
  }

  @Test
  void atReadCommittedEachStatementReadsAnew() {
    Transaction transaction = world.begin(IsolationLevel.READ_COMMITTED);
    transaction.statements().begin();
    read(transaction, "a", LockStrength.EXCLUSIVE);
    world.write("a", "9");
    transaction.statements().begin();
    assertThat(read(transaction, "a", LockStrength.EXCLUSIVE)).isEqualTo("9");
    transaction.rollback();
  }

  /// The ranges of this world keep no locks, so the first attempt's lock counts as lost.
  @Test
  void aRestartedStatementDoesNotTakeTheRowsOfItsFirstAttempt() {
    Transaction transaction = world.begin();
    transaction.statements().begin();
    assertThat(read(transaction, "a", LockStrength.NO_KEY_EXCLUSIVE)).isEqualTo("1");
    world.write("a", "2");
    transaction.statements().restart();
    transaction.reads().moveSnapshot();
    assertThat(read(transaction, "a", LockStrength.NO_KEY_EXCLUSIVE)).isEqualTo("2");
  }

  @Test
  void aKeyThatWasLockedWhileAbsentIsTakenByAFlushedInsert() {
    Transaction transaction = world.begin();
    assertThat(
            transaction
                .reads()
                .read(List.of(key("c")), ReadSpec.locking(LockStrength.EXCLUSIVE, WaitPolicy.WAIT))
                .value())
        .isNull();
    transaction.writes().insert(key("c"), bytes("1"));
    transaction.writes().flush();
    transaction.writes().insert(key("c"), bytes("2"));
    assertThatThrownBy(transaction::commit).isInstanceOf(ConditionFailedException.class);
  }
}
