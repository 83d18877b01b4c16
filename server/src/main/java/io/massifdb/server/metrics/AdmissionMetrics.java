package io.massifdb.server.metrics;

import io.massifdb.cluster.metrics.MetricSource;
import io.massifdb.cluster.metrics.Scrape;
import io.massifdb.kvapi.admission.Admission;
import io.massifdb.kvapi.admission.Load;

/// The state of a node's admission control.
public record AdmissionMetrics(Admission admission) implements MetricSource {
  @Override
  public void report(Scrape scrape) {
    if (!scrape.wants("massif_admission")) {
      return;
    }
    Load load = admission.load();
    scrape.gauge(
        "massif_admission_running",
        "Long-running tasks that hold a processor slot",
        load.running());
    scrape.gauge(
        "massif_admission_queue_length",
        "Long-running tasks that wait for a processor slot",
        load.waiting());
    scrape.flag(
        "massif_admission_overloaded",
        "1 while the queue is full and new long statements are refused",
        load.overloaded());
    scrape.gauge(
        "massif_admission_scheduling_delay_seconds",
        "How long a new request thread last waited for a processor",
        load.stall().toNanos() / 1e9);
    scrape.counter(
        "massif_admission_waits_total",
        "Times that a task had to wait for a processor slot",
        load.waits());
    scrape.counter(
        "massif_admission_refusals_total",
        "Statements refused with SQLSTATE 53000 because the queue was full",
        load.refusals());
  }
}
