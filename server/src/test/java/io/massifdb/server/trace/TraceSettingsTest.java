package io.massifdb.server.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// What options and variables resolve to. No exporter is made.
class TraceSettingsTest {
  private static final String GENERAL = "OTEL_EXPORTER_OTLP_ENDPOINT";
  private static final String URL = "http://collector.invalid:4318";

  private final List<String> warnings = new ArrayList<>();

  private String endpoint(String option, Map<String, String> environment) {
    return TraceSettings.of(option, null, environment, warnings::add)
        .properties()
        .get("otel.exporter.otlp.traces.endpoint");
  }

  @Test
  void onlyAnEndpointTurnsTracesOn() {
    assertThat(endpoint(null, Map.of("OTEL_TRACES_EXPORTER", "otlp"))).isNull();
    assertThat(endpoint(null, Map.of(GENERAL, " "))).isNull();
    assertThat(endpoint(null, Map.of(GENERAL, URL, "OTEL_SDK_DISABLED", "true"))).isNull();
    assertThat(endpoint(null, Map.of(GENERAL, URL, "OTEL_TRACES_EXPORTER", "none"))).isNull();
    assertThat(endpoint(null, Map.of(GENERAL, URL + "/"))).isEqualTo(URL + "/v1/traces");
    assertThat(endpoint(null, Map.of("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", URL))).isEqualTo(URL);
    assertThat(endpoint(URL + "/a", Map.of(GENERAL, URL))).isEqualTo(URL + "/a/v1/traces");
    assertThat(warnings).isEmpty();
  }

  @Test
  void aBadVariableIsAWarningAndABadOptionAnError() {
    String withPassword = "http://me:hunter2@collector.invalid";
    assertThat(endpoint(null, Map.of(GENERAL, URL, "OTEL_EXPORTER_OTLP_PROTOCOL", "grpc")))
        .isNull();
    assertThat(endpoint(null, Map.of(GENERAL, withPassword))).isNull();
    assertThat(warnings).hasSize(2).noneMatch(warning -> warning.contains("hunter2"));
    for (String url : List.of(withPassword, "collector.invalid:4318", "http://a b", "")) {
      assertThatThrownBy(() -> endpoint(url, Map.of()))
          .hasMessageStartingWith("--otlp-endpoint must be a URL");
    }
    for (double ratio : List.of(-0.1, 1.5, Double.NaN)) {
      assertThatThrownBy(() -> TraceSettings.of(URL, ratio, Map.of(), warnings::add))
          .hasMessageContaining("from 0 to 1");
    }
  }

  @Test
  void aBusyNodeTracesABurstAndThenAtTheRate() {
    RateLimit limit = new RateLimit(10, 100, 0);
    long hour = 3_600_000;
    assertThat(LongStream.range(0, 1000).filter(_ -> limit.admits(hour * 1_000_000))).hasSize(100);
    assertThat(LongStream.rangeClosed(hour, hour + 5000).filter(ms -> limit.admits(ms * 1_000_000)))
        .hasSize(50);
  }
}
