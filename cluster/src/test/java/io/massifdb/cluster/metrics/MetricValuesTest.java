package io.massifdb.cluster.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class MetricValuesTest {
  private static final String LATENCY = "massif_sql_statement_seconds";

  private final Metrics metrics = new Metrics();

  @Test
  void onlyWhatIsNamedIsWritten() {
    metrics.gauge("a_first", "Help", () -> 3);
    assertThat(new String(metrics.text(List.of("a_first")), UTF_8))
        .isEqualTo("# HELP a_first Help\n# TYPE a_first gauge\na_first 3.0\n");
  }

  /// Other threads count too, so the least of several readings does.
  @Test
  void aVirtualThreadThatLetsAPlatformThreadWriteMakesLittleGarbage() {
    Metrics node = new Metrics(Thread.ofPlatform()::start);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long least = Long.MAX_VALUE;
    for (int i = 0; i < 10; i++) {
      long before = threads.getTotalThreadAllocatedBytes();
      assertThat(CompletableFuture.supplyAsync(node::text, Thread::startVirtualThread).join())
          .isNotEmpty();
      least = Math.min(least, threads.getTotalThreadAllocatedBytes() - before);
    }
    assertThat(least).isLessThan(400_000);
  }

  @Test
  void onlyWhatIsNamedIsRead() {
    metrics.gauge(
        "massif_costly",
        "Must not be read",
        () -> {
          throw new AssertionError("read");
        });
    metrics.counter("massif_things_total", "Things", () -> 3);
    metrics.statement(true, 1);

    MetricValues values = metrics.values("massif_things_total", "massif_sql_statements_total");

    assertThat(values.sum("massif_things_total")).isEqualTo(3);
    assertThat(values.sum("massif_sql_statements_total", "outcome", "error")).isEqualTo(1);
    assertThat(values.sum("massif_transactions_total")).isNaN();
    assertThat(values.buckets(LATENCY).quantile(0.5)).isNaN();
  }

  @Test
  void labelsMayHoldAnything() {
    metrics.source(
        scrape -> scrape.counters("massif_odd_total", "Odd", "kind", Map.of("a\", b=\"} 1", 7L)));

    MetricValues.Sample sample = metrics.values("massif_odd_total").samples().getFirst();

    assertThat(sample.labelText()).isEqualTo("kind=\"a\\\", b=\\\"} 1\"");
    assertThat(sample.value()).isEqualTo(7);
  }

  @Test
  void quantilesAreOfWhatHappenedBetweenTwoReadings() {
    metrics.statement(false, 60_000_000_000L);
    Buckets first = metrics.values(LATENCY).buckets(LATENCY);
    for (int i = 0; i < 10; i++) {
      metrics.statement(false, 700_000);
    }
    Buckets second = metrics.values(LATENCY).buckets(LATENCY);

    assertThat(first.quantile(0.5)).as("the highest finite bound").isEqualTo(30);
    assertThat(second.minus(first).quantile(0.5)).isCloseTo(0.00075, within(1e-9));
    assertThat(first.minus(second).count()).as("after a restart").isOne();
    assertThat(Buckets.NONE.plus(first).plus(second).plus(Buckets.NONE).count()).isEqualTo(12);
  }
}
