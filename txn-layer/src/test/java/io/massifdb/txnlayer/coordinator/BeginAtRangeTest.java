package io.massifdb.txnlayer.coordinator;

import static io.massifdb.txnlayer.coordinator.World.bytes;
import static io.massifdb.txnlayer.coordinator.World.key;
import static io.massifdb.txnlayer.coordinator.World.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionRetryException;
import io.massifdb.txnlayer.routing.RangeCache;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A transaction lets the range of its first read by key allocate its begin timestamp.
@ExtendWith(InWorld.class)
class BeginAtRangeTest implements InWorld.Inhabited {
  private final World world = new World(7);

  @Override
  public World world() {
    return world;
  }

  private Transaction reader() {
    return world.transactions.begin(IsolationLevel.SERIALIZABLE, true);
  }

  private List<Boolean> beginnings() {
    return world.ranges.log.stream()
        .map(batch -> Objects.requireNonNull(batch.transaction()))
        .map(TransactionHeader::isBeginning)
        .toList();
  }

  private void known(String... names) {
    for (String name : names) {
      world.write(name, "1");
      assertThat(world.read(name)).isEqualTo("1");
    }
    world.settle();
    world.forgetWhereTheOracleIs();
    world.ranges.log.clear();
  }

  @Test
  void laterReadsSeeTheSameSnapshot() {
    known("a", "b");
    Transaction reader = reader();
    assertThat(text(reader.reads().get(key("a")))).isEqualTo("1");
    Timestamp begin = reader.readTimestamp();
    assertThat(reader.id().begin()).isEqualTo(begin);
    world.write("b", "2");
    assertThat(text(reader.reads().get(key("b")))).isEqualTo("1");
    assertThat(reader.readTimestamp()).isEqualTo(begin);
  }

  @Test
  void itIsRegisteredUntilItsEnd() {
    known("a");
    Transaction reader = reader();
    reader.reads().get(key("a"));
    assertThat(world.registry.oldestNeeded()).contains(reader.readTimestamp());
    reader.commit();
    assertThat(world.registry.size()).isZero();
  }

  @Test
  void itSeesWhatWasCommittedBeforeItsRequest() {
    known("a");
    for (int i = 0; i < 20; i++) {
      world.write("a", "v" + i);
      Transaction reader = reader();
      assertThat(text(reader.reads().get(key("a")))).isEqualTo("v" + i);
      reader.commit();
    }
  }

  @Test
  void whatIsLostIsReadAgainAtAnotherBegin() {
    known("a");
    int[] faults = {3};
    world.ranges.faults =
        _ -> faults[0]-- > 0 ? ModelRanges.Fault.LOSE_REPLY : ModelRanges.Fault.NONE;
    assertThat(text(reader().reads().get(key("a")))).isEqualTo("1");
    assertThat(beginnings()).containsExactly(true, true, true, true);
  }

  @Test
  void onlyTheFirstReadBegins() {
    known("a", "b");
    Transaction reader = reader();
    reader.reads().get(key("a"));
    reader.reads().get(key("b"));
    assertThat(beginnings()).containsExactly(true, false);
  }

  @Test
  void withTheOracleAtHomeItBeginsThere() {
    known("a");
    RangeCache cache = world.sender.cache();
    cache.noteLeaseholder(cache.system().descriptor(), ModelRanges.NODE);
    reader().reads().get(key("a"));
    assertThat(beginnings()).containsExactly(false);
  }

  private void lock(Transaction transaction, WaitPolicy waitPolicy) {
    assertThat(
            text(
                transaction
                    .reads()
                    .read(List.of(key("a")), ReadSpec.locking(LockStrength.EXCLUSIVE, waitPolicy))
                    .value()))
        .isEqualTo("1");
  }

  @Test
  void whoWritesLaterValidatesWhatItReadThere() {
    known("a", "b");
    Transaction transaction = world.begin();
    transaction.reads().get(key("a"));
    assertThat(beginnings()).containsExactly(true);
    world.write("a", "2");
    world.read("b"); // the write of b is pushed above it: a must be valid there
    transaction.writes().put(key("b"), bytes("2"), null);
    assertThatThrownBy(transaction::commit).isInstanceOf(TransactionRetryException.class);
  }

  @Test
  void itsEndGivesBackTheLockOfTheFirstRead() {
    known("a");
    Transaction transaction = world.begin();
    lock(transaction, WaitPolicy.WAIT);
    assertThat(beginnings()).containsExactly(true);
    transaction.rollback();
    assertThat(world.ranges.sent(Request.ReleaseLocks.class)).hasSize(1);
  }

  /// Also when it cannot go on, because what it relies on ends before B.
  @Test
  void aBeginThatComesTooLateGivesBackItsLock() {
    known("a");
    Transaction transaction = world.begin();
    transaction.limitTo(() -> Timestamp.ofMillis(1));
    assertThatThrownBy(() -> lock(transaction, WaitPolicy.WAIT))
        .isInstanceOf(TransactionRetryException.class);
    transaction.rollback();
    assertThat(world.ranges.sent(Request.ReleaseLocks.class)).hasSize(1);
    assertThat(world.registry.size()).isZero();
  }

  /// An answer that was lost may have left a lock, which only the wait finds out about.
  @Test
  void whoWantsNoWaitBeginsAtHome() {
    known("a");
    lock(world.begin(), WaitPolicy.NO_WAIT);
    lock(world.begin(), WaitPolicy.SKIP_LOCKED);
    assertThat(beginnings()).containsExactly(false, false);
  }

  @Test
  void withAnotherInTheWayItComesAgainInItsOwnName() {
    known("a");
    world.ranges.evaluator().block(key("a"));
    world.ranges.before =
        batch -> {
          boolean again = !Objects.requireNonNull(batch.transaction()).isBeginning();
          return again ? () -> world.ranges.evaluator().block(null) : null;
        };
    world.askedOracle = 0;
    Transaction transaction = world.begin();
    lock(transaction, WaitPolicy.WAIT);
    assertThat(beginnings()).containsExactly(true, false);
    assertThat(world.askedOracle).isZero();
    assertThat(Objects.requireNonNull(world.ranges.log.getLast().transaction()).id())
        .isEqualTo(transaction.id());
  }
}
