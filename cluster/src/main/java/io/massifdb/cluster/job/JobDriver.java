package io.massifdb.cluster.job;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.admission.StopSignal;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a job that this node has claimed until it ends. It retries after transient errors, cleans
/// up after other errors, and keeps renewing the claim.
final class JobDriver {
  private static final Logger LOG = LoggerFactory.getLogger(JobDriver.class);

  /// The length of a claim, and so how long a dead node delays a job.
  static final Duration CLAIM = Duration.ofSeconds(10);

  private static final Duration RENEWAL = Duration.ofSeconds(2);
  private static final Duration PAUSE_MIN = Duration.ofMillis(100);
  private static final Duration PAUSE_MAX = Duration.ofSeconds(10);

  /// How many consecutive runs may fail without a checkpoint. Their pauses add up to over two
  /// minutes.
  private static final int ATTEMPTS = 20;

  private final JobStore store;
  private final JobRunner runner;
  private final Clock clock;
  private final Consumer<Job> finished;
  private final long id;
  private final long epoch;
  private final AtomicLong checkpoints = new AtomicLong();
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private volatile @Nullable JobRun current;
  private volatile boolean paused;
  private boolean attended;
  private int failures;

  JobDriver(Job claimed, JobStore store, JobRunner runner, Clock clock, Consumer<Job> finished) {
    this.store = store;
    this.runner = runner;
    this.clock = clock;
    this.finished = finished;
    this.id = claimed.id();
    this.epoch = claimed.claim().epoch();
  }

  void start(Scheduler scheduler) {
    scheduler.spawn("job-claim", this::keepClaim);
    scheduler.spawnBackground("job", this::drive);
  }

  /// Runs the job on the thread of the statement that began it, and waits while it is paused.
  /// Returns when the job has ended or runs elsewhere. Any failure reverts the job and is thrown as
  /// it is, since the client decides whether to try again.
  void attend(Job claimed, Scheduler scheduler, Runnable cancelled) {
    attended = true;
    scheduler.spawn("job-claim", this::keepClaim);
    try {
      for (Job job = claimed; job != null; job = renew(/* idle= */ false).orElse(null)) {
        try {
          if (job.status() == JobStatus.PAUSED) {
            paused = true;
            while (paused && !Pauses.await(clock, ended, Jobs.LOOK)) {
              cancelled.run();
            }
          }
          if (ended.isDone() || (job.status() != JobStatus.PAUSED && step(job))) {
            return;
          }
        } catch (JobStoppedException _) {
          // The next iteration reads the job's new status.
        }
      }
    } catch (RuntimeException e) {
      revert(e);
      throw e;
    } finally {
      ended.complete(true);
    }
  }

  /// Cleans up even though the statement was cancelled. A node that stops leaves the job to others.
  private void revert(RuntimeException failure) {
    SqlException error = JobErrors.toFinal(failure);
    if (ended.isDone() || JobErrors.toSql(failure).state().equals(SqlState.ADMIN_SHUTDOWN)) {
      return;
    }
    try (var _ = Work.stoppedOnlyBy(StopSignal.NEVER)) {
      var _ =
          store
              .update(id, job -> ours(job).with(JobStatus.REVERTING, Job.Outcome.failure(error)))
              .map(this::step);
    } catch (RuntimeException e) {
      LOG.info("job is left to another node: id={}", id, e);
    }
  }

  /// Returns the record with the newest progress, unless another node has claimed the job.
  private Job ours(Job stored) {
    if (stored.claim().epoch() != epoch) {
      throw new JobStoppedException(id);
    }
    JobRun run = current;
    return run == null ? stored : run.withReported(stored);
  }

  /// Completes when the job no longer runs here.
  CompletableFuture<Boolean> ended() {
    return ended;
  }

  /// Stops running the job. Another node takes it over when the claim expires.
  void abandon() {
    ended.complete(true);
    JobRun run = current;
    if (run != null) {
      run.stop();
    }
  }

  /// Stops the run if the job's stored status has changed.
  void notice(Job job) {
    paused = job.status() == JobStatus.PAUSED;
    JobRun run = current;
    if (run != null && run.status() != job.status()) {
      run.stop();
    }
  }

  private void keepClaim() {
    while (!Thread.currentThread().isInterrupted()) {
      try {
        if (Pauses.await(clock, ended, RENEWAL)) {
          return;
        }
        renew(/* idle= */ false)
            .ifPresentOrElse(
                this::notice,
                () -> {
                  paused = false;
                  JobRun run = current;
                  if (run != null) {
                    run.stop();
                  }
                });
      } catch (RuntimeException e) {
        LOG.debug("claim not renewed: id={}", id, e);
      }
    }
  }

