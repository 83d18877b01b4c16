package io.massifdb.server.node;

import io.massifdb.kvapi.admission.Admission;
import io.massifdb.sqlengine.metrics.Metrics;

/** Publishes the state of a node's admission control. */
final class AdmissionMetrics {
  private AdmissionMetrics() {}

  static void register(Metrics metrics, Admission admission) {
    metrics.gauge(
        "massif_admission_running",
        "Long-running tasks that hold a processor slot",
        () -> admission.load().running());
    metrics.gauge(
        "massif_admission_queue_length",
        "Long-running tasks that wait for a processor slot",
        () -> admission.load().waiting());
    metrics.counter(
        "massif_admission_waits_total",
        "Times that a task had to wait for a processor slot",
        () -> admission.load().waits());
    metrics.counter(
        "massif_admission_refusals_total",
        "Statements refused with SQLSTATE 53000 because the queue was full",
        () -> admission.load().refusals());
  }
}
