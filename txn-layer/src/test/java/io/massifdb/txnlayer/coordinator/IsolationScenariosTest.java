package io.massifdb.txnlayer.coordinator;

import static io.massifdb.txnlayer.coordinator.World.bytes;
import static io.massifdb.txnlayer.coordinator.World.key;
import static io.massifdb.txnlayer.coordinator.World.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.txnlayer.CommitResult;
import io.massifdb.txnlayer.FoundRows;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.Savepoint;
import io.massifdb.txnlayer.ScanCursor;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.StatementRetryException;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionException;
import io.massifdb.txnlayer.TransactionLimits;
import io.massifdb.txnlayer.TransactionRetryException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Guards and isolation levels, and what is left when all is over. The ranges of this world keep no
/// locks: every lock counts as lost.
@ExtendWith(InWorld.class)
class IsolationScenariosTest implements InWorld.Inhabited {
  private static final List<IsolationLevel> LEVELS = List.of(IsolationLevel.values());

  private final World world = new World(23, TransactionLimits.DEFAULT.withBuffer(4_000));

  @Override
  public World world() {
    return world;
  }

  @Test
  void f31ARowReadUnderALostLockIsNotOverwrittenAtReadCommitted() {
    world.write("n", "5");
    Transaction transaction = world.begin(IsolationLevel.READ_COMMITTED);
    transaction.statements().begin();
    transaction
        .reads()
        .read(List.of(key("n")), ReadSpec.locking(LockStrength.EXCLUSIVE, WaitPolicy.WAIT))
        .value();
    world.write("n", "6");
    transaction.statements().begin();
    transaction.writes().put(key("other"), bytes("5+1"), null);
    assertThatThrownBy(transaction::commit).isInstanceOf(TransactionRetryException.class);
    assertThat(world.read("other")).isNull();
  }

  @Test
  void aCounterIsRaisedFromItsNewestValueUnlessItsLockWasLost() {
    for (IsolationLevel level : LEVELS) {
      for (boolean lost : List.of(false, true)) {
        world.write("n", "5");
        Transaction transaction = world.begin(level);
        transaction.statements().begin();
        transaction.reads().get(key("other"));
        world.write("n", "6");
        FoundRows newest =
            transaction.reads().read(List.of(key("n")), ReadSpec.newest(LockStrength.EXCLUSIVE));
        assertThat(World.text(newest.value())).isEqualTo("6");
        transaction.writes().put(key("n"), bytes("6+1"), newest.readAt());
        if (lost) {
          world.write("n", "7");
          assertThatThrownBy(transaction::commit).isInstanceOf(TransactionRetryException.class);
        } else {
          transaction.commit();
        }
        assertThat(world.read("n")).isEqualTo(lost ? "7" : "6+1");
        world.settle();
      }
    }
  }

  /// Seed 800590 of the simulation: two workers took one job.
  @Test
  void f31RowsThatAScanLockedBehindAProgramAreValidated() {
    for (IsolationLevel level : IsolationLevel.values()) {
      for (WaitPolicy waiting : WaitPolicy.values()) {
        world.write("n", "open");
        Transaction transaction = world.begin(level);
        lockByScan(transaction, waiting);
        world.write("n", "taken");
        assertThat(world.read("other")).isNull(); // so the commit lies above the change
        transaction.statements().begin();
        transaction.writes().put(key("other"), bytes("mine"), null);
        assertThatThrownBy(transaction::commit, "%s %s", level, waiting)
            .isInstanceOf(TransactionRetryException.class);
        world.settle();
      }
    }
  }

  @Test
  void f31ARowThatWasWrittenTwiceIsValidatedFromItsFirstRead() {
    world.write("n", "5");
    Transaction transaction = world.begin(IsolationLevel.READ_COMMITTED);
    lockByScan(transaction, WaitPolicy.WAIT);
    transaction.writes().put(key("n"), bytes("5+1"), transaction.readTimestamp());
    world.write("n", "6");
    lockByScan(transaction, WaitPolicy.WAIT);
    transaction.writes().put(key("n"), bytes("5+2"), transaction.readTimestamp());
    assertThatThrownBy(transaction::commit).isInstanceOf(TransactionRetryException.class);
  }

  private static void lockByScan(Transaction transaction, WaitPolicy waiting) {
    transaction.statements().begin();
    ScanSpec scan = ScanSpec.all(new KeySpan(key("n"), key("o"))).withProgram(new byte[] {10});
    try (ScanCursor rows =
        transaction.reads().scan(scan.withLock(LockStrength.EXCLUSIVE, waiting))) {
      assertThat(rows.next(0)).isNotNull();
    }
  }

  @Test
  void f31AForeignKeyCheckUnderALostLockIsValidatedAtTheCommit() {
    for (IsolationLevel level : IsolationLevel.values()) {
      world.write("parent", "here");
      Transaction child = world.begin(level);
      child.statements().begin();
      child
          .reads()
          .read(List.of(key("parent")), ReadSpec.check(LockStrength.SHARED, WaitPolicy.WAIT))
          .values();
      child.writes().insert(key("child"), bytes("of parent"));
      // Who deletes a parent looks for children, as well under a lock that does not hold.
      Transaction other = world.begin();
      assertThat(
              other
                  .reads()
                  .read(List.of(key("child")), ReadSpec.check(LockStrength.NONE, WaitPolicy.WAIT))
                  .values())
          .containsExactly((byte[]) null);
      other.writes().delete(key("parent"), null);
      other.commit();
      assertThatThrownBy(child::commit)
          .as(level.name())
          .isInstanceOf(TransactionRetryException.class);
      world.settle();
      assertThat(world.read("child")).isNull();
    }
  }

