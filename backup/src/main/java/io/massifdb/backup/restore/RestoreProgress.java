package io.massifdb.backup.restore;

import io.massifdb.backup.restore.catalog.RestoreTask;
import io.massifdb.backup.restore.catalog.RestoreTasks;
import io.massifdb.cluster.job.JobProgress;
import io.massifdb.cluster.job.JobRun;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// Tracks the finished tasks of a job. Each is a checkpoint: 0 for a check or 1 for a load, the
/// task's number (4 bytes), and its [Loaded] counts.
final class RestoreProgress {
  /// Rough shares of the total time. The rest goes to statistics and the commit.
  private static final double CHECKS_SHARE = 0.1;

  private static final double LOADS_SHARE = 0.85;

  private final JobRun run;
  private final Phase checks;
  private final Phase loads;
  private Loaded total = Loaded.NOTHING;

  final class Phase {
    private final byte tag;
    private final SortedMap<Integer, RestoreTask> open = new TreeMap<>();
    private final long weight;
    private long doneWeight;

    private Phase(int tag, List<RestoreTask> tasks) {
      this.tag = (byte) tag;
      this.weight = tasks.stream().mapToLong(RestoreTask::weight).sum();
      tasks.forEach(task -> open.put(open.size(), task));
    }

    SortedMap<Integer, RestoreTask> open() {
      return new TreeMap<>(open);
    }

    void done(int number, Loaded loaded) {
      note(number, loaded);
      ByteBuffer entry = ByteBuffer.allocate(1 + Integer.BYTES + Loaded.ENCODED_BYTES);
      run.checkpoint(entry.put(tag).putInt(number).put(loaded.encode()).array(), _ -> shown());
    }

    private void note(int number, Loaded loaded) {
      RestoreTask task = open.remove(number);
      if (task != null) {
        doneWeight += task.weight();
        total = total.plus(loaded);
      }
    }

    private double fraction() {
      return weight == 0 ? 1 : (double) doneWeight / weight;
    }
  }

  RestoreProgress(JobRun run, RestoreTasks tasks) {
    this.run = run;
    this.checks = new Phase(0, tasks.checks());
    this.loads = new Phase(1, tasks.loads());
    for (byte[] checkpoint : run.checkpoints()) {
      ByteBuffer entry = ByteBuffer.wrap(checkpoint);
      (entry.get() == checks.tag ? checks : loads).note(entry.getInt(), Loaded.decode(entry));
    }
  }

  Phase checks() {
    return checks;
  }

  Phase loads() {
    return loads;
  }

  private JobProgress shown() {
    double fraction = CHECKS_SHARE * checks.fraction() + LOADS_SHARE * loads.fraction();
    return new JobProgress(fraction, total.rows(), total.bytes());
  }
}
