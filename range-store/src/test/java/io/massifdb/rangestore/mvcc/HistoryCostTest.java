package io.massifdb.rangestore.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.rangestore.intents.IntentLimits;
import io.massifdb.rangestore.versions.VersionCursor;
import io.massifdb.rangestore.versions.VersionKey;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Counts the iterator moves that reads of current rows take among many dead versions.
class HistoryCostTest {
  private static final int ROWS = 10_000;
  private static final KeySpan TABLE = KeySpan.prefix(Key.of(4));
  private static final byte[] VALUE = {'v'};

  private HistoryRig rig = new HistoryRig(RowCacheSettings.DEFAULT);

  /// Each write takes a millisecond.
  private long millis = 1_000_000;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theHeadOfAQueueStaysCheapWhileJobsPass(boolean reverse) {
    assertThat(movesPerJob(job -> reverse ? ROWS * 2 - job : job, reverse, 0)).isLessThan(25);
  }

  @Test
  void aQueueInRandomOrderStaysCheap() {
    assertThat(movesPerJob(job -> (job * 0x9E3779B9) >>> 1, false, 0)).isLessThan(25);
  }

  /// As an index on (priority, id): new entries land in the middle of the dead ones.
  @Test
  void aQueueWithPrioritiesStaysCheap() {
    assertThat(movesPerJob(job -> (job % 3 << 24) + job, false, 0)).isLessThan(40);
  }

  @Test
  void aReaderThatBeganAMomentAgoWalksOnlyRecentJobs() {
    assertThat(movesPerJob(job -> job, false, 20)).isLessThan(100);
  }

