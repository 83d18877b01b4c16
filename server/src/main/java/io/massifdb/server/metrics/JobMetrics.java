package io.massifdb.server.metrics;

import io.massifdb.cluster.job.JobCounts;
import io.massifdb.cluster.job.JobKind;
import io.massifdb.cluster.job.JobStatus;
import io.massifdb.cluster.metrics.MetricSource;
import io.massifdb.cluster.metrics.Scrape;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/// How backups and restores have ended.
public record JobMetrics(JobCounts counts) implements MetricSource {
  @Override
  public void report(Scrape scrape) {
    scrape.counters(
        "massif_jobs_succeeded_total",
        "Backups, restores and jobs of subscriptions and TTLs that succeeded on this node",
        "kind",
        ended(JobStatus.SUCCEEDED));
    scrape.counters(
        "massif_jobs_failed_total",
        "Backups, restores and jobs of subscriptions and TTLs that failed on this node",
        "kind",
        ended(JobStatus.FAILED));
  }

  private Map<String, Long> ended(JobStatus status) {
    Map<String, Long> byKind = new TreeMap<>();
    for (JobKind kind : JobKind.values()) {
      if (!kind.isPartOfDdl()) {
        byKind.put(kind.name().toLowerCase(Locale.ROOT), counts.ended(kind, status));
      }
    }
    return byKind;
  }
}
