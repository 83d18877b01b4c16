package io.massifdb.rangestore.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.encryption.EncryptedDisk;
import io.massifdb.kvapi.encryption.KeyRing;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.raft.Entry;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedDisk;
import io.massifdb.testkit.SimulatedScheduler;
import io.massifdb.testkit.Timeline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The log on a disk that something else has filled.
class LogShrinkingTest {
  private static final String DIRECTORY = "raft";
  private static final RangeId RANGE = new RangeId(1);
  private static final LogSettings SETTINGS = new LogSettings(64 << 10, 4096, 2048, 3, 2);
  private static final int ENTRY_BYTES = 500;

  private final SeededRandom random = new SeededRandom(42);
  private final Timeline timeline = new Timeline(random.split("timeline"));
  private final SimulatedDisk plain = new SimulatedDisk();
  private final List<String> failures = new ArrayList<>();
  private SimulatedScheduler scheduler;
  private RaftLogStore store;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCrashedLogOpensAndGoesOnInTheSpaceThatItGaveBack(boolean isEncrypted) throws IOException {
    Disk disk = EncryptedDisk.over(plain, isEncrypted ? KeyRing.generate(random) : null);
    open(disk);
    store.create(RANGE, 3, 10, 5);
    for (long index = 11; index <= 20; index++) {
      append(index);
    }
    crash();
    plain.limit(1 << 20, () -> 0);
    long others = plain.space().orElseThrow().availableBytes();
    plain.limit(1 << 20, () -> others);

    LogShrinking.Needs needs = LogShrinking.run(disk, DIRECTORY, SETTINGS, _ -> 0);
    assertThat(needs.toApplyBytes()).isBetween(10L * ENTRY_BYTES, 12L * ENTRY_BYTES);
    assertThat(needs.toOpenBytes() > 0).isEqualTo(isEncrypted);
    open(disk);
    assertThat(entries()).hasSize(10);

    // These entries are several times as large as all the space that the log has.
    for (long index = 21; index <= 500; index++) {
      append(index);
      store.truncate(RANGE, index - 10, 6, () -> store.finishTruncation(RANGE));
    }
    crash();
    open(disk);
    assertThat(entries().getLast().index()).isEqualTo(500);
    assertThat(entries().size()).isBetween(10, 11);
  }

  private void open(Disk disk) throws IOException {
    scheduler = new SimulatedScheduler(timeline, "n1");
    store =
        RaftLogStore.open(
            disk, DIRECTORY, SETTINGS, scheduler, (message, _) -> failures.add(message));
  }

  private void crash() {
    scheduler.kill();
    plain.crash(random);
  }

  private void append(long index) {
    boolean[] done = {false};
    List<Entry> entry = List.of(Entry.normal(6, index, new byte[ENTRY_BYTES]));
    store.append(List.of(new RaftLogStore.Append(RANGE, null, entry, true, () -> done[0] = true)));
    assertThat(timeline.runUntil(() -> done[0], Duration.ofSeconds(1)))
        .as("entry %d is stored, with the failures %s", index, failures)
        .isTrue();
  }

  private List<Entry> entries() {
    GroupLog log = store.group(RANGE).orElseThrow();
    return log.entries(log.firstIndex(), log.lastIndex() + 1, Long.MAX_VALUE);
  }
}
