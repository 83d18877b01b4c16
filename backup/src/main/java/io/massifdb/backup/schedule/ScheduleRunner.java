package io.massifdb.backup.schedule;

import io.massifdb.backup.export.BackupRequest;
import io.massifdb.backup.export.BackupServices;
import io.massifdb.backup.export.PlannedBackup;
import io.massifdb.backup.manifest.BackupNames;
import io.massifdb.backup.manifest.BackupScope;
import io.massifdb.backup.schedule.ScheduleState.Result;
import io.massifdb.backup.schedule.ScheduleState.Run;
import io.massifdb.backup.schedule.ScheduleStore.Folders;
import io.massifdb.cluster.job.Job;
import io.massifdb.cluster.job.JobErrors;
import io.massifdb.cluster.job.JobStatus;
import io.massifdb.cluster.schedule.Recurrence;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.archive.ArchiveException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Advances a schedule by one step: records the end of its job, starts the next job if one is due,
/// and deletes expired backups.
///
/// One transaction stores the job and moves the next run time, and only if the schedule is
/// unchanged since it was read. So each run has exactly one job, whichever nodes try and whenever
/// they crash.
final class ScheduleRunner {
  private static final Logger LOG = LoggerFactory.getLogger(ScheduleRunner.class);

  /// The delay after a run that could not start a job.
  private static final Duration RETRY = Duration.ofMinutes(1);

  /// Storage errors that do not mean that the chain is damaged.
  private static final Set<String> STORAGE_TROUBLE =
      Set.of(SqlState.IO_ERROR.code(), SqlState.DISK_FULL.code());

  private final BackupServices services;
  private final ScheduleStore store;
  private final ScheduleHolds holds;

  ScheduleRunner(BackupServices services, ScheduleStore store) {
    this.services = services;
    this.store = store;
    this.holds = new ScheduleHolds(services);
  }

  void advance(Schedule seen) {
    Run run = seen.state().running();
    Schedule schedule = run == null ? seen : settle(seen, run).orElse(null);
    if (schedule == null) {
      return;
    }
    try {
      if (schedule.state().isDue(nowMillis())) {
        fire(schedule);
      }
    } finally {
      if (schedule.state().successMillis() > seen.state().successMillis()) {
        cleanUp(schedule);
      }
    }
  }

  /// Records the end of the schedule's job if it has ended, and returns the schedule; empty if it
  /// was dropped.
  private Optional<Schedule> settle(Schedule schedule, Run run) {
    Job job = services.jobs().find(run.jobId()).orElse(null);
    if (job != null && !job.status().isFinished()) {
      return Optional.of(schedule);
    }
    if (job != null && job.status() == JobStatus.SUCCEEDED) {
      return noteSuccess(schedule, run, job);
    }
    Result result =
        job == null
            ? new Result(nowMillis(), run.jobId(), "unknown", "the job's record has expired")
            : new Result(job.finishedMillis(), job.id(), job.status().text(), job.error());
    LOG.warn("a scheduled backup did not succeed: schedule={}, job={}", schedule.id(), run.jobId());
    boolean chainIsGood =
        job != null
            && (job.status() == JobStatus.CANCELED || STORAGE_TROUBLE.contains(job.errorState()));
    return store.update(
        schedule.id(),
        (transaction, state) -> {
          if (!run.equals(state.running())) {
            return state;
          }
          Folders.LEFTOVERS.add(
              transaction, schedule.id(), BackupNames.folder(run.chain(), run.backup()));
          return state.failed(result, run.isFull() || !chainIsGood);
        });
  }

  private Optional<Schedule> noteSuccess(Schedule schedule, Run run, Job job) {
    holds.keepAfter(schedule, run.backup(), nowMillis());
    Result result = new Result(job.finishedMillis(), job.id(), job.status().text(), "");
    Optional<Schedule> noted =
        store.update(
            schedule.id(),
            (transaction, state) -> {
              if (!run.equals(state.running())) {
                return state;
              }
              if (run.isFull() && schedule.timing().retention() != null) {
                Folders.CHAINS.add(transaction, schedule.id(), run.chain());
              }
              return state.succeeded(result, run.chain(), BackupNames.end(run.backup()).millis());
            });
    if (noted.isEmpty()) {
      // DROP SCHEDULE may have released the hold before it was taken again.
      holds.release(schedule.id());
    }
    return noted;
  }