  @Test
  void aJobThatStaysAtTheHeadHidesNothing() {
    write(0, VALUE);
    fillAndDelete(1, ROWS, 0);
    write(ROWS, VALUE);
    scan(false, 2);
    assertThat(rig.movesOf(() -> assertThat(scan(false, 2)).hasSize(2))).isLessThan(5);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anEmptiedTableIsWalkedOnce(boolean reverse) {
    fillAndDelete(0, ROWS, 0);
    assertThat(rig.movesOf(() -> scan(reverse, 1))).isGreaterThan(ROWS);
    assertThat(rig.movesOf(() -> assertThat(scan(false, 1)).isEmpty())).isLessThan(3);
    assertThat(rig.movesOf(() -> assertThat(scan(true, 1)).isEmpty())).isLessThan(3);
  }

  @Test
  void aRefreshSeeksOverDeadRows() {
    fillAndDelete(0, ROWS, 0);
    Timestamp from = now();
    scan(false, 1);
    assertThat(rig.movesOf(() -> assertThat(isChangedSince(from)).isFalse())).isLessThan(3);
    write(ROWS / 2, null);
    assertThat(rig.movesOf(() -> assertThat(isChangedSince(from)).isTrue())).isLessThan(3);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void afterAMoveAndARestartAThinnedTableCostsItsLiveRows(boolean reverse) {
    fillAndDelete(0, ROWS, 100);
    Timestamp before = now();
    scan(reverse, ROWS);
    assertThat(rig.movesOf(() -> scan(reverse, ROWS))).isLessThan(4 * ROWS / 100);
    rig.moveAll(before);
    rig.restart();
    assertThat(rig.movesOf(() -> assertThat(scan(reverse, ROWS)).hasSize(ROWS / 100)))
        .isEqualTo(ROWS / 100 + 1);
    assertThat(rig.movesOf(() -> assertThat(isChangedSince(before)).isFalse()))
        .isEqualTo(ROWS / 100 + 1);
  }

  @Test
  void aMoveLeavesLongStretchesOfDeletedRowsAndTakesTheShortOnes() {
    rig.stretchRows = HistoryScan.STRETCH_ROWS;
    fillAndDelete(0, 500, 100);
    fillAndDelete(500, 2_500, 500_000);
    fillAndDelete(2_500, 3_000, 100);
    rig.moveAll(now());

    assertThat(rowsIn(Family.HISTORY))
        .hasSize(4 * 99 + 5 * 99)
        .allMatch(id -> id < 400 || id > 2_500);
    rig.restart();
    assertThat(rig.movesOf(() -> assertThat(scan(false, ROWS)).hasSize(10))).isGreaterThan(2_000);
    assertThat(rig.movesOf(() -> scan(false, ROWS))).isLessThan(20);
  }

  @Test
  void aFewLargeDeletedRowsAreALongStretch() {
    rig.stretchRows = HistoryScan.STRETCH_ROWS;
    for (int id = 0; id < 20; id++) {
      write(id, new byte[100_000]);
      write(id, null);
    }
    rig.moveAll(now());
    assertThat(rowsIn(Family.HISTORY)).isEmpty();
  }

  private Set<Integer> rowsIn(Family family) {
    Set<Integer> ids = new TreeSet<>();
    try (EngineIterator all = rig.engine.iterator(family, Key.MIN.bytes(), Key.MAX.bytes())) {
      for (all.seekToFirst(); all.isValid(); all.next()) {
        ids.add(ByteBuffer.wrap(VersionKey.keyOf(all.key()).bytes()).getInt(1));
      }
    }
    return ids;
  }

  /// A commit that reads more than a page needs further requests, and one phase no longer suffices.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void deadRowsDoNotFillThePageOfARefresh(boolean haveMoved) {
    fillAndDelete(0, ROWS, 0);
    if (haveMoved) {
      rig.moveAll(now());
      rig.restart();
    } else {
      scan(false, 1);
    }
    PageBudget page = new PageBudget(new IntentLimits(16, 100, 4, 16, 1_000));
    Runnable refresh =
        () -> assertThat(page.spendOnRefresh(rig.reader(), TABLE, now(), null)).isEqualTo(TABLE);
    assertThat(rig.movesOf(refresh)).isLessThan(3);
  }

  @Test
  void aLargeWritePassesNoHistoryThatIsOlderThanItsTransaction() {
    Timestamp early = now();
    fillAndDelete(0, ROWS, 0);
    rig.moveAll(now());
    write(ROWS / 2, VALUE);
    rig.restart();
    Timestamp late = now();
    // Only the first keys are looked up in full.
    assertThat(rig.movesOf(() -> assertThat(keysWithVersions(late)).isEqualTo(128 + 1)))
        .isLessThan(ROWS / 20);
    assertThat(keysWithVersions(early)).isEqualTo(ROWS);
  }

  private long keysWithVersions(Timestamp since) {
    MvccReader reader = rig.reader();
    try (var _ = reader.probe(TABLE)) {
      return IntStream.range(0, ROWS)
          .filter(id -> reader.newestSince(key(id), since) != null)
          .count();
    }
  }

  @Test
  void afterAMoveUpdatedRowsCostOneStepEach() {
    for (int i = 0; i < ROWS; i++) {
      write(i % 1_000, VALUE);
    }
    assertThat(rig.history.deadSteps()).isZero();
    scan(false, ROWS);
    assertThat(rig.history.deadSteps()).isEqualTo(1_000L * VersionCursor.STEPS_MAX);
    rig.moveAll(now());
    assertThat(rig.movesOf(() -> scan(false, ROWS))).isEqualTo(1_001);
  }

  @Test
  void aRowWithVeryManyVersionsCostsOneSeekAndIsNotMoved() {
    for (int i = 0; i < ROWS; i++) {
      write(1, VALUE);
    }
    rig.moveAll(now());
    assertThat(rig.history.threshold()).isEqualTo(Timestamp.ZERO);
    assertThat(rig.movesOf(() -> scan(false, 2))).isLessThan(10);
    assertThat(rig.movesOf(() -> scan(true, 2))).isLessThan(10);
    assertThat(rig.movesOf(() -> rig.reader().newest(key(1)))).isOne();
  }

  @Test
  void manySmallSpansStayWithinTheMemoryAndDisplaceNoLargeOne() {
    rig = new HistoryRig(RowCacheSettings.DEFAULT.withBytesMax(16 * 10_000));
    fillAndDelete(0, ROWS / 2, 0);
    fillAndDelete(ROWS / 2, ROWS, 10);
    scan(false, ROWS);
    assertThat(rig.deadSpans().bytes()).isBetween(1L, 10_000L);
    assertThat(rig.movesOf(() -> scan(false, 1))).isLessThan(5);
  }

  /// Passes jobs through a queue with a backlog of ten; the mean over the last tenth of them.
  private long movesPerJob(IntUnaryOperator idOfJob, boolean reverse, int readerAgeMillis) {
    long moves = 0;
    for (int job = 0; job < ROWS; job++) {
      write(idOfJob.applyAsInt(job), VALUE);
      if (job < 10) {
        continue;
      }
      Key[] head = {Key.MIN};
      long current = rig.movesOf(() -> head[0] = head(now(), reverse));
      long older = rig.movesOf(() -> head(now().minusMillis(readerAgeMillis), reverse));
      write(ByteBuffer.wrap(head[0].bytes()).getInt(1), null);
      moves += job < ROWS - ROWS / 10 ? 0 : Math.max(current, older);
    }
    return moves / (ROWS / 10);
  }

  private Key head(Timestamp at, boolean reverse) {
    try (VersionCursor cursor = rig.reader().cursor(KeySpans.of(TABLE), at, reverse)) {
      return cursor.advance() ? cursor.key() : Key.MIN;
    }
  }

  private boolean isChangedSince(Timestamp from) {
    return rig.reader().hasForeignVersion(TABLE, from, now(), null);
  }

  /// Keeps every `keptEach`-th row; 0 keeps none.
  private void fillAndDelete(int from, int to, int keptEach) {
    for (int id = from; id < to; id++) {
      write(id, VALUE);
      if (keptEach == 0 || id % keptEach != 0) {
        write(id, null);
      }
    }
  }

  private List<String> scan(boolean reverse, int limit) {
    return HistoryRig.scan(rig.reader(), KeySpans.of(TABLE), now(), reverse, limit);
  }

  private void write(int id, byte @Nullable [] value) {
    millis++;
    MvccWriter writer = new MvccWriter();
    writer.version(key(id), now(), new TransactionId(now()), value);
    rig.apply(writer.batch());
  }

  private Timestamp now() {
    return Timestamp.ofMillis(millis);
  }

  private static Key key(int id) {
    return new Key(ByteBuffer.allocate(5).put((byte) 4).putInt(id).array());
  }
}
