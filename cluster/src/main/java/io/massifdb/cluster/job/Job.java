package io.massifdb.cluster.job;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.Objects;

/// The record of a resumable job. Times come from the oracle.
///
/// @param dueMillis see [JobDefinition]
/// @param committed whether it has passed its point of no return; see [JobRun#markCommitted()]
public record Job(
    long id,
    JobKind kind,
    String description,
    String owner,
    Target target,
    long dueMillis,
    long startedMillis,
    JobStatus status,
    Claim claim,
    JobProgress progress,
    boolean committed,
    Outcome outcome) {
  private static final int TEXT_MAX = 4096;

  /// The table or index on which a job works. The owner of its table may see the job.
  public record Target(long tableId, int indexId) {
    public static final Target NONE = new Target(0, 0);
  }

  /// A node's right to run the job.
  ///
  /// @param node 0 before any node has claimed the job
  /// @param epoch increases with every new claim, which fences off the previous node
  /// @param untilMillis when the claim expires, so that another node may take over
  public record Claim(int node, long epoch, long untilMillis) {
    static final Claim NONE = new Claim(0, 0, 0);

    Claim until(long millis) {
      return new Claim(node, epoch, millis);
    }
  }

  /// The job's result or error. The error is set as soon as the job starts to revert.
  ///
  /// @param finishedMillis 0 until the job has ended
  /// @param errorState empty unless the job failed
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
        definition.dueMillis(),
        nowMillis,
        JobStatus.RUNNING,
        Claim.NONE,
        JobProgress.NONE,
        definition.kind().isIrreversible(),
        Outcome.NONE);
  }

  /// Shortens a text to what a record holds.
  public static String cut(String text) {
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

  /// Returns the result of the job's runner.
  public byte[] result() {
    return outcome.result();
  }

  /// Throws the job's error, or 57014 if it was paused or cancelled.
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

  /// Whether the job has work left and its claim has expired.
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
        id,
        kind,
        description,
        owner,
        target,
        dueMillis,
        startedMillis,
        state,
        by,
        done,
        commits,
        end);
  }
}
