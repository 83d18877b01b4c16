package io.massifdb.rangestore.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedScheduler;
import io.massifdb.testkit.Timeline;
import io.massifdb.testkit.VirtualClock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A log answers completely or not at all.
class ChangeLogTest {
  private static final KeySpans ALL = KeySpans.of(KeySpan.ALL);

  private static Timestamp at(long value) {
    return new Timestamp(value);
  }

  @Test
  void commandsNeedNotComeInTimestampOrder() {
    ChangeLog log = new ChangeLog(() -> 1 << 20);
    log.add(List.of(Key.of(9), Key.of(5)), at(30));
    log.add(List.of(Key.of(6)), at(10));
    log.add(List.of(Key.of(7), Key.of(5)), at(25));
    assertThat(log.keysAfter(at(20), ALL, 9)).containsExactly(Key.of(5), Key.of(7), Key.of(9));
    assertThat(log.keysAfter(at(0), ALL, 2)).containsExactly(Key.of(5), Key.of(6));
    assertThat(log.keysAfter(at(0), KeySpans.of(KeySpan.prefix(Key.of(7))), 9))
        .containsExactly(Key.of(7));
    assertThat(log.keysAfter(at(30), ALL, 9)).isEmpty();
  }

  @Test
  void whatItHasForgottenItDoesNotAnswerFor() {
    ChangeLog log = new ChangeLog(() -> 1_000);
    for (int i = 1; i <= 100; i++) {
      log.add(List.of(Key.of(i)), at(i));
    }
    assertThat(log.keysAfter(at(50), ALL, 99)).isNull();
    assertThat(log.keysAfter(at(98), ALL, 99)).containsExactly(Key.of(99), Key.of(100));
  }

  @Test
  void aLogThatNobodyReadsIsClosed() {
    Timeline timeline = new Timeline(new SeededRandom(1));
    ChangeLogs logs =
        new ChangeLogs(
            new VirtualClock(timeline, new SimulatedScheduler(timeline, "store")), () -> 1 << 20);
    ChangeLog read = logs.open();
    ChangeLog unread = logs.open();
    for (int minute = 0; minute < 3; minute++) {
      var _ = timeline.runUntil(() -> false, Duration.ofMinutes(1));
      logs.noteRead(read);
    }
    assertThat(read.keysAfter(at(1), ALL, 9)).isEmpty();
    assertThat(unread.keysAfter(at(1), ALL, 9)).isNull();
  }
}
