package io.massifdb.txnlayer.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.txnlayer.KeyRead;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.ScanCursor;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.Transaction;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A grant that a reclaim has overtaken counts for nothing.
@ExtendWith(InWorld.class)
class LateGrantTest implements InWorld.Inhabited {
  private static final Key ROW = World.key("a");

  private final World world = new World(11);

  @Override
  public World world() {
    return world;
  }

  @Test
  void aGetAsksAgain() {
    assertThat(requests(ROW, LateGrantTest::lock)).isEqualTo(2);
  }

  @Test
  void soDoesTheFirstOfATransaction() {
    world.forgetWhereTheOracleIs();
    assertThat(requests(ROW, LateGrantTest::lock)).isEqualTo(2);
  }

  @Test
  void aLockThatWasTakenAheadIsAskedForAgain() {
    assertThat(
            requests(
                ROW,
                it -> {
                  var _ = it.reads().readAhead(List.of(KeyRead.ofRow(ROW, LockStrength.EXCLUSIVE)));
                  lock(it);
                }))
        .isEqualTo(2);
  }

  @Test
  void aScanAsksAgain() {
    assertThat(
            requests(
                ROW,
                it -> {
                  try (ScanCursor cursor =
                      it.reads()
                          .scan(
                              ScanSpec.all(KeySpan.of(ROW))
                                  .withLock(LockStrength.EXCLUSIVE, WaitPolicy.WAIT))) {
                    assertThat(cursor.next()).isNotNull();
                  }
                }))
        .isEqualTo(2);
  }

  @Test
  void aReclaimElsewhereCostsNothing() {
    assertThat(requests(World.key("b"), LateGrantTest::lock)).isEqualTo(1);
  }

  private static void lock(Transaction transaction) {
    assertThat(
            transaction
                .reads()
                .read(List.of(ROW), ReadSpec.locking(LockStrength.EXCLUSIVE, WaitPolicy.WAIT))
                .value())
        .isNotNull();
  }

  /// Counts the reads of the row, if the key is reclaimed while the first is on its way.
  private int requests(Key reclaimed, Consumer<Transaction> locking) {
    world.write("a", "1");
    AtomicInteger reads = new AtomicInteger();
    world.ranges.before =
        batch -> {
          Request request = batch.requests().getFirst();
          if ((request instanceof Request.Get || request instanceof Request.Scan)
              && request.span().contains(ROW)
              && reads.incrementAndGet() == 1) {
            assertThat(world.registry.locksIn(KeySpan.of(reclaimed))).isEmpty();
          }
          return null;
        };
    Transaction transaction = world.begin();
    locking.accept(transaction);
    assertThat(world.registry.locksIn(KeySpan.of(ROW))).hasSize(1);
    transaction.rollback();
    return reads.get();
  }
}
