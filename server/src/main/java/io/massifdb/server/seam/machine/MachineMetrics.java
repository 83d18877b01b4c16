package io.massifdb.server.seam.machine;

import io.massifdb.cluster.metrics.MetricSource;
import io.massifdb.cluster.metrics.Scrape;

/// One reading of the machine. A figure that is NaN is unknown, and its metric is left out.
public record MachineMetrics(
    double processors, double idleSeconds, double containerSeconds, double readBytes)
    implements MetricSource {
  static final String PROCESSORS = "massif_processors";
  static final String IDLE = "massif_machine_idle_seconds_total";
  static final String CONTAINER = "massif_container_cpu_seconds_total";
  static final String READ = "massif_process_read_bytes_total";

  @Override
  public void report(Scrape scrape) {
    scrape.gauge(
        PROCESSORS,
        "Processors that the process may use: those it may run on, or its container's limit",
        processors);
    counter(
        scrape,
        IDLE,
        "Idle time of the processors that the process may run on; on Linux only",
        idleSeconds);
    counter(
        scrape,
        CONTAINER,
        "Processor time of all processes under the container's limit; only while that limit is"
            + " below the machine's processors",
        containerSeconds);
    counter(
        scrape,
        READ,
        "Bytes that the process has read from disks, past the page cache; on Linux only",
        readBytes);
  }

  private static void counter(Scrape scrape, String name, String help, double value) {
    if (!Double.isNaN(value)) {
      scrape.counter(name, help, value);
    }
  }
}
