package io.massifdb.rangestore.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.engine.RocksEngine;
import io.massifdb.rangestore.engine.RocksSettings;
import io.massifdb.rangestore.intents.IntentIndex;
import io.massifdb.rangestore.intents.IntentLimits;
import io.massifdb.rangestore.versions.RangeHistory;
import io.massifdb.rangestore.versions.SpanCuts;
import io.massifdb.rangestore.versions.Version;
import io.massifdb.rangestore.versions.VersionCursor;
import io.massifdb.rangestore.versions.VersionKey;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// Counts the tombstones that RocksDB passes for work that is done in many pages or batches. The
/// data stays in the memtable, so no compaction changes the counts.
class TombstoneCostTest {
  private static final int ROWS = 10_000;
  private static final int PAGES = 50;
  private static final int PAGE_ROWS = ROWS / PAGES;
  private static final KeySpan TABLE = KeySpan.prefix(Key.of(4));
  private static final Timestamp INSERTED = new Timestamp(10);
  private static final Timestamp DELETED = new Timestamp(20);
  private static final Timestamp NOW = new Timestamp(30);

  /// Each row leaves two tombstones.
  private static final long ONE_PASS = 2L * ROWS;

  /// A reader that passed all later tombstones for each page would need 25 passes or more.
  private static final long FEW_PASSES = 5 * ONE_PASS;

  @TempDir Path directory;
  private RocksEngine engine;

  /// RocksDB counts for each thread, whichever database it is asked through.
  private RocksDB counters;

  private final RangeHistory history = new RangeHistory(new RangeId(2), null);

  /// The family that a clean-up has left full of tombstones. The other holds the rows.
  enum Emptied {
    DATA,
    HISTORY
  }

  @BeforeEach
  void open() throws RocksDBException {
    engine = RocksEngine.open(directory.resolve("engine"), RocksSettings.DEFAULT);
    counters = RocksDB.open(directory.resolve("counters").toString());
    counters.setPerfLevel(PerfLevel.ENABLE_COUNT);
  }

  @AfterEach
  void close() {
    counters.setPerfLevel(PerfLevel.DISABLE);
    counters.close();
    engine.close();
  }

  @ParameterizedTest
  @EnumSource
  void pagesOfAScanOfThePast(Emptied emptied) {
    fill(emptied);
    assertThat(skippedBy(() -> assertThat(scanInPages(false)).isEqualTo(ROWS)))
        .isLessThan(FEW_PASSES);
  }

  @ParameterizedTest
  @EnumSource
  void pagesOfAReverseScanOfThePast(Emptied emptied) {
    fill(emptied);
    assertThat(skippedBy(() -> assertThat(scanInPages(true)).isEqualTo(ROWS)))
        .isLessThan(FEW_PASSES);
  }

  @Test
  void theFirstAndTheLastRowOfThePast() {
    fill(Emptied.DATA);
    for (boolean reverse : new boolean[] {false, true}) {
      assertThat(skippedBy(() -> assertThat(scan(TABLE, INSERTED, reverse, 1)).hasSize(1)))
          .isLessThan(300);
    }
  }

  @Test
  void prefetchedPagesOfTheEmptiedTable() {
    fill(Emptied.DATA);
    assertThat(skippedBy(this::scanGuessedPages)).isLessThan(FEW_PASSES);
  }

  @Test
  void prefetchedPagesAfterGarbageCollectionHasEmptiedBothFamilies() {
    fill(Emptied.DATA);
    WriteBatch garbage = new WriteBatch();
    for (int id = 0; id < ROWS; id++) {
      garbage.delete(Family.HISTORY, VersionKey.encode(key(id), DELETED));
      garbage.delete(Family.HISTORY, VersionKey.encode(key(id), INSERTED));
    }
    engine.write(garbage);
    assertThat(skippedBy(this::scanGuessedPages)).isLessThan(12 * ONE_PASS);
  }

  /// As the entries of an index on random values: each batch reaches over the whole gap.
  @Test
  void batchesOfScatteredInsertsIntoTheGap() {
    fill(Emptied.DATA);
    Runnable inserts =
        () -> {
          for (int batch = 0; batch < PAGES; batch++) {
            MvccReader reader = reader();
            try (var _ = reader.probe(TABLE)) {
              for (int id = batch; id < ROWS; id += PAGES) {
                assertThat(reader.newest(key(id)))
                    .extracting(Version::timestamp)
                    .isEqualTo(DELETED);
              }
            }
          }
        };
    assertThat(skippedBy(inserts)).isLessThan(FEW_PASSES);
  }

  @Test
  void batchesOfAJoinsLookups() {
    fill(Emptied.DATA);
    assertThat(skippedBy(() -> assertThat(lookUpInBatches(NOW)).isZero())).isLessThan(FEW_PASSES);
  }