  private void fire(Schedule schedule) {
    ScheduleState seen = schedule.state();
    long now = nowMillis();
    long nextRun = Recurrence.parse(schedule.timing().recurring()).after(now);
    PlannedBackup planned;
    try {
      planned = plan(schedule, now);
    } catch (RuntimeException e) {
      if (JobErrors.isTransient(e) && !(e instanceof ArchiveException)) {
        throw e;
      }
      LOG.warn("a scheduled backup cannot start: schedule={}", schedule.id(), e);
      Result result = new Result(now, 0, JobStatus.FAILED.text(), JobErrors.toSql(e).message());
      ScheduleState next =
          seen.failed(result, false)
              .withTimes(Math.min(nextRun, now + RETRY.toMillis()), seen.nextFullMillis());
      var _ = store.update(schedule.id(), (_, state) -> state.equals(seen) ? next : state);
      return;
    }
    Run run = new Run(planned.definition().id(), planned.chain(), planned.name());
    String full = schedule.timing().full();
    long nextFull = full == null ? nextRun : Recurrence.parse(full).after(now);
    ScheduleState next = seen.started(run).withTimes(Math.min(nextRun, nextFull), nextFull);
    var _ =
        store.update(
            schedule.id(),
            (transaction, state) -> {
              if (!state.equals(seen)) {
                return state;
              }
              services.jobs().create(transaction, planned.definition());
              return next;
            });
    // This does nothing if another node was first, because then this job does not exist.
    services.jobs().adopt(run.jobId());
  }

  private PlannedBackup plan(Schedule schedule, long now) {
    ScheduleOwners.requireNotDemoted(schedule, services.catalog().latest());
    BackupScope scope = ScheduleTargets.current(schedule, services.catalog().latest());
    String chain = schedule.state().chain();
    if (chain != null
        && schedule.timing().full() != null
        && now < schedule.state().nextFullMillis()
        && holds.isKept(schedule, now)) {
      try {
        return services.backups().plan(request(schedule, scope, chain), services);
      } catch (RuntimeException e) {
        if (JobErrors.isTransient(e)) {
          throw e;
        }
        LOG.warn("a full backup replaces an incremental one: schedule={}", schedule.id(), e);
      }
    }
    return services.backups().plan(request(schedule, scope, null), services);
  }

  /// @param chain null for a full backup
  private static BackupRequest request(
      Schedule schedule, BackupScope scope, @Nullable String chain) {
    Schedule.Task task = schedule.task();
    return new BackupRequest(
        scope,
        task.uri(),
        task.passphrase(),
        chain != null,
        chain,
        null,
        task.revisions(),
        "schedule %s, %s: %s"
            .formatted(schedule.name(), chain == null ? "full" : "incremental", schedule.command()),
        schedule.owner(),
        schedule.timing().full() == null ? Duration.ZERO : ScheduleHolds.HAND_OVER);
  }

  private void cleanUp(Schedule schedule) {
    String error = cleanUpError(schedule);
    if (!error.equals(schedule.state().cleanupError())) {
      var _ = store.update(schedule.id(), (_, state) -> state.withCleanupError(error));
    }
  }

  private String cleanUpError(Schedule schedule) {
    try {
      new Retention(
              schedule, store, services.jobs(), services.backups().open(schedule.task().uri()))
          .apply(nowMillis());
      return "";
    } catch (ArchiveException e) {
      LOG.warn("could not delete old backups: schedule={}", schedule.id(), e);
      return e.message();
    }
  }

  private long nowMillis() {
    return services.transactions().now().millis();
  }
}