  @Test
  void f32TheFirstCommitterWinsAtRepeatableRead() {
    world.write("n", "5");
    Transaction transaction = world.begin(IsolationLevel.REPEATABLE_READ);
    transaction.statements().begin();
    assertThat(text(transaction.reads().get(key("n")))).isEqualTo("5");
    world.write("n", "6");
    transaction.writes().put(key("n"), bytes("mine"), transaction.readTimestamp());
    assertThatThrownBy(transaction::commit).isInstanceOf(TransactionRetryException.class);
    assertThat(world.read("n")).isEqualTo("6");
  }

  @Test
  void repeatableReadTakesItsSnapshotAnewWhenALockComesBeforeAnyRead() {
    world.write("n", "5");
    Transaction transaction = world.begin(IsolationLevel.REPEATABLE_READ);
    transaction.statements().begin();
    var _ = transaction.readTimestamp();
    world.write("n", "6");
    assertThat(
            text(
                transaction
                    .reads()
                    .read(
                        List.of(key("n")),
                        ReadSpec.locking(LockStrength.EXCLUSIVE, WaitPolicy.WAIT))
                    .value()))
        .isEqualTo("6");
    transaction.writes().put(key("n"), bytes("7"), transaction.readTimestamp());
    assertThat(transaction.commit()).isInstanceOf(CommitResult.Committed.class);
    assertThat(world.read("n")).isEqualTo("7");
  }

  @Test
  void repeatableReadKeepsOneSnapshotAndValidatesNoPlainRead() {
    world.write("n", "5");
    Transaction transaction = world.begin(IsolationLevel.REPEATABLE_READ);
    transaction.statements().begin();
    assertThat(text(transaction.reads().get(key("n")))).isEqualTo("5");
    world.write("n", "6");
    transaction.statements().begin();
    assertThat(text(transaction.reads().get(key("n")))).isEqualTo("5");
    transaction.writes().put(key("m"), bytes("1"), null);
    assertThat(transaction.commit()).isInstanceOf(CommitResult.Committed.class);
  }

  @Test
  void readCommittedRepeatsAStatementThatMetANewerRow() {
    world.write("a", "1");
    world.write("b", "1");
    Transaction transaction = world.begin(IsolationLevel.READ_COMMITTED);
    transaction.statements().begin();
    transaction.writes().put(key("earlier"), bytes("kept"), null);
    transaction.statements().begin();
    transaction
        .reads()
        .read(List.of(key("a")), ReadSpec.locking(LockStrength.EXCLUSIVE, WaitPolicy.WAIT))
        .value();
    transaction.writes().put(key("a"), bytes("half"), transaction.readTimestamp());
    world.write("b", "2");
    assertThatThrownBy(() ->
            transaction
                .reads()
                .read(List.of(key("b")), ReadSpec.locking(LockStrength.EXCLUSIVE, WaitPolicy.WAIT))
                .value())
        .isInstanceOf(StatementRetryException.class);
    transaction.statements().restart();
    assertThat(
            text(
                transaction
                    .reads()
                    .read(
                        List.of(key("a")),
                        ReadSpec.locking(LockStrength.EXCLUSIVE, WaitPolicy.WAIT))
                    .value()))
        .isEqualTo("1");
    assertThat(
            text(
                transaction
                    .reads()
                    .read(
                        List.of(key("b")),
                        ReadSpec.locking(LockStrength.EXCLUSIVE, WaitPolicy.WAIT))
                    .value()))
        .isEqualTo("2");
    transaction.commit();
    assertThat(world.read("earlier")).isEqualTo("kept");
    assertThat(world.read("a")).isEqualTo("1");
  }

  @Test
  void nothingIsLeftWhenAllTransactionsHaveEnded() throws InterruptedException {
    world.ranges.split(key("k50"));
    world.ranges.hops = 1;
    var workers =
        IntStream.range(0, 6)
            .mapToObj(i -> world.scheduler.spawn("worker", () -> work(i)))
            .toList();
    for (var worker : workers) {
      worker.join();
    }
    world.settle();
    world.clock.sleep(Duration.ofSeconds(5));
    int heartbeats = world.ranges.sent(Request.HeartbeatTransaction.class).size();
    world.clock.sleep(Duration.ofSeconds(30));
    assertThat(world.ranges.sent(Request.HeartbeatTransaction.class)).hasSize(heartbeats);
    assertThat(world.registry.size()).isZero();
    assertThat(world.transactions.cleanupsRunning()).isZero();
    assertThat(world.ranges.store.intents).isEmpty();
    assertThat(world.ranges.store.records.values())
        .allMatch(record -> record.status() == ModelStore.Status.ABORTED);
  }

  private void work(int worker) {
    for (int i = 0; i < 12; i++) {
      Transaction transaction = world.begin(LEVELS.get(i % 3));
      try {
        transaction.statements().begin();
        Savepoint savepoint = transaction.statements().savepoint();
        int rows = i % 4 == 0 ? 60 : 3;
        for (int k = 0; k < rows; k++) {
          // Keys of its own: these ranges have no deadlock detector.
          String key = String.format("k%02d-%d", (7 * k) % 90 + 10, worker);
          transaction.writes().put(key(key), bytes("v"), null);
        }
        if (i % 5 == 1) {
          transaction.statements().rollbackTo(savepoint);
        }
        if (i % 3 == 2) {
          transaction.rollback();
        } else {
          transaction.commit();
        }
      } catch (TransactionException _) {
        transaction.rollback();
      }
    }
  }
}
