package io.massifdb.kvapi.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterSettingsTest {
  private static final ClusterSetting<Long> SIZE =
      ClusterSetting.bytes("a.size", 1024, 1, 1 << 30, "");

  @Test
  void theClusterWinsOverTheNodeAndThatOverTheDefault() {
    ClusterSettings settings = new ClusterSettings(List.of(SIZE));
    assertThat(settings.get(SIZE)).isEqualTo(1024);
    settings.override(SIZE, 7L);
    assertThat(settings.get(SIZE)).isEqualTo(7);
    assertThat(settings.isLoaded()).isFalse();
    assertThat(settings.load(Map.of("a.size", "2MiB", "of.a_newer_build", "1")))
        .containsExactly("of.a_newer_build");
    assertThat(settings.get(SIZE)).isEqualTo(2 << 20);
    assertThat(settings.load(Map.of("a.size", "2TiB"))).containsExactly("a.size");
    assertThat(settings.source(SIZE)).isEqualTo(ClusterSettings.Source.FLAG);
  }

  @Test
  void whatIsWrittenReadsTheSame() {
    for (String text : List.of("0s", "1d2h3m4s", "1s500ms", "0.25ms")) {
      assertThat(SettingText.writeDuration(SettingText.readDuration(text))).isEqualTo(text);
    }
    for (String text : List.of("0B", "1025B", "1536KiB", "2048TiB")) {
      assertThat(SettingText.writeSize(SettingText.readSize(text))).isEqualTo(text);
    }
  }

  @Test
  void noNumberSlipsPastTheBounds() {
    ClusterSetting<Double> share = ClusterSetting.decimal("a.share", 0.5, 0, 1, "");
    for (String text : List.of("NaN", "1e999", "-0.1", "")) {
      assertThatIllegalArgumentException().isThrownBy(() -> share.parse(text));
    }
  }
}
