package io.massifdb.cluster.job;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Counts finished jobs for this node's metrics. Thread-safe.
public final class JobCounts {
  private record Ending(JobKind kind, JobStatus status) {}

  private final Map<Ending, Long> endings = new ConcurrentHashMap<>();
  private final Map<JobKind, Long> successMillis = new ConcurrentHashMap<>();

  JobCounts() {}

  void finished(Job job) {
    endings.merge(new Ending(job.kind(), job.status()), 1L, Long::sum);
    if (job.status() == JobStatus.SUCCEEDED) {
      succeededAt(job.kind(), job.finishedMillis());
    }
  }

  void succeededAt(JobKind kind, long millis) {
    successMillis.merge(kind, millis, Math::max);
  }

  /// Returns how many jobs have ended with this status on this node since it started.
  public long ended(JobKind kind, JobStatus status) {
    return endings.getOrDefault(new Ending(kind, status), 0L);
  }

  /// Returns null if this node knows of no success. It learns of those on other nodes through
  /// [Jobs#readLastSuccess].
  public @Nullable Long lastSuccessMillis(JobKind kind) {
    return successMillis.get(kind);
  }
}
