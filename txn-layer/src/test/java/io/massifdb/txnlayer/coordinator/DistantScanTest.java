package io.massifdb.txnlayer.coordinator;

import static io.massifdb.txnlayer.coordinator.World.bytes;
import static io.massifdb.txnlayer.coordinator.World.key;
import static io.massifdb.txnlayer.coordinator.World.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.txnlayer.Savepoint;
import io.massifdb.txnlayer.ScanChunk;
import io.massifdb.txnlayer.ScanCursor;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Scans of many distant ranges, which are read ahead.
@ExtendWith(InWorld.class)
class DistantScanTest implements InWorld.Inhabited {
  private static final int KEYS = 4_000;
  private static final int KEYS_IN_RANGE = 400;
  private static final ScanSpec ALL = ScanSpec.all(new KeySpan(row(0), row(KEYS)));

  /// The buffer holds a few thousand writes.
  private final World world = World.distant(3, TransactionLimits.DEFAULT.withBuffer(300_000));

  private final SeededRandom random = new SeededRandom(3);
  private final TreeMap<Key, String> committed = new TreeMap<>();
  private int version;

  @Override
  public World world() {
    return world;
  }

  private static Key row(int number) {
    return key("t%04d".formatted(number));
  }

  /// Makes ten ranges that the gateway knows.
  private void fill(int... rows) {
    Transaction transaction = world.begin();
    for (int each : rows) {
      transaction.writes().put(row(each), bytes("old"), null);
      committed.put(row(each), "old");
    }
    transaction.commit();
    world.settle();
    for (int i = KEYS_IN_RANGE; i < KEYS; i += KEYS_IN_RANGE) {
      world.ranges.split(row(i));
    }
    assertThat(read(world.begin(), ALL)).hasSize(committed.size());
    world.ranges.log.clear();
    world.ranges.hops = 10;
  }

  private static List<String> read(Transaction transaction, ScanSpec spec) {
    List<String> found = new ArrayList<>();
    try (ScanCursor cursor = transaction.reads().scan(spec)) {
      for (ScanChunk chunk = cursor.next(); chunk != null; chunk = cursor.next()) {
        found.addAll(rows(chunk));
      }
    }
    return found;
  }

  private static List<String> rows(ScanChunk chunk) {
    return ((ScanChunk.Pairs) chunk)
        .pairs().stream().map(it -> it.key() + "=" + text(it.value())).toList();
  }

  private List<Request.Scan> scans() {
    return world.ranges.sent(Request.Scan.class).stream()
        .map(it -> (Request.Scan) it.requests().getFirst())
        .toList();
  }

  @Test
  void aLimitThatTheFirstRangeFillsReadsNoOther() {
    fill(1, 2, 3, 500);
    assertThat(read(world.begin(), ALL.withLimit(3))).hasSize(3);
    assertThat(scans()).hasSize(1);
  }

  @Test
  void whatALockingScanReadsAheadNeitherLocksNorWaits() {
    fill(1_700, 2_100);
    ScanSpec spec = ALL.withLimit(1).withLock(LockStrength.EXCLUSIVE, WaitPolicy.WAIT);
    assertThat(read(world.begin(), spec)).containsExactly(row(1_700) + "=old");
    assertThat(scans())
        .filteredOn(it -> it.lock() != LockStrength.NONE)
        .extracting(it -> it.span().start())
        .containsExactly(row(0), row(400), row(1_600));
    assertThat(scans())
        .filteredOn(it -> it.lock() == LockStrength.NONE)
        .isNotEmpty()
        .allMatch(it -> it.waitPolicy() == WaitPolicy.NO_WAIT && it.rowLimit() == 1);
  }

  @Test
  void aCheckSeesWhatItsStatementWritesMeanwhile() {
    fill(1);
    Transaction transaction = world.begin();
    try (ScanCursor cursor = transaction.reads().scan(ALL.asCheck())) {
      assertThat(cursor.next()).isNotNull();
      transaction.writes().put(row(900), bytes("new"), null);
      assertThat(cursor.next())
          .satisfies(it -> assertThat(rows(it)).containsExactly(row(900) + "=new"));
    }
  }

