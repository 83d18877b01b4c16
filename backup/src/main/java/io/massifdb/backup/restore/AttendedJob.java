package io.massifdb.backup.restore;

import io.massifdb.backup.export.BackupServices;
import io.massifdb.backup.restore.catalog.IdMap;
import io.massifdb.backup.restore.catalog.Leftovers;
import io.massifdb.backup.restore.catalog.RestoreCodec;
import io.massifdb.backup.restore.catalog.Selection;
import io.massifdb.cluster.job.JobDefinition;
import io.massifdb.cluster.job.JobKind;
import io.massifdb.cluster.job.JobRun;
import io.massifdb.cluster.job.JobRunner;
import io.massifdb.kvapi.admission.StopSignal;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlengine.statement.job.JobTransaction;
import io.massifdb.sqlengine.transaction.context.SessionContext;

/// Runs a restore on its statement's thread. The job's record then serves to show, pause and cancel
/// it, and lets another node clean up if this one dies.
public record AttendedJob(
    RestoreRunner runner, SessionContext session, JobTransaction transaction) {
  /// The work of the job. It is run again after a pause.
  interface Steps {
    /// @param cancelled throws when the statement or the job should stop
    void run(JobRun run, Runnable cancelled);
  }

  BackupServices services() {
    return runner.services();
  }

  /// Runs a job that reads the history, and returns its id when it has succeeded.
  long run(JobKind kind, String description, Selection selection, IdMap ids, Steps steps) {
    return run(kind, description, "", selection, ids, steps);
  }

  /// @param chain the chain of backups that the job reads
  long run(
      JobKind kind, String description, String chain, Selection selection, IdMap ids, Steps steps) {
    JobDefinition definition =
        new JobDefinition(
            services().catalog().newId(),
            kind,
            description,
            selection.request().user(),
            RestoreCodec.encode(Leftovers.of(selection, ids, /* attended= */ true), chain));
    transaction.releaseCatalog();
    try {
      services().jobs().run(definition, new StatementRunner(steps), session.interruption()::check);
    } catch (RuntimeException failure) {
      // If this node stood still, another may have cleaned up before this one took its hold.
      try (var _ = Work.stoppedOnlyBy(StopSignal.NEVER)) {
        HistorySource.release(services(), definition.id());
      } catch (RuntimeException e) {
        failure.addSuppressed(e);
      }
      throw failure;
    }
    return definition.id();
  }

  private final class StatementRunner implements JobRunner {
    private final Steps steps;

    StatementRunner(Steps steps) {
      this.steps = steps;
    }

    @Override
    public byte[] run(JobRun run) {
      try (var _ = session.interruption().alsoWhen(run::isStopped)) {
        steps.run(
            run,
            () -> {
              run.check();
              session.interruption().check();
            });
      }
      return new byte[0];
    }

    @Override
    public void cleanUp(JobRun run) {
      try (var _ = Work.stoppedOnlyBy(StopSignal.NEVER)) {
        runner.cleanUp(run);
      }
    }
  }
}
