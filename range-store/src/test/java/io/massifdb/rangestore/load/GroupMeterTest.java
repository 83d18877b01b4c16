package io.massifdb.rangestore.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.settings.ClusterSettings;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupMeterTest {
  private static final long SECOND = 1_000_000_000L;

  private final LoadMeter meter =
      new LoadMeter(0, ClusterSettings.standalone(), new SplitFinder(key -> key));

  private void read(Key key, int times) {
    for (int i = 0; i < times; i++) {
      meter.note(List.of(new Request.Get(key)), true);
    }
  }

  private static Key in(long group) {
    return GroupKeys.span(group).start().next();
  }

  @Test
  void eachGroupHasItsOwnRateUntilItFades() {
    meter.restart(0);
    read(in(7), 30);
    read(in(1L << 31), 10);
    read(Key.of(5), 100);
    assertThat(meter.read(SECOND).groups())
        .containsOnlyKeys(7L, 1L << 31)
        .containsEntry(7L, 30f)
        .containsEntry(1L << 31, 10f);
    assertThat(meter.read(100 * SECOND).groups()).isEmpty();
  }

  @Test
  void smallNeighboursAreReportedTogether() {
    meter.restart(0);
    for (int group = 1; group <= 10_000; group++) {
      read(in(group), group == 5_000 ? 1_000 : 1);
    }
    RangeLoad load = meter.read(SECOND);
    assertThat(load.groups()).hasSizeBetween(50, 70).containsEntry(5_000L, 1_000f);
    assertThat(load.ofGroups()).isCloseTo(10_999, within(1.0));
  }

  @Test
  void aFewRequestsKeepGroupsFromMergingButNotOtherTables() {
    meter.restart(0);
    read(Key.of(5), 17);
    assertThat(meter.wasBusy(SECOND)).isFalse();
    read(in(7), 17);
    assertThat(meter.wasBusy(2 * SECOND)).isTrue();
  }
}
