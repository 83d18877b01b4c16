package io.massifdb.cluster.job;

import io.massifdb.cluster.meta.LeaderTask;
import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.port.LeaseView;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The cluster's resumable jobs, as one node sees them.
///
/// A node runs a job under a claim that it renews. The node that leads the system range takes over
/// jobs whose claim has run out, and raises the claim's epoch. Records are versioned keys, and
/// every checkpoint compares the epoch in its transaction, so the previous owner can change nothing
/// however long it was paused.
///
/// Thread-safe.
public final class Jobs implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Jobs.class);
  private static final Duration ADOPTION = Duration.ofSeconds(5);
  private static final Duration PRUNING = Duration.ofMinutes(1);
  static final Duration LOOK = Duration.ofMillis(200);

  private final NodeId self;
  private final JobStore store;
  private final Clock clock;
  private final Scheduler scheduler;
  private final LeaderTask rounds;
  private final LeaderTask pruning;
  private final JobCounts counts = new JobCounts();
  private final Map<JobKind, JobRunner> runners = new ConcurrentHashMap<>();
  private final Map<Long, JobDriver> drivers = new ConcurrentSkipListMap<>();

  public Jobs(
      NodeId self,
      TransactionCoordinator transactions,
      MetaEntries entries,
      LeaseView lease,
      Clock clock,
      Scheduler scheduler) {
    this.self = self;
    this.store = new JobStore(transactions, entries);
    this.clock = clock;
    this.scheduler = scheduler;
    this.rounds = new LeaderTask("job-adoption", clock, lease, ADOPTION, this::adoptAbandoned);
    this.pruning =
        new LeaderTask(
            "job-pruning", clock, lease, PRUNING, () -> store.forgetOld(store.nowMillis()));
  }

  public void register(JobKind kind, JobRunner runner) {
    runners.put(kind, runner);
  }

  public void startAdopting() {
    rounds.start(scheduler);
    pruning.start(scheduler);
  }

  @Override
  public void close() {
    rounds.close();
    pruning.close();
    drivers.values().forEach(JobDriver::abandon);
  }

  /// Whether the node is stopping, so that errors of background work are to be expected.
  public boolean isClosed() {
    return rounds.isClosed();
  }

  public JobCounts counts() {
    return counts;
  }

  /// Stores the job unless its id exists, and runs it on this node.
  public Job start(JobDefinition definition) {
    var _ = store.create(definition, Job.Claim.NONE);
    adopt(definition.id());
    return require(definition.id());
  }

  /// Stores the job and runs it on the calling thread, with a runner that has the session's locks
  /// and settings. Returns when the job has succeeded, waits while it is paused, and else throws.
  /// The registered runner takes over if this node dies.
  ///
  /// @param cancelled called during waits; throws to fail the job
  public void run(JobDefinition definition, JobRunner runner, Runnable cancelled) {
    Job job = store.create(definition, claim(1, store.nowMillis()));
    CompletableFuture<Job> finished = new CompletableFuture<>();
    driver(job, runner, finished::complete).attend(job, scheduler, cancelled);
    (finished.isDone() ? finished.join() : await(job.id(), cancelled)).requireSuccess();
  }

  /// Stores the job when the transaction commits. The caller should then call [#adopt].
  public void create(Transaction transaction, JobDefinition definition) {
    store.create(transaction, Job.of(definition, store.nowMillis()), definition.details());
  }

  /// Runs the job here if no node runs it. If that fails, the next round of adoption finds it.
  public void adopt(long id) {
    try {
      long now = store.nowMillis();
      store.update(id, job -> claimed(job, now)).ifPresent(this::drive);
    } catch (RuntimeException e) {
      LOG.debug("job not adopted: id={}", id, e);
    }
  }

  private Job claimed(Job job, long nowMillis) {
    JobRunner runner = runners.get(job.kind());
    if (!job.isAbandoned(nowMillis)
        || runner == null
        || rounds.isClosed()
        || !runner.mayTakeOver(job)) {
      throw new JobStoppedException(job.id());
    }
    return job.with(claim(job.claim().epoch() + 1, nowMillis));
  }

  private Job.Claim claim(long epoch, long nowMillis) {
    return new Job.Claim(self.value(), epoch, nowMillis + JobDriver.CLAIM.toMillis());
  }

  private void drive(Job job) {
    driver(job, Objects.requireNonNull(runners.get(job.kind())), _ -> {}).start(scheduler);
  }

  private JobDriver driver(Job job, JobRunner runner, Consumer<Job> finished) {
    JobDriver driver = new JobDriver(job, store, runner, clock, finished.andThen(counts::finished));
    drivers.put(job.id(), driver);
    var _ = driver.ended().whenComplete((_, _) -> drivers.remove(job.id(), driver));
    if (rounds.isClosed()) {
      driver.abandon();
    }
    return driver;
  }

  private void adoptAbandoned() {
    List<Job> unfinished = store.unfinished();
    for (Job job : unfinished) {
      if (job.isAbandoned(store.nowMillis())) {
        LOG.info("taking a job over: id={}, node={}", job.id(), job.node());
        adopt(job.id());
      }
    }
    for (Job job : unfinished) {
      JobRunner runner = runners.get(job.kind());
      if (job.status() == JobStatus.PAUSED && runner != null && runner.isObsolete(job)) {
        cancel(job.id());
      }
    }
  }

  /// Returns the time from when the job's work was due until its end, or until now.
  public long lagMillis(Job job) {
    return (job.status().isFinished() ? job.finishedMillis() : store.nowMillis()) - job.dueMillis();
  }

  public Optional<Job> find(long id) {
    return store.find(id);
  }

  public List<Job> unfinished() {
    return store.unfinished();
  }

  /// Returns the details of the jobs of this kind that have not ended.
  public List<byte[]> unfinishedDetails(JobKind kind) {
    return store.unfinishedDetails(kind);
  }

  /// Reads when a job of this kind last succeeded on any node, and notes that in [#counts]. The
  /// time outlives the job's record.
  public void readLastSuccess(JobKind kind) {
    store.lastSuccessMillis(kind).ifPresent(millis -> counts.succeededAt(kind, millis));
  }

  /// Returns all jobs in order of id, including finished ones.
  public List<Job> all() {
    return store.all();
  }

  /// Waits until the job has ended or is paused.
  ///
  /// @param cancelled is polled, and throws to stop waiting; the job keeps running
  public Job await(long id, Runnable cancelled) {
    while (true) {
      JobDriver driver = drivers.get(id);
      try {
        Job job = require(id);
        if (job.status().isFinished() || job.status() == JobStatus.PAUSED) {
          return job;
        }
      } catch (RuntimeException e) {
        if (!JobErrors.isTransient(e) || rounds.isClosed()) {
          throw e;
        }
      }
      cancelled.run();
      var _ =
          Pauses.await(clock, driver == null ? new CompletableFuture<>() : driver.ended(), LOOK);
    }
  }

  /// The job stops within a few seconds, and keeps its checkpoints.
  public void pause(long id) {
    move(id, "pause", JobStatus.PAUSED, Set.of(JobStatus.RUNNING));
  }

  public void resume(long id) {
    move(id, "resume", JobStatus.RUNNING, Set.of(JobStatus.PAUSED));
  }

  /// The job stops within a few seconds, and then removes what it has created.
  public void cancel(long id) {
    move(id, "cancel", JobStatus.REVERTING, Set.of(JobStatus.RUNNING, JobStatus.PAUSED));
  }

  private void move(long id, String verb, JobStatus to, Set<JobStatus> from) {
    Job moved =
        store
            .update(
                id,
                job -> {
                  if (job.status() != to && (!from.contains(job.status()) || job.committed())) {
                    throw refusal(job, verb);
                  }
                  return job.with(to, job.outcome());
                })
            .orElseThrow(() -> refusal(require(id), verb));
    JobDriver driver = drivers.get(id);
    if (driver != null) {
      driver.notice(moved);
    }
    adopt(id);
  }

  private static SqlException refusal(Job job, String verb) {
    String reason = "its status is " + job.status().text();
    if (job.committed() && job.status() == JobStatus.RUNNING) {
      reason =
          job.kind().isIrreversible()
              ? job.kind().text() + " has taken effect and cannot be undone"
              : "it is about to finish";
    }
    return new SqlException(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        "cannot %s job %d: %s".formatted(verb, job.id(), reason));
  }

  private Job require(long id) {
    return find(id)
        .orElseThrow(
            () -> new SqlException(SqlState.UNDEFINED_OBJECT, "job " + id + " does not exist"));
  }
}
