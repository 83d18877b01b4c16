package io.massifdb.changefeed.subscription.worker;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.changefeed.subscription.apply.ApplyException;
import io.massifdb.changefeed.subscription.store.Subscription;
import io.massifdb.changefeed.subscription.store.SubscriptionStore;
import io.massifdb.cluster.job.Job;
import io.massifdb.cluster.job.JobDefinition;
import io.massifdb.cluster.job.JobErrors;
import io.massifdb.cluster.job.JobKind;
import io.massifdb.cluster.job.JobRun;
import io.massifdb.cluster.job.JobRunner;
import io.massifdb.cluster.job.Pauses;
import io.massifdb.ddl.Names;
import io.massifdb.ddl.store.CatalogKeys;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.value.Lsns;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.task.Backoff;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a subscription from its ENABLE until it is disabled or dropped.
///
/// The job's thread supervises. It starts a worker, stores its reports, stops it when the
/// definition changes, and starts it again after an error. So a worker that waits for a lock or for
/// the publisher can always be stopped.
public final class SubscriptionJob implements JobRunner {
  private static final Logger LOG = LoggerFactory.getLogger(SubscriptionJob.class);
  private static final Duration LOOK = Duration.ofMillis(250);
  private static final long REPORT_NANOS = 1_000_000_000;
  private static final Backoff RETRY =
      Backoff.exponential("subscription", Duration.ofMillis(250), Duration.ofSeconds(5));

  /// A worker that has run for so long has got over the errors before it.
  private static final long HEALTHY_NANOS = 30_000_000_000L;

  private final SubscriptionServices services;
  private final SubscriptionMetrics metrics;

  public SubscriptionJob(SubscriptionServices services, SubscriptionMetrics metrics) {
    this.services = services;
    this.metrics = metrics;
  }

  /// Describes the job of a subscription. It holds no part of the connection string.
  public static JobDefinition definition(Subscription subscription, CatalogSnapshot catalog) {
    return new JobDefinition(
        subscription.jobId(),
        JobKind.SUBSCRIPTION,
        "SUBSCRIPTION %s IN DATABASE %s"
            .formatted(
                Names.quoted(subscription.name()),
                Names.quoted(catalog.database(subscription.databaseId()).orElseThrow().name())),
        subscription.owner().name(catalog),
        CatalogKeys.longBytes(subscription.id()));
  }

  @Override
  public byte[] run(JobRun run) {
    long id = CatalogKeys.longValue(run.details());
    Monitor monitor =
        new Monitor(services.read(store -> store.report(id)), run.job().progress(), metrics);
    metrics.add(monitor);
    try {
      new Supervisor(run, id, monitor).supervise();
      return new byte[0];
    } finally {
      metrics.remove(monitor);
    }
  }

  /// A job that fails or is cancelled leaves its subscription disabled.
  @Override
  public void cleanUp(JobRun run) {
    long id = CatalogKeys.longValue(run.details());
    services.change(store ->
        store.update(id, it -> it.jobId() == run.id() ? it.revised(draft -> draft.jobId = 0) : it));
  }

  @Override
  public boolean isObsolete(Job job) {
    return !Each.any(services.read(SubscriptionStore::all), it -> it.jobId() == job.id());
  }

  private final class Supervisor {
    private final JobRun run;
    private final long id;
    private final Monitor monitor;
    private long reportedNanos = services.clock().monotonicNanos() - REPORT_NANOS;
    private int failures;

    Supervisor(JobRun run, long id, Monitor monitor) {
      this.run = run;
      this.id = id;
      this.monitor = monitor;
    }

    void supervise() {
      for (Subscription now = current(); now != null; now = current()) {
        run.check();
        long began = services.clock().monotonicNanos();
        RuntimeException failure = work(now);
        if (failure == null || services.clock().monotonicNanos() - began > HEALTHY_NANOS) {
          failures = 0;
        }
        if (failure != null) {
          failed(now, failure);
        }
        awaitChange(
            now,
            new CompletableFuture<>(),
            failure == null ? LOOK : RETRY.delay().apply(++failures));
      }
    }

