package io.massifdb.cluster.job;

import io.massifdb.txnlayer.Transaction;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// One call of a [JobRunner], and its access to the job's state. Every change checks in its
/// transaction that this node still owns the job, and otherwise throws [JobStoppedException].
/// Thread-safe.
public final class JobRun {
  private final JobStore store;
  private final Job job;
  private final AtomicLong numbers;
  private volatile boolean stopped;
  private volatile boolean advanced;
  private volatile @Nullable JobProgress reported;

  /// @param numbers counts the checkpoints of all runs under this claim
  JobRun(JobStore store, Job job, AtomicLong numbers) {
    this.store = store;
    this.job = job;
    this.numbers = numbers;
  }

  public long id() {
    return job.id();
  }

  /// The job's record when this run began.
  public Job job() {
    return job;
  }

  /// Returns the details of the [JobDefinition].
  public byte[] details() {
    return store.details(id());
  }

  /// The checkpoints of all runs so far, in order.
  public List<byte[]> checkpoints() {
    return store.checkpoints(id());
  }

  /// Adds a checkpoint durably. The checkpoint may have been stored even if the call throws.
  ///
  /// @param advance changes the stored progress. It takes effect once and with the entry, so
  ///   concurrent checkpoints may commit in any order.
  public void checkpoint(byte[] entry, UnaryOperator<JobProgress> advance) {
    long number = numbers.incrementAndGet();
    store.change(transaction ->
        update(
            transaction,
            stored -> {
              boolean isNew = store.addCheckpoint(transaction, job, number, entry);
              return isNew ? stored.with(advance.apply(stored.progress())) : stored;
            }));
    advanced = true;
  }

  /// Shows progress without a checkpoint. The next renewal of the claim stores it.
  public void report(JobProgress progress) {
    reported = progress;
  }

  Job withReported(Job stored) {
    JobProgress progress = reported;
    return progress == null ? stored : stored.with(progress);
  }

  /// Whether the run should end. Any thread may ask.
  public boolean isStopped() {
    return stopped;
  }

  /// Throws [JobStoppedException] if the run should end. It reads nothing.
  public void check() {
    if (stopped) {
      throw new JobStoppedException(id());
    }
  }

  /// Lets the transaction commit only while this run owns the job. It locks the job's record.
  public void fence(Transaction transaction) {
    update(transaction, UnaryOperator.identity());
  }

  /// Passes the point of no return. The job can no longer be paused or cancelled, and is not
  /// cleaned up if it fails.
  public void markCommitted() {
    store.change(this::markCommitted);
  }

  /// Passes the point of no return when the transaction commits. It includes [#fence].
  public void markCommitted(Transaction transaction) {
    update(transaction, Job::asCommitted);
  }

  /// Whether an earlier run has passed the point of no return.
  public boolean isCommitted() {
    return job.committed();
  }

  private void update(Transaction transaction, UnaryOperator<Job> change) {
    var _ =
        store
            .update(transaction, id(), stored -> change.apply(owned(stored)))
            .orElseThrow(() -> new JobStoppedException(id()));
  }

  /// Returns the record if its epoch and status are unchanged since this run began, and throws
  /// otherwise.
  Job owned(Job stored) {
    if (stored.claim().epoch() != job.claim().epoch() || stored.status() != job.status()) {
      throw new JobStoppedException(id());
    }
    return stored;
  }

  JobStatus status() {
    return job.status();
  }

  void stop() {
    stopped = true;
  }

  boolean hasAdvanced() {
    return advanced;
  }
}
