package io.massifdb.txnlayer.coordinator;

import static io.massifdb.txnlayer.coordinator.World.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.ScanChunk;
import io.massifdb.txnlayer.ScanCursor;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.Transaction;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Scans that look at much and answer little: here they count rows, ten in a page.
@ExtendWith(InWorld.class)
class RangePrefetcherTest implements InWorld.Inhabited {
  private static final KeySpan TABLE = new KeySpan(key("t"), key("u"));
  private static final int ROWS_IN_PAGE = 10;

  private final World world = new World(12);

  @Override
  public World world() {
    return world;
  }

  private static Key row(long number) {
    return Keys.append(key("t"), ByteBuffer.allocate(8).putLong(number).array());
  }

  private void fill(int from, int end) {
    Transaction transaction = world.begin();
    for (int i = from; i < end; i++) {
      transaction.writes().put(row(i), new byte[1], null);
    }
    transaction.commit();
    world.settle();
  }

  /// Ranges of fifty rows, known to the gateway.
  private void fillRanges(int count) {
    fill(0, 50 * count);
    for (int i = 1; i < count; i++) {
      world.ranges.split(row(50L * i));
    }
    assertThat(count(counting(world.begin()), Integer.MAX_VALUE)).isEqualTo(50 * count);
    world.ranges.log.clear();
  }

  private static ScanCursor counting(Transaction transaction) {
    return transaction.reads().scan(ScanSpec.all(TABLE).withProgram(new byte[] {ROWS_IN_PAGE}));
  }

  private static int count(ScanCursor cursor, int chunksMax) {
    int count = 0;
    for (int i = 0; i < chunksMax; i++) {
      ScanChunk chunk = cursor.next();
      if (chunk == null) {
        break;
      }
      for (byte rows : ((ScanChunk.Output) chunk).output()) {
        count += rows;
      }
    }
    return count;
  }

  @Test
  void rangesWorkAtTheSameTime() {
    fillRanges(7);
    world.ranges.hops = 10;
    long begun = world.clock.monotonicNanos();
    assertThat(count(counting(world.begin()), Integer.MAX_VALUE)).isEqualTo(350);
    long rounds = (world.clock.monotonicNanos() - begun) / 10_000_000;
    assertThat(world.ranges.log).hasSizeGreaterThanOrEqualTo(35);
    assertThat(rounds).isLessThan(20);
  }

  @Test
  void splitsOnTheWayLoseNothing() {
    fillRanges(5);
    try (ScanCursor cursor = counting(world.begin())) {
      int first = count(cursor, 2);
      world.ranges.split(row(33));
      world.ranges.split(row(120));
      world.ranges.split(row(215));
      assertThat(first + count(cursor, Integer.MAX_VALUE)).isEqualTo(250);
    }
  }

  @Test
  void whatWasReadAtAnOlderSnapshotIsReadAgain() {
    fillRanges(4);
    Transaction transaction = world.begin(IsolationLevel.READ_COMMITTED);
    transaction.statements().begin();
    try (ScanCursor cursor = counting(transaction)) {
      int first = count(cursor, 5);
      fill(200, 230);
      transaction.statements().begin();
      assertThat(first + count(cursor, Integer.MAX_VALUE)).isEqualTo(230);
    }
  }

  @Test
  void rangesWorkAtTheSameTimeBackwardsAndAfterWrites() {
    fillRanges(7);
    Transaction transaction = world.begin();
    for (int i = 5; i < 350; i += 10) {
      transaction.writes().delete(row(i), null);
    }
    transaction.statements().begin();
    world.ranges.hops = 10;
    ScanSpec spec = ScanSpec.all(TABLE).withProgram(new byte[] {ROWS_IN_PAGE});
    for (ScanSpec each : List.of(spec, spec.reversed())) {
      long begun = world.clock.monotonicNanos();
      assertThat(count(transaction.reads().scan(each), Integer.MAX_VALUE)).isEqualTo(315);
      assertThat((world.clock.monotonicNanos() - begun) / 10_000_000).isLessThan(20);
    }
  }

  @Test
  void ownWritesAreCounted() {
    fillRanges(4);
    Transaction transaction = world.begin();
    transaction.writes().put(row(1_000), new byte[1], null);
    transaction.writes().delete(row(70), null);
    transaction.writes().delete(row(71), null);
    transaction.statements().begin();
    assertThat(count(counting(transaction), Integer.MAX_VALUE)).isEqualTo(199);
  }
}