  @Test
  void aRangeWithMoreWritesThanARequestCarriesIsReadInParts() {
    fill(1);
    Transaction transaction = world.begin();
    TreeMap<Key, String> visible = new TreeMap<>(committed);
    for (int i = 0; i < OverlaidSpans.WRITES_MAX + 50; i++) {
      Key key = key("t2001-" + i);
      transaction.writes().put(key, bytes("new"), null);
      visible.put(key, "new");
    }
    transaction.statements().begin();
    for (ScanSpec spec : List.of(ALL, ALL.reversed())) {
      assertThat(read(transaction, spec)).isEqualTo(expected(visible, spec));
    }
  }

  @Test
  void anyScanShowsTheRowsOfItsStatement() {
    int[] rows = new int[25];
    for (int i = 0; i < rows.length; i++) {
      rows[i] = random.nextInt(KEYS);
    }
    fill(rows);
    for (int round = 0; round < 150; round++) {
      Transaction transaction = world.begin();
      TreeMap<Key, String> visible = new TreeMap<>(committed);
      write(transaction, visible);
      Savepoint before = transaction.statements().savepoint();
      write(transaction, new TreeMap<>());
      transaction.statements().rollbackTo(before);
      transaction.statements().begin();
      ScanSpec spec = anySpec();
      assertThat(readAmidChanges(transaction, spec))
          .as("round %d", round)
          .isEqualTo(expected(visible, spec));
      transaction.rollback();
      world.settle();
    }
  }

  private void write(Transaction transaction, Map<Key, String> visible) {
    for (int i = random.nextInt(6); i > 0; i--) {
      Key key = row(random.nextInt(KEYS));
      Key present = committed.ceilingKey(key);
      if (present != null && random.nextInt(3) == 0) {
        transaction.writes().delete(present, null);
        visible.remove(present);
      } else {
        Key written = present != null && random.nextInt(2) == 0 ? present : key;
        visible.put(written, "v" + ++version);
        transaction.writes().put(written, bytes("v" + version), null);
      }
      if (random.nextInt(8) == 0) {
        transaction.writes().flush();
      }
    }
  }

  private ScanSpec anySpec() {
    List<KeySpan> spans = new ArrayList<>();
    for (int i = random.nextInt(8); i >= 0; i--) {
      int start = random.nextInt(KEYS);
      spans.add(new KeySpan(row(start), row(start + 1 + random.nextInt(KEYS / 5))));
    }
    return new ScanSpec(
        random.nextInt(2) == 0 ? ALL.spans() : KeySpans.union(spans),
        random.nextInt(2) == 0,
        null,
        random.nextInt(2) == 0 ? 0 : 1 + random.nextInt(20),
        0,
        random.nextInt(4) == 0 ? LockStrength.EXCLUSIVE : LockStrength.NONE,
        WaitPolicy.WAIT,
        false,
        false,
        null);
  }

  /// Between the pages, ranges split, and later statements write and are undone.
  private List<String> readAmidChanges(Transaction transaction, ScanSpec spec) {
    List<String> found = new ArrayList<>();
    try (ScanCursor cursor = transaction.reads().scan(spec)) {
      while (true) {
        int rowsMax = random.nextInt(2) == 0 ? 0 : 1 + random.nextInt(4);
        ScanChunk chunk = cursor.next(rowsMax);
        if (chunk == null) {
          return found;
        }
        assertThat(rows(chunk)).hasSizeLessThanOrEqualTo(rowsMax == 0 ? KEYS : rowsMax);
        found.addAll(rows(chunk));
        if (random.nextInt(25) == 0) {
          world.ranges.split(row(random.nextInt(KEYS)));
        }
        if (random.nextInt(4) == 0) {
          transaction.statements().begin();
          Savepoint before = transaction.statements().savepoint();
          write(transaction, new TreeMap<>());
          if (random.nextInt(2) == 0) {
            transaction.statements().rollbackTo(before);
          }
        }
      }
    }
  }

  private static List<String> expected(NavigableMap<Key, String> visible, ScanSpec spec) {
    return (spec.reverse() ? visible.descendingMap() : visible)
        .entrySet().stream()
            .filter(it -> spec.spans().contains(it.getKey()))
            .limit(spec.rowLimit() == 0 ? Long.MAX_VALUE : spec.rowLimit())
            .map(it -> it.getKey() + "=" + it.getValue())
            .toList();
  }
}
