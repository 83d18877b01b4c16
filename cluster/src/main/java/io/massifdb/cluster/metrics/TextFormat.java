package io.massifdb.cluster.metrics;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Writes metrics in Prometheus' text format.
final class TextFormat {
  /// The library writes single characters into a `BufferedWriter` of its own. On a virtual thread
  /// the JDK copies that buffer for each write until it holds 8,192 characters, which makes
  /// megabytes of garbage. This metric sorts first and brings it to that size at once.
  private static final MetricSnapshot FILLER =
      GaugeSnapshot.builder()
          .name("A".repeat(8192))
          .dataPoint(GaugeDataPointSnapshot.builder().value(0).build())
          .build();

  private static final int FILLER_BYTES = written(List.of(FILLER)).length;

  private TextFormat() {}

  static byte[] of(MetricSnapshots metrics) {
    List<MetricSnapshot> all = new ArrayList<>(List.of(FILLER));
    metrics.forEach(all::add);
    byte[] text = written(all);
    return Arrays.copyOfRange(text, FILLER_BYTES, text.length);
  }

  private static byte[] written(List<MetricSnapshot> metrics) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    try {
      PrometheusTextFormatWriter.create().write(output, new MetricSnapshots(metrics));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return output.toByteArray();
  }
}
