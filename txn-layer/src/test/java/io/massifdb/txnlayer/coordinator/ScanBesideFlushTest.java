package io.massifdb.txnlayer.coordinator;

import static io.massifdb.txnlayer.coordinator.World.bytes;
import static io.massifdb.txnlayer.coordinator.World.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.txnlayer.HeldWrites;
import io.massifdb.txnlayer.Savepoint;
import io.massifdb.txnlayer.ScanChunk;
import io.massifdb.txnlayer.ScanCursor;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionLimits;
import io.massifdb.txnlayer.TransactionUnavailableException;
import io.massifdb.txnlayer.coordinator.ModelRanges.Fault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A statement that writes while it scans.
@ExtendWith(InWorld.class)
class ScanBesideFlushTest implements InWorld.Inhabited {
  private static final KeySpan BEHIND = new KeySpan(key("a"), key("m"));
  private static final KeySpan AHEAD = new KeySpan(key("m"), key("z"));

  private final World world = new World(11, TransactionLimits.DEFAULT.withBuffer(100));

  @Override
  public World world() {
    return world;
  }

  /// Returns a transaction whose second flush, of the key `b`, gets no answer. Whoever waits for it
  /// fails.
  private Transaction withStuckFlush() {
    world.write("n", "old");
    Transaction transaction = world.begin();
    transaction.statements().begin();
    transaction.writes().put(key("a"), new byte[200], null);
    assertThat(transaction.reads().get(key("c"))).isNull();
    world.ranges.faults =
        batch ->
            batch.requests().getFirst().span().start().equals(key("b"))
                ? Fault.LOSE_REPLY
                : Fault.NONE;
    transaction.writes().put(key("b"), new byte[200], null);
    return transaction;
  }

  private static int count(Transaction transaction, ScanSpec spec) {
    int rows = 0;
    try (ScanCursor cursor = transaction.reads().scan(spec)) {
      for (ScanChunk chunk = cursor.next(); chunk != null; chunk = cursor.next()) {
        rows += ((ScanChunk.Pairs) chunk).pairs().size();
      }
    }
    return rows;
  }

  private static ScanSpec locking(KeySpan span) {
    return ScanSpec.all(span).withLock(LockStrength.EXCLUSIVE, WaitPolicy.WAIT);
  }

  private static void assertWaits(Transaction transaction, ScanSpec spec) {
    assertThatThrownBy(() -> count(transaction, spec))
        .isInstanceOf(TransactionUnavailableException.class);
    transaction.rollback();
  }

  @Test
  void aScanDoesNotWaitForTheWritesOfItsOwnStatement() {
    Transaction transaction = withStuckFlush();
    assertThat(count(transaction, ScanSpec.all(BEHIND))).isZero();
    assertThat(count(transaction, locking(AHEAD))).isEqualTo(1);
    transaction.rollback();
  }

  @Test
  void theNextStatementWaits() {
    Transaction transaction = withStuckFlush();
    transaction.statements().begin();
    assertWaits(transaction, ScanSpec.all(BEHIND));
  }

  @Test
  void aCheckWaits() {
    assertWaits(withStuckFlush(), ScanSpec.all(BEHIND).asCheck());
  }

  @Test
  void aScanThatMayLockAWrittenRowWaits() {
    assertWaits(withStuckFlush(), locking(BEHIND));
  }

  @Test
  void heldWritesComeBeforeASavepointAndGoWithAnEarlierOne() {
    Transaction transaction = world.begin();
    transaction.statements().begin();
    transaction.writes().hold(writing(transaction, "kept"));
    Savepoint savepoint = transaction.statements().savepoint();
    transaction.writes().hold(writing(transaction, "undone"));
    transaction.statements().rollbackTo(savepoint);
    transaction.commit();
    world.settle();
    assertThat(world.read("kept")).isEqualTo("1");
    assertThat(world.read("undone")).isNull();
  }

  private static HeldWrites writing(Transaction transaction, String key) {
    return () -> transaction.writes().put(key(key), bytes("1"), null);
  }
}
