package io.massifdb.systemcatalog.state;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The total cost of the statements with one normalized text, for one role in one database.
///
/// @param user the role's name when it first ran the statement
/// @param execution of the runs that succeeded, without their planning
/// @param whole of all runs, from beginning to end; the waits are parts of it
/// @param lastRunMicros since 1970; 0 if it was only planned
/// @param lastError an SQLSTATE
/// @param plan as EXPLAIN prints it in JSON; null if there is none, or nobody asked for it
public record StatementCost(
    Key key,
    String user,
    String query,
    Timing planning,
    Timing execution,
    Timing whole,
    Totals totals,
    long lastRunMicros,
    @Nullable String lastError,
    List<Long> nodes,
    @Nullable String plan) {

  /// When used to reset statistics, a component of 0 matches any value.
  public record Key(long userId, long databaseId, long queryId) {
    public boolean isAll() {
      return userId == 0 && databaseId == 0 && queryId == 0;
    }

    public boolean covers(Key other) {
      return (userId == 0 || userId == other.userId)
          && (databaseId == 0 || databaseId == other.databaseId)
          && (queryId == 0 || queryId == other.queryId);
    }
  }

  /// Sums over all runs.
  public record Totals(
      long rows,
      long errors,
      long retries,
      long temporaryBytes,
      long lockNanos,
      long consensusNanos,
      long oracleNanos) {

    Totals plus(Totals other) {
      return new Totals(
          rows + other.rows,
          errors + other.errors,
          retries + other.retries,
          temporaryBytes + other.temporaryBytes,
          lockNanos + other.lockNanos,
          consensusNanos + other.consensusNanos,
          oracleNanos + other.oracleNanos);
    }

    /// Errors can decrease, since one may turn into a retry after it was counted.
    public Totals minus(Totals earlier) {
      return new Totals(
          rows - earlier.rows,
          Math.max(0, errors - earlier.errors),
          retries - earlier.retries,
          temporaryBytes - earlier.temporaryBytes,
          lockNanos - earlier.lockNanos,
          consensusNanos - earlier.consensusNanos,
          oracleNanos - earlier.oracleNanos);
    }
  }

  public StatementCost withPlan(String json) {
    return new StatementCost(
        key,
        user,
        query,
        planning,
        execution,
        whole,
        totals,
        lastRunMicros,
        lastError,
        nodes,
        json);
  }

  /// Merges the same statement's cost from another node. The later run supplies the plan and the
  /// error.
  public StatementCost plus(StatementCost other) {
    StatementCost later = other.lastRunMicros > lastRunMicros ? other : this;
    StatementCost earlier = other.lastRunMicros > lastRunMicros ? this : other;
    return new StatementCost(
        key,
        user,
        query,
        planning.plus(other.planning),
        execution.plus(other.execution),
        whole.plus(other.whole),
        totals.plus(other.totals),
        later.lastRunMicros,
        later.lastError == null ? earlier.lastError : later.lastError,
        Stream.concat(nodes.stream(), other.nodes.stream()).toList(),
        later.plan == null ? earlier.plan : later.plan);
  }
}
