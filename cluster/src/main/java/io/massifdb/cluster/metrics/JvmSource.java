package io.massifdb.cluster.metrics;

import com.sun.management.ThreadMXBean;
import io.prometheus.metrics.instrumentation.jvm.JvmBufferPoolMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmCompilationMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmGarbageCollectorMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmThreadsMetrics;
import io.prometheus.metrics.instrumentation.jvm.ProcessMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.lang.management.ManagementFactory;

/// The JVM and its process, under the names that all clients of Prometheus use.
public final class JvmSource implements MetricSource {
  /// Loaded at the first scrape, since the management beans would slow a node's start.
  private static final class Standard {
    static final PrometheusRegistry REGISTRY = new PrometheusRegistry();

    static {
      JvmMemoryMetrics.builder().register(REGISTRY);
      JvmGarbageCollectorMetrics.builder().register(REGISTRY);
      JvmBufferPoolMetrics.builder().register(REGISTRY);
      JvmThreadsMetrics.builder().register(REGISTRY);
      JvmCompilationMetrics.builder().register(REGISTRY);
      ProcessMetrics.builder().register(REGISTRY);
    }

    static void report(Scrape scrape) {
      REGISTRY.scrape(scrape::includes).forEach(scrape::add);
      scrape.gauge(
          "massif_process_uptime_seconds",
          "Time since the process started, by a clock that never steps",
          ManagementFactory.getRuntimeMXBean().getUptime() / 1000.0);
      if (ManagementFactory.getThreadMXBean() instanceof ThreadMXBean threads
          && threads.isThreadAllocatedMemorySupported()
          && scrape.wants("massif_allocated")) {
        scrape.counter(
            "massif_allocated_bytes_total",
            "Bytes that the process has allocated on the Java heap",
            threads.getTotalThreadAllocatedBytes());
      }
    }

    private Standard() {}
  }

  @Override
  public void report(Scrape scrape) {
    // An application may embed the database on a runtime without that module.
    if (ModuleLayer.boot().findModule("jdk.management").isPresent()) {
      Standard.report(scrape);
    }
  }
}
