package io.massifdb.cluster.job;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.Objects;

/**
 * The record of a resumable job. Times are the oracle's.
 *
 * @param committed it has passed its point of no return, see {@link JobRun#commitTo()}
 */
public record Job(
    long id,
    JobKind kind,
    String description,
    String owner,
    Target target,
    long startedMillis,
    JobStatus status,
    Claim claim,
    JobProgress progress,
    boolean committed,
    Outcome outcome) {
  private static final int TEXT_MAX = 4096;

  /// The index on which a job works. The owner of its table may see and control the job.
  public record Target(long tableId, int indexId) {
    public static final Target NONE = new Target(0, 0);
  }

  /**
   * Who runs the job.
   *
   * @param node 0 before any node has taken it
   * @param epoch grows whenever a node takes the job, which fences the previous one
   * @param untilMillis from then on another node may take it
   */
  public record Claim(int node, long epoch, long untilMillis) {
    static final Claim NONE = new Claim(0, 0, 0);

    Claim until(long millis) {
      return new Claim(node, epoch, millis);
    }
  }

  /**
   * How the job ends. The error is known from the moment when it begins to revert.
   *
   * @param finishedMillis 0 until it has ended
   * @param errorState empty unless it failed
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Outcome(
      long finishedMillis, String errorState, String error, String hint, byte[] result) {
    static final Outcome NONE = new Outcome(0, "", "", "", new byte[0]);

    static Outcome success(byte[] result) {
      return new Outcome(0, "", "", "", result);
    }

    static Outcome failure(SqlException error) {
      String hint = Objects.requireNonNullElse(error.hint(), "");
      return new Outcome(0, error.state().code(), cut(error.message()), cut(hint), new byte[0]);
    }

    Outcome at(long millis) {
      return new Outcome(millis, errorState, error, hint, result);
    }
  }

  static Job of(JobDefinition definition, long nowMillis) {
    return new Job(
        definition.id(),
        definition.kind(),
        cut(definition.description()),
        definition.owner(),
        definition.target(),
        nowMillis,
        JobStatus.RUNNING,
        Claim.NONE,
        JobProgress.NONE,
        definition.kind().isIrreversible(),
        Outcome.NONE);
  }

  private static String cut(String text) {
    return text.length() <= TEXT_MAX ? text : text.substring(0, TEXT_MAX);
  }

  public int node() {
    return claim.node();
  }

  public long finishedMillis() {
    return outcome.finishedMillis();
  }

  public String errorState() {
    return outcome.errorState();
  }

  public String error() {
    return outcome.error();
  }

  /** What its runner returned. */
  public byte[] result() {
    return outcome.result();
  }

  /** Throws the job's error, or 57014 if somebody has paused or cancelled it. */
  public void requireSuccess() {
    if (status == JobStatus.FAILED) {
      String hint = outcome.hint().isEmpty() ? null : outcome.hint();
      throw new SqlException(new SqlState(errorState()), error(), "Job " + id + " failed.", hint);
    }
    if (status != JobStatus.SUCCEEDED) {
      String hint = status == JobStatus.PAUSED ? "RESUME JOB " + id + " continues it." : null;
      throw new SqlException(
          SqlState.QUERY_CANCELED, "job " + id + " was " + status.text(), null, hint);
    }
  }

  /** Whether a node should take it. */
  boolean isAbandoned(long nowMillis) {
    return (status == JobStatus.RUNNING || status == JobStatus.REVERTING)
        && claim.untilMillis() <= nowMillis;
  }

  Job with(JobStatus newStatus, Outcome newOutcome) {
    return with(newStatus, claim, progress, committed, newOutcome);
  }

  Job with(Claim newClaim) {
    return with(status, newClaim, progress, committed, outcome);
  }

  Job with(JobProgress newProgress) {
    return with(status, claim, newProgress, committed, outcome);
  }

  Job asCommitted() {
    return with(status, claim, progress, true, outcome);
  }

  private Job with(JobStatus state, Claim by, JobProgress done, boolean commits, Outcome end) {
    return new Job(
        id, kind, description, owner, target, startedMillis, state, by, done, commits, end);
  }
}
