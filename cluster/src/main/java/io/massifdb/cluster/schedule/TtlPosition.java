package io.massifdb.cluster.schedule;

import io.massifdb.cluster.job.Job;
import io.massifdb.expression.SqlException;
import io.massifdb.kvapi.Key;
import org.jspecify.annotations.Nullable;

/// How far a TTL job has come, as its checkpoints store it.
///
/// @param leafId the table or partition that it reads. Those with lower ids are done
/// @param lastKey the last index entry that is done there; null at the beginning
/// @param failed the expired rows whose delete failed or had no effect
/// @param locked the expired rows that other transactions held
/// @param errorState with `error`, why the first failed row is left; empty if none is
public record TtlPosition(
    long leafId, @Nullable Key lastKey, long failed, long locked, String errorState, String error) {
  public static final TtlPosition START = new TtlPosition(0, null, 0, 0, "", "");

  public TtlPosition at(long newLeafId, @Nullable Key key) {
    return new TtlPosition(newLeafId, key, failed, locked, errorState, error);
  }

  public TtlPosition withFailed(SqlException reason) {
    return failed > 0
        ? new TtlPosition(leafId, lastKey, failed + 1, locked, errorState, error)
        : new TtlPosition(
            leafId, lastKey, 1, locked, reason.state().code(), Job.cut(reason.message()));
  }

  public TtlPosition withLocked(long more) {
    return new TtlPosition(leafId, lastKey, failed, locked + more, errorState, error);
  }
}
