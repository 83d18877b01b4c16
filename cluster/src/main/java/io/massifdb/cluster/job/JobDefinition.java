package io.massifdb.cluster.job;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;

/// Describes a new job.
///
/// @param id an id from the catalog's counter
/// @param description is shown to users, so it must hold no secret
/// @param owner the role that started the job
/// @param dueMillis since when its work has been due, from which its lag counts; 0 if it has none
/// @param details the input of its [JobRunner]. They may hold secrets: they are never shown, and
///   are deleted when the job ends.
@SuppressWarnings("ArrayRecordComponent") // never compared
public record JobDefinition(
    long id,
    JobKind kind,
    String description,
    String owner,
    Job.Target target,
    long dueMillis,
    byte[] details) {
  private static final int DETAILS_BYTES_MAX = 4 << 20;

  public JobDefinition {
    if (details.length > DETAILS_BYTES_MAX) {
      throw new SqlException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "the job is too large: size %d, maximum size %d"
              .formatted(details.length, DETAILS_BYTES_MAX));
    }
  }

  public JobDefinition(
      long id, JobKind kind, String description, String owner, Job.Target target, byte[] details) {
    this(id, kind, description, owner, target, 0, details);
  }

  public JobDefinition(long id, JobKind kind, String description, String owner, byte[] details) {
    this(id, kind, description, owner, Job.Target.NONE, details);
  }
}
