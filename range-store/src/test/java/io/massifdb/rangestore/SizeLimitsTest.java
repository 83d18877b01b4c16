package io.massifdb.rangestore;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.settings.ClusterSettings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SizeLimitsTest {
  private final ClusterSettings settings = new ClusterSettings(StoreSettings.ALL);

  private List<Long> limitsInKib() {
    return List.of(SizeLimits.splitBytes(settings) >> 10, SizeLimits.mergeBytes(settings) >> 10);
  }

  @Test
  void mergesFollowTheSplitSizeOnceItIsKnown() {
    assertThat(limitsInKib()).containsExactly(512L << 10, 256L);
    settings.load(Map.of());
    assertThat(limitsInKib()).containsExactly(512L << 10, 128L << 10);
    settings.load(Map.of("range.split_size", "8MiB"));
    assertThat(limitsInKib()).containsExactly(8L << 10, 2L << 10);
  }

  @Test
  void oldVersionsGetMoreRoomByDefaultOnly() {
    RangeStatistics live = RangeStatistics.ofNewKeys(1, 100);
    RangeStatistics updated = live.plus(RangeStatistics.ofDeadVersions(2, 200));
    settings.load(Map.of());
    assertThat(SizeLimits.sizeOf(updated, settings)).isEqualTo(100);
    assertThat(SizeLimits.sizeOf(live.plus(RangeStatistics.ofDeadVersions(7, 700)), settings))
        .isEqualTo(200);

    settings.load(Map.of("range.split_size", "512MiB"));
    assertThat(SizeLimits.sizeOf(updated, settings)).isEqualTo(300);
  }
}
