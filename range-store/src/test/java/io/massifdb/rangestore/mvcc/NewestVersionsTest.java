package io.massifdb.rangestore.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.rangestore.versions.Version;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class NewestVersionsTest {
  private HistoryRig rig = new HistoryRig(RowCacheSettings.DEFAULT);
  private long time = 100;

  private static Key key(int number) {
    return Key.of(4, number >> 16, number >> 8, number);
  }

  private Timestamp write(int number, byte[] value) {
    Timestamp at = new Timestamp(++time);
    MvccWriter writer = new MvccWriter();
    writer.version(key(number), at, new TransactionId(at), value);
    rig.apply(writer.batch());
    return at;
  }

  private Timestamp newest(int number) {
    Version version = rig.reader().newest(key(number));
    return version == null ? null : version.timestamp();
  }

  /// A deposed leaseholder's latches do not keep the new one's commands from being applied.
  @Test
  void whatAnOlderViewOfTheEngineShowsIsNotKept() {
    write(1, new byte[1]);
    Timestamp old = write(2, new byte[1]);
    MvccReader reader = rig.reader();
    try (var _ = reader.probe(new KeySpan(key(0), key(9)))) {
      reader.newest(key(1));
      Timestamp written = write(2, new byte[1]);
      assertThat(reader.newest(key(2)).timestamp()).isEqualTo(old);
      assertThat(newest(2)).isEqualTo(written);
    }
  }

  @Test
  void norWhatWasFoundBeforeANewGeneration() {
    long begun = rig.newest.begin();
    rig.ofRange.close();
    rig.newest.keep(key(1), null, begun);
    assertThat(rig.newest.find(key(1))).isNull();
  }

  @Test
  void aRowThatGrowsTooLargeLeaves() {
    write(1, new byte[10]);
    newest(1);
    Timestamp at = write(1, new byte[100_000]);
    assertThat(rig.newest.find(key(1))).isNull();
    assertThat(newest(1)).isEqualTo(at);
  }

  @Test
  void memoryIsBoundedAndAHotRowStays() {
    RowCacheSettings settings = new RowCacheSettings(400_000, 64, Duration.ZERO);
    rig = new HistoryRig(settings);
    Random random = new Random(1);
    Map<Integer, Timestamp> model = new HashMap<>(Map.of(0, write(0, new byte[8])));
    long forHotRow = 0;
    for (int i = 0; i < 10_000; i++) {
      int number = 1 + random.nextInt(3_000);
      assertThat(newest(number)).isEqualTo(model.get(number));
      model.put(number, write(number, new byte[random.nextInt(400)]));
      forHotRow += rig.iteratorsOf(() -> newest(0));
      assertThat(rig.caches.singleKeyBytes()).isLessThanOrEqualTo(settings.singleKeyBytesMax());
    }
    assertThat(rig.caches.singleKeyBytes()).isGreaterThan(settings.singleKeyBytesMax() / 2);
    assertThat(forHotRow).isLessThan(10);
  }

  @Test
  void theFilterKnowsKeysThatAreOnlyInTheHistory() {
    rig = new HistoryRig(new RowCacheSettings(1 << 20, 8, Duration.ZERO));
    write(1, new byte[1]);
    Timestamp deleted = write(1, null);
    rig.moveAll(deleted);
    for (int free = 2; free < 10; free++) {
      assertThat(newest(free)).isNull();
    }
    assertThat(rig.newest.absent().isAbsent(key(10))).isTrue();
    assertThat(newest(1)).isEqualTo(deleted);
  }

  @Test
  void theOldestFilterMakesRoom() {
    AbsentKeys.Memory memory = new AbsentKeys.Memory(2 * KeyBloom.bytesFor(10), 10);
    AbsentKeys[] ranges = new AbsentKeys[3];
    for (int i = 0; i < ranges.length; i++) {
      ranges[i] = new AbsentKeys(memory, rig);
      ranges[i].missed(rig);
    }
    assertThat(ranges)
        .extracting(range -> range.isAbsent(key(1)))
        .containsExactly(false, true, true);
    ranges[1].replaced(KeySpan.ALL, Timestamp.ZERO);
    assertThat(memory.bytes()).isEqualTo(KeyBloom.bytesFor(10));
  }
}
