package io.massifdb.backup.restore;

import io.massifdb.backup.archive.DataFile;
import io.massifdb.backup.archive.DataFiles;
import io.massifdb.backup.export.BackupServices;
import io.massifdb.backup.restore.catalog.EntryRewriter;
import io.massifdb.backup.restore.catalog.RestoreCodec;
import io.massifdb.backup.restore.catalog.RestoreTask;
import io.massifdb.cluster.job.JobErrors;
import io.massifdb.cluster.job.JobStatus;
import io.massifdb.execution.bulk.BulkServices;
import io.massifdb.execution.memory.MemoryBudget;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.kvapi.SortedEntries;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.Account;
import io.massifdb.kvapi.admission.Priority;
import io.massifdb.kvapi.admission.StopSignal;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.archive.ArchiveException;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.kvapi.archive.Destinations;
import io.massifdb.sqlengine.state.peers.NodeQuestions;
import io.massifdb.txnlayer.TransactionException;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs restore tasks on this node, for a job that runs here or elsewhere.
///
/// A task may outlive its job, whose clean-up schedules the new spans for removal as dropped data.
/// So a load first opens a snapshot and then checks that the job is still running. The removal
/// waits for that snapshot, and once it has cleared a span, the range refuses to ingest under an
/// older snapshot.
final class RestoreWorker {
  /// The question is a task. The answer is its [Loaded] counts, or empty if it failed.
  static final String TASK = "restore task";

  /// The answer is one byte if the node wants tasks, else empty.
  static final String READY = "restore ready";

  private static final Logger LOG = LoggerFactory.getLogger(RestoreWorker.class);
  private static final long SORT_BYTES = 64 << 20;
  private static final Duration LOOK = Duration.ofSeconds(2);

  private final BackupServices services;
  private final RestoreServices restore;
  private final Destinations destinations;

  RestoreWorker(BackupServices services, Destinations destinations, RestoreServices restore) {
    this.services = services;
    this.destinations = destinations;
    this.restore = restore;
  }

  void serve(NodeQuestions questions) {
    questions.answer(READY, _ -> new byte[restore.scatter().takesRanges() ? 1 : 0]);
    questions.answer(TASK, this::answer);
  }

  private byte[] answer(byte[] question) {
    RestoreTask task = RestoreCodec.task(question);
    try (Work _ = restore.admission().begin(new Account(Priority.BACKGROUND), StopSignal.NEVER)) {
      return run(task, new JobWatch(task.jobId())).encode();
    } catch (ArchiveException | SqlException | TransactionException e) {
      // The task is retried elsewhere. Only a failure on the job's own node fails the job.
      LOG.info(
          "task of a restore failed: job={} sqlstate={}",
          task.jobId(),
          JobErrors.toSql(e).state(),
          JobErrors.forLog(e));
      return new byte[0];
    }
  }

  /// @param cancelled called for each entry; throws to abort
  Loaded run(RestoreTask task, Runnable cancelled) {
    Destination destination = destinations.open(task.source().uri());
    RestoreTask.Load load = task.load();
    if (load == null) {
      for (DataFile file : task.files()) {
        cancelled.run();
        DataFiles.verify(destination, file, task.source().seal());
      }
      return Loaded.NOTHING;
    }
    return load(
        task.jobId(),
        EntryRewriter.of(load.owners(), load.ids(), /* shiftsRowIds= */ true),
        cancelled,
        (bulk, visitor) -> {
          Optional.ofNullable(load.splitPoint()).ifPresent(restore.scatter()::pull);
          new RowsAtMoment(task, load.span(), destination, bulk).forEach(visitor);
        });
  }

  /// Ingests the entries that the source passes to its visitor.
  Loaded load(
      long jobId,
      List<EntryRewriter> indexes,
      Runnable cancelled,
      BiConsumer<BulkServices, SortedEntries.Visitor> source) {
    TransactionCoordinator transactions = services.transactions();
    return transactions.read(holder -> {
      Timestamp snapshot = holder.readTimestamp();
      requireRunning(jobId);
      BulkServices bulk =
          new BulkServices(
              transactions,
              new MemoryBudget(SORT_BYTES, MemoryBudget.DEFAULT_BYTES, restore.memory()),
              restore.spill(),
              EvaluationContext.NONE,
              cancelled);
      return new PieceLoad(indexes, bulk, snapshot).run(visitor -> source.accept(bulk, visitor));
    });
  }

  private void requireRunning(long jobId) {
    if (services.jobs().find(jobId).filter(it -> it.status() == JobStatus.RUNNING).isEmpty()) {
      throw new SqlException(SqlState.QUERY_CANCELED, "job " + jobId + " is not running");
    }
  }

  /// Periodically checks that a job on another node is still running.
  private final class JobWatch implements Runnable {
    private final long jobId;
    private long lookedNanos = services.clock().monotonicNanos();

    JobWatch(long jobId) {
      this.jobId = jobId;
    }

    @Override
    public void run() {
      long now = services.clock().monotonicNanos();
      if (now - lookedNanos > LOOK.toNanos()) {
        lookedNanos = now;
        requireRunning(jobId);
      }
    }
  }
}