  @Test
  void batchesOfAJoinsLookupsInThePast() {
    fill(Emptied.DATA);
    assertThat(skippedBy(() -> assertThat(lookUpInBatches(INSERTED)).isEqualTo(ROWS)))
        .isLessThan(FEW_PASSES);
  }

  @ParameterizedTest
  @EnumSource
  void piecesOfTheFilterOfAbsentKeys(Emptied emptied) {
    fill(emptied);
    KeyBloom filter = new KeyBloom(TABLE, 10L * ROWS);
    Runnable build =
        () -> {
          for (int piece = 0; piece <= PAGES * 6; piece++) {
            filter.extend(engine, 6 * PAGE_ROWS);
          }
        };
    assertThat(skippedBy(build)).isLessThan(FEW_PASSES);
    assertThat(filter.excludes(key(2 * ROWS))).isTrue();
  }

  @Test
  void pagesOfAnOldTransactionsRefresh() {
    fill(Emptied.DATA);
    IntentLimits limits = new IntentLimits(16, PAGE_ROWS / 8, 4, 16, 1_000);
    Runnable refresh =
        () -> {
          for (KeySpan rest = TABLE; rest != null; ) {
            KeySpan page = new PageBudget(limits).spendOnRefresh(reader(), rest, INSERTED, null);
            assertThat(page).isNotNull();
            assertThat(reader().hasForeignVersion(page, INSERTED, INSERTED, null)).isFalse();
            rest = rest.from(page.end());
          }
        };
    // Each page is read twice: once to find its end, and once to validate it.
    assertThat(skippedBy(refresh)).isLessThan(2 * FEW_PASSES);
  }

  @Test
  void cutsOfASpan() {
    fill(Emptied.DATA);
    assertThat(skippedBy(() -> SpanCuts.of(engine, TABLE, 10_000))).isLessThan(ONE_PASS);
  }

  private void scanGuessedPages() {
    Key from = key(0);
    for (int page = 1; page <= PAGES; page++) {
      Key to = Key.guessedEnd(Arrays.copyOf(key(page * PAGE_ROWS).bytes(), 8));
      assertThat(scan(new KeySpan(from, to), NOW, false, ROWS)).isEmpty();
      from = to;
    }
  }

  private int scanInPages(boolean reverse) {
    int rows = 0;
    for (KeySpan rest = TABLE; rest != null; ) {
      List<Key> page = scan(rest, INSERTED, reverse, PAGE_ROWS);
      rows += page.size();
      if (page.isEmpty()) {
        break;
      }
      rest = reverse ? rest.before(page.getLast()) : rest.from(page.getLast().next());
    }
    return rows;
  }

  private int lookUpInBatches(Timestamp at) {
    int rows = 0;
    for (int batch = 0; batch < PAGES; batch++) {
      List<KeySpan> keys = new ArrayList<>();
      for (int id = batch; id < ROWS; id += PAGES) {
        keys.add(KeySpan.of(key(id)));
      }
      rows += scan(new KeySpans(keys), at, false, ROWS).size();
    }
    return rows;
  }

  private List<Key> scan(KeySpan span, Timestamp at, boolean reverse, int limit) {
    return scan(KeySpans.of(span), at, reverse, limit);
  }

  private List<Key> scan(KeySpans spans, Timestamp at, boolean reverse, int limit) {
    List<Key> rows = new ArrayList<>();
    try (VersionCursor cursor = reader().cursor(spans, at, reverse)) {
      while (rows.size() < limit && cursor.advance()) {
        rows.add(cursor.key());
      }
    }
    return rows;
  }

  private MvccReader reader() {
    return new MvccReader(engine, new IntentIndex(), history);
  }

  /// Inserts and deletes all rows, and leaves their versions in one family and tombstones for them
  /// in the other.
  private void fill(Emptied emptied) {
    Family empty = emptied == Emptied.DATA ? Family.DATA : Family.HISTORY;
    Family full = emptied == Emptied.DATA ? Family.HISTORY : Family.DATA;
    WriteBatch batch = new WriteBatch();
    for (int id = 0; id < ROWS; id++) {
      for (Timestamp at : List.of(INSERTED, DELETED)) {
        byte @Nullable [] value = at.equals(INSERTED) ? new byte[] {1} : null;
        byte[] version = VersionKey.encode(key(id), at);
        batch.put(full, version, Version.encode(at, new TransactionId(at), value));
        batch.delete(empty, version);
      }
    }
    history.raise(DELETED, batch);
    history.follow(batch);
    engine.write(batch);
  }

  private long skippedBy(Runnable work) {
    long before = counters.getPerfContext().getInternalDeleteSkippedCount();
    work.run();
    return counters.getPerfContext().getInternalDeleteSkippedCount() - before;
  }

  private static Key key(int id) {
    return new Key(ByteBuffer.allocate(6).put((byte) 4).putInt(id).put((byte) 1).array());
  }
}
