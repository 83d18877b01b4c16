package io.massifdb.rangestore.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.settings.ClusterSettings;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class LoadMeterTest {
  private static final long SECOND = 1_000_000_000L;

  private final LoadMeter meter =
      new LoadMeter(0, ClusterSettings.standalone(), new SplitFinder(key -> key));
  private long now;

  /// 300 reads and 100 writes a second.
  private RangeLoad run(int seconds, IntFunction<Key> keys) {
    for (int i = 0; i < seconds * 400; i++) {
      meter.note(List.of(new Request.Get(keys.apply(i))), i % 4 != 0);
    }
    now += seconds * SECOND;
    return meter.read(now);
  }

  @Test
  void aSteadyLoadIsMeasuredHoweverOftenItIsRead() {
    RangeLoad seldom = run(30, i -> Key.of(5, i % 200));
    assertThat(seldom.reads()).isBetween(299f, 300f);
    assertThat(seldom.writes()).isBetween(99f, 100f);
    for (int second = 0; second < 10; second++) {
      assertThat(run(1, i -> Key.of(5, i % 200)).requests()).isBetween(398f, 401f);
    }
  }

  @Test
  void aLoadThatEndedFadesToNothing() {
    run(30, _ -> Key.of(5));
    assertThat(meter.read(now + 5 * SECOND).requests()).isBetween(140f, 150f);
    assertThat(meter.read(now + 60 * SECOND)).isEqualTo(RangeLoad.NONE);
  }

  @Test
  void aKeyIsHotOnlyIfMostRequestsAreForIt() {
    assertThat(run(1, i -> Key.of(5, i % 200)).mostlyOneKey()).isFalse();
    RangeLoad skewed = run(1, i -> i % 5 == 0 ? Key.of(4, i % 200) : Key.of(5, 7));
    assertThat(skewed.mostlyOneKey()).isTrue();
    assertThat(skewed.medianKey()).isEqualTo(Key.of(5, 7));
  }

  @Test
  void aNewLeaseholderKnowsItsLoadAfterASecond() {
    meter.restart(now);
    assertThat(run(1, i -> Key.of(5, i % 200)).requests()).isBetween(399f, 401f);
  }

  /// Ten such batches a second, and the load is read every second.
  private RangeLoad answer(int seconds, List<Answer> answers, boolean readOnly) {
    for (int batch = 1; batch <= seconds * 10; batch++) {
      meter.note(List.of(new Request.Get(Key.of(5))), readOnly);
      meter.noteAnswers(answers, readOnly);
      now += SECOND / 10;
      if (batch % 10 == 0) {
        var _ = meter.read(now);
      }
    }
    return meter.read(now);
  }

  private static List<Answer> page(long visited) {
    return List.of(new Answer.Output(new byte[0], 1, visited, List.of(), null));
  }

  @Test
  void largeBatchesWeighMoreButCountOnce() {
    assertThat(answer(60, page(100), true).scans()).isZero();
    RangeLoad scans = answer(60, page(50_000), true);
    assertThat(scans.requests()).isCloseTo(10, within(0.1f));
    assertThat(scans.scans()).isCloseTo(990, within(1f));
    List<Answer> rows = Collections.nCopies(200, new Answer.Done());
    assertThat(answer(60, rows, false).largeWrites()).isCloseTo(390, within(1f));
    assertThat(answer(60, rows.subList(0, 3), false).largeWrites()).isZero();
  }

  @Test
  void onlyLastingWeightDelaysMerges() {
    answer(5, page(50_000), true);
    assertThat(meter.wasBusy(now)).isFalse();
    answer(30, page(50_000), true);
    assertThat(meter.wasBusy(now)).isTrue();
  }

  @Test
  void aRangeCountsAsBusyForMinutesAfterItsLoad() {
    assertThat(meter.wasBusy(now)).isFalse();
    run(30, i -> Key.of(5, i % 200));
    assertThat(meter.wasBusy(now + 290 * SECOND)).isTrue();
    assertThat(meter.wasBusy(now + 310 * SECOND)).isFalse();
  }
}
