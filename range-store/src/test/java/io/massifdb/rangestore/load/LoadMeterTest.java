package io.massifdb.rangestore.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.settings.ClusterSettings;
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

  @Test
  void aRangeCountsAsBusyForMinutesAfterItsLoad() {
    assertThat(meter.wasBusy(now)).isFalse();
    run(30, i -> Key.of(5, i % 200));
    assertThat(meter.wasBusy(now + 290 * SECOND)).isTrue();
    assertThat(meter.wasBusy(now + 310 * SECOND)).isFalse();
  }
}
