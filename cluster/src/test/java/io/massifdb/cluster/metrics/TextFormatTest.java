package io.massifdb.cluster.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class TextFormatTest {
  private final Metrics metrics = new Metrics();

  @Test
  void onlyWhatWasAskedForIsWritten() {
    metrics.gauge("a_first", "Help", () -> 3);
    assertThat(new String(metrics.text(List.of("a_first")), UTF_8))
        .isEqualTo("# HELP a_first Help\n# TYPE a_first gauge\na_first 3.0\n");
  }

  /// Other threads count too, so the least of several readings does.
  @Test
  void aReadingOnAVirtualThreadMakesLittleGarbage() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long least = Long.MAX_VALUE;
    for (int i = 0; i < 10; i++) {
      long before = threads.getTotalThreadAllocatedBytes();
      assertThat(CompletableFuture.supplyAsync(metrics::text, Thread::startVirtualThread).join())
          .isNotEmpty();
      least = Math.min(least, threads.getTotalThreadAllocatedBytes() - before);
    }
    assertThat(least).isLessThan(400_000);
  }
}