    /// Returns the definition, or null if this is no longer its job.
    ///
    /// It waits out an unreachable range, which would else use up the attempts of a job that runs
    /// for months.
    private @Nullable Subscription current() {
      for (int attempt = 1; ; attempt++) {
        try {
          return stored();
        } catch (RuntimeException e) {
          if (!JobErrors.isTransient(e)) {
            throw e;
          }
        }
        run.check();
        Pauses.pause(services.clock(), RETRY, attempt);
      }
    }

    private @Nullable Subscription stored() {
      return services
          .read(store -> Optional.ofNullable(store.find(id)))
          .filter(it -> it.jobId() == run.id())
          .orElse(null);
    }

    /// Runs a worker until it fails, and returns its error. Returns null if it had to stop.
    private @Nullable RuntimeException work(Subscription subscription) {
      Attempt attempt = new Attempt(services, subscription, run, monitor);
      CompletableFuture<Optional<RuntimeException>> ended = new CompletableFuture<>();
      services.scheduler().spawn("subscription", () -> ended.complete(outcome(attempt)));
      try {
        awaitChange(subscription, ended, null);
      } finally {
        attempt.stop();
        var _ = Pauses.await(services.clock(), ended, Duration.ofSeconds(10));
        monitor.runsAs(0);
        report();
      }
      return ended.getNow(Optional.empty()).orElse(null);
    }

    private Optional<RuntimeException> outcome(Attempt attempt) {
      try {
        StreamFollower.run(attempt);
        return Optional.empty();
      } catch (RuntimeException e) {
        return attempt.isStopped() ? Optional.empty() : Optional.of(e);
      } catch (AssertionError | StackOverflowError | OutOfMemoryError e) {
        return Optional.of(new IllegalStateException(e));
      }
    }

    /// Waits for the future, the limit, a new revision or the end of the job, whichever is first.
    private void awaitChange(
        Subscription known, CompletableFuture<?> future, @Nullable Duration limit) {
      Clock clock = services.clock();
      long began = clock.monotonicNanos();
      while (!Pauses.await(clock, future, LOOK)
          && (limit == null || clock.monotonicNanos() - began < limit.toNanos())) {
        run.check();
        Subscription now = current();
        if (now == null || now.revision() != known.revision()) {
          return;
        }
        if (clock.monotonicNanos() - reportedNanos >= REPORT_NANOS) {
          report();
        }
      }
    }

    private void failed(Subscription subscription, RuntimeException failure) {
      long lsn = failure instanceof ApplyException it ? it.lsn() : 0;
      SqlException error =
          failure instanceof ApplyException it ? it.error() : JobErrors.toSql(failure);
      if (lsn != 0) {
        error =
            error.withHint(
                Objects.requireNonNullElse(error.hint(), "Remove the cause.")
                    + " Or leave the whole transaction out: ALTER SUBSCRIPTION %s SKIP (lsn = '%s')"
                        .formatted(Names.quoted(subscription.name()), Lsns.format(lsn)));
      }
      monitor.failed(error, lsn, services.nowMicros());
      report();
      LOG.warn(
          "subscription failed: id={}, sqlstate={}, lsn={}",
          id,
          error.state().code(),
          Lsns.format(lsn),
          error.state().equals(SqlState.INTERNAL_ERROR) ? JobErrors.forLog(failure) : null);
      if (subscription.options().disableOnError() && ApplyException.isAboutChange(error)) {
        throw new SqlException(error.state(), Monitor.text(error));
      }
    }

    /// Gives up if a statement holds the definition, since that may be waiting for the worker to
    /// stop.
    private void report() {
      reportedNanos = services.clock().monotonicNanos();
      run.report(monitor.progress());
      try {
        services.change(store -> {
          store.transaction().setLockTimeout(LOOK);
          Subscription now = store.hold(id);
          if (now != null && (now.jobId() == run.id() || !now.isEnabled())) {
            store.putReport(id, monitor.report(services.nowMicros()));
          }
        });
      } catch (RuntimeException e) {
        LOG.debug("the report of a subscription was not stored: id={}", id, e);
      }
    }
  }
}
