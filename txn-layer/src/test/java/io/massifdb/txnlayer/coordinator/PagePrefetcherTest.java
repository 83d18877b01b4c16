package io.massifdb.txnlayer.coordinator;

import static io.massifdb.txnlayer.coordinator.World.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.ScanChunk;
import io.massifdb.txnlayer.ScanCursor;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionRetryException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Long scans that read several pages at a time.
@ExtendWith(InWorld.class)
class PagePrefetcherTest implements InWorld.Inhabited {
  private static final KeySpan TABLE = new KeySpan(key("t"), key("u"));
  private static final int ROW_BYTES = 100;
  private static final int ROWS_IN_PAGE = 10;
  private static final Key DELETED = row(1_000_000L + 7L * 45);

  private final World world = new World(12);
  private final SeededRandom random = new SeededRandom(12);
  private final TreeSet<Key> rows = new TreeSet<>();

  @Override
  public World world() {
    return world;
  }

  private static Key row(long number) {
    return Keys.append(key("t"), ByteBuffer.allocate(8).putLong(number).array());
  }

  private void fill(List<Key> keys) {
    Transaction transaction = world.begin();
    for (Key each : keys) {
      transaction.writes().put(each, new byte[ROW_BYTES], null);
      rows.add(each);
    }
    transaction.commit();
    world.settle();
  }

  private void fillEvenly(int count) {
    List<Key> keys = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      keys.add(row(1_000_000L + 7L * i));
    }
    fill(keys);
  }

  private ScanCursor scan(Transaction transaction) {
    ScanSpec spec = ScanSpec.all(TABLE);
    return transaction
        .reads()
        .scan(
            new ScanSpec(
                spec.spans(),
                false,
                null,
                0,
                (long) ROW_BYTES * ROWS_IN_PAGE,
                LockStrength.NONE,
                WaitPolicy.WAIT,
                false,
                false,
                null));
  }

  private static void take(ScanCursor cursor, List<Key> found, int pagesMax) {
    for (int i = 0; i < pagesMax; i++) {
      ScanChunk chunk = cursor.next();
      if (chunk == null) {
        return;
      }
      ((ScanChunk.Pairs) chunk).pairs().stream().map(KeyValue::key).forEach(found::add);
    }
  }

  private List<Key> scanned(Transaction transaction) {
    List<Key> found = new ArrayList<>();
    try (ScanCursor cursor = scan(transaction)) {
      take(cursor, found, Integer.MAX_VALUE);
    }
    return found;
  }

  /// Another transaction deletes a row that is being read ahead; then the scan goes on.
  private List<Key> scannedAroundADelete(Transaction transaction, Runnable afterwards) {
    List<Key> found = new ArrayList<>();
    try (ScanCursor cursor = scan(transaction)) {
      take(cursor, found, 4);
      Transaction other = world.begin();
      other.writes().delete(DELETED, other.readTimestamp());
      other.commit();
      afterwards.run();
      take(cursor, found, Integer.MAX_VALUE);
    }
    return found;
  }

  @Test
  void severalPagesAreReadInTheTimeOfOne() {
    fillEvenly(400);
    world.ranges.log.clear();
    world.ranges.hops = 10;
    long begun = world.clock.monotonicNanos();
    assertThat(scanned(world.begin())).containsExactlyElementsOf(rows);
    long rounds = (world.clock.monotonicNanos() - begun) / 10_000_000;
    assertThat(world.ranges.log).hasSizeBetween(30, 60);
    assertThat(rounds).isLessThan(world.ranges.log.size() / 2);
  }

  @Test
  void pagesAheadShowOwnWrites() {
    fillEvenly(400);
    Transaction transaction = world.begin();
    for (int i = 0; i < 400; i += 3) {
      Key old = row(1_000_000L + 7L * i);
      Key moved = row(1_000_003L + 7L * i);
      transaction.writes().delete(old, null);
      transaction.writes().put(moved, new byte[ROW_BYTES], null);
      rows.remove(old);
      rows.add(moved);
    }
    transaction.statements().begin();
    world.ranges.log.clear();
    world.ranges.hops = 10;
    long begun = world.clock.monotonicNanos();
    assertThat(scanned(transaction)).containsExactlyElementsOf(rows);
    long rounds = (world.clock.monotonicNanos() - begun) / 10_000_000;
    // Read in turn, each of the forty pages would take a round.
    assertThat(rounds).isLessThan(30);
  }

  /// Whatever is guessed of where the rows lie.
  @Test
  void eachRowIsFoundOnceAndInOrder() {
    List<Key> keys = new ArrayList<>();
    long at = 0;
    for (int i = 0; i < 1_500; i++) {
      at += 1L << random.nextInt(random.nextInt(45) + 1);
      keys.add(row(at));
    }
    fill(keys);
    world.ranges.split(keys.get(300));
    world.ranges.split(keys.get(307));
    world.ranges.split(keys.get(1_100));
    assertThat(scanned(world.begin())).containsExactlyElementsOf(rows);
    assertThat(world.ranges.log).hasSizeLessThan(1_000);
  }

  @Test
  void aSplitInTheMiddleLosesNothing() {
    fillEvenly(400);
    List<Key> found = new ArrayList<>();
    try (ScanCursor cursor = scan(world.begin())) {
      take(cursor, found, 4);
      world.ranges.split(row(1_000_000L + 7L * 55));
      world.ranges.split(row(1_000_000L + 7L * 205));
      take(cursor, found, Integer.MAX_VALUE);
    }
    assertThat(found).containsExactlyElementsOf(rows);
  }

  /// What others commit meanwhile is not seen, and what was read ahead is validated with the rest.
  @Test
  void pagesAheadAreOfTheSameSnapshot() {
    fillEvenly(200);
    Transaction transaction = world.begin();
    assertThat(scannedAroundADelete(transaction, () -> {})).containsExactlyElementsOf(rows);
    assertThat(world.read("z")).isNull(); // so the write cannot go below that
    transaction.writes().put(key("z"), new byte[1], null);
    assertThatThrownBy(transaction::commit).isInstanceOf(TransactionRetryException.class);
  }

  /// A moved snapshot makes what was read ahead at the old one worthless.
  @Test
  void pagesAheadOfAnOlderSnapshotAreReadAgain() {
    fillEvenly(200);
    Transaction transaction = world.begin(IsolationLevel.READ_COMMITTED);
    transaction.statements().begin();
    List<Key> found = scannedAroundADelete(transaction, transaction.statements()::begin);
    rows.remove(DELETED);
    assertThat(found).containsExactlyElementsOf(rows);
  }
}