  /// Extends the claim. Returns empty if the job has ended or another node has claimed it.
  ///
  /// @param idle whether no run is active, so that the claim on a paused job can be released
  private Optional<Job> renew(boolean idle) {
    long until = store.nowMillis() + CLAIM.toMillis();
    try {
      return store.update(
          id,
          job ->
              ours(job)
                  .with(
                      idle && job.status() == JobStatus.PAUSED
                          ? new Job.Claim(job.node(), epoch + 1, 0)
                          : job.claim().until(until)));
    } catch (JobStoppedException _) {
      return Optional.empty();
    }
  }

  private void drive() {
    try {
      while (!ended.isDone() && !Thread.currentThread().isInterrupted()) {
        try {
          // This write also makes any write of an earlier run fail that is still in flight.
          Job job = renew(/* idle= */ true).orElse(null);
          if (job == null || job.status() == JobStatus.PAUSED || step(job)) {
            return;
          }
        } catch (JobStoppedException _) {
          // The next iteration reads the job's new status.
        } catch (RuntimeException e) {
          LOG.info(
              "job will try again: id={}, sqlstate={}",
              id,
              JobErrors.toSql(e).state(),
              JobErrors.forLog(e));
          Duration pause = PAUSE_MIN.multipliedBy(1L << Math.min(failures++, 10));
          var _ = Pauses.await(clock, ended, pause.compareTo(PAUSE_MAX) < 0 ? pause : PAUSE_MAX);
        }
      }
    } finally {
      ended.complete(true);
    }
  }

  /// Runs or reverts the job once, and returns whether it has ended.
  private boolean step(Job job) {
    JobRun run = new JobRun(store, job, checkpoints);
    current = run;
    if (ended.isDone()) {
      return true;
    }
    if (job.status() == JobStatus.REVERTING) {
      cleanUp(run);
      boolean failed = !job.errorState().isEmpty();
      finish(run, failed ? JobStatus.FAILED : JobStatus.CANCELED, job.outcome());
      return true;
    }
    byte[] result;
    try {
      result = runner.run(run);
    } catch (JobStoppedException e) {
      throw e;
    } catch (RuntimeException e) {
      fail(run, e);
      return false;
    } catch (AssertionError e) {
      // Uncaught, it would kill this thread, and then the job's thread on every node that takes
      // over.
      fail(run, new IllegalStateException(e));
      return false;
    }
    finish(run, JobStatus.SUCCEEDED, Job.Outcome.success(result));
    return true;
  }

  /// Throws the failure again if another attempt may get over it, or if a statement attends.
  private void fail(JobRun run, RuntimeException failure) {
    run.check();
    if (run.hasAdvanced()) {
      failures = 0;
    }
    if (attended || (JobErrors.isTransient(failure) && failures < ATTEMPTS)) {
      throw failure;
    }
    SqlException error = JobErrors.toFinal(failure);
    LOG.warn("job failed: id={}, sqlstate={}", id, error.state(), JobErrors.forLog(failure));
    var _ =
        store.update(
            id, job -> run.owned(job).with(JobStatus.REVERTING, Job.Outcome.failure(error)));
    failures = 0;
  }

  private void cleanUp(JobRun run) {
    try {
      if (attended || !run.isCommitted()) {
        runner.cleanUp(run);
      }
    } catch (RuntimeException e) {
      if (e instanceof JobStoppedException || JobErrors.isTransient(e)) {
        throw e;
      }
      if (!JobErrors.toSql(e).state().equals(SqlState.QUERY_CANCELED)) {
        LOG.warn(
            "job could not clean up: id={}, sqlstate={}",
            id,
            JobErrors.toSql(e).state(),
            JobErrors.forLog(e));
      }
    }
  }

  private void finish(JobRun run, JobStatus status, Job.Outcome outcome) {
    long now = store.nowMillis();
    store
        .update(
            id,
            stored -> {
              Job job = ours(run.owned(stored)).with(status, outcome.at(now));
              JobProgress progress = job.progress();
              return status == JobStatus.SUCCEEDED
                  ? job.with(new JobProgress(1, progress.rows(), progress.bytes()))
                  : job;
            })
        .ifPresent(finished);
  }
}
