package io.massifdb.jdbc;

import io.massifdb.jdbc.internal.session.StatementTraits;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// One execution of a statement in a transaction, and what the application has seen of it.
final class Execution<T> {
  /// Something that the application has seen of the results.
  interface Observation {
    /// Whether a re-executed statement gives the same observation.
    boolean holdsFor(Statement statement) throws SQLException;
  }

  final StatementTraits traits;
  final Recipe recipe;
  private final Replay replay;
  private final @Nullable MassifStatement owner;
  private final Opener<? extends Statement> opener;
  private final MassifStatement.SqlCall<T> call;
  private final List<Observation> seen = new ArrayList<>();
  private @Nullable T answer;
  private boolean recording;

  /// @param owner gets the results of a replay if it still shows those of this execution
  Execution(
      Replay replay,
      @Nullable MassifStatement owner,
      StatementTraits traits,
      Opener<? extends Statement> opener,
      Recipe recipe,
      MassifStatement.SqlCall<T> call) {
    this.replay = replay;
    this.owner = owner;
    this.traits = traits;
    this.opener = opener;
    this.recipe = recipe;
    this.call = call;
  }

  /// Records a successful execution, which is in the log from now on.
  void answered(T given) {
    // Rows are compared as far as they are read.
    answer = given instanceof ResultSet ? null : given;
    recording = true;
  }

  /// Stops recording, because the transaction has ended or will not be replayed.
  void forget() {
    recording = false;
    seen.clear();
  }

  boolean isRecording() {
    return recording;
  }

  void saw(Observation observation, int bytes) {
    if (recording) {
      seen.add(observation);
      replay.charge(bytes);
    }
  }

  /// The result set that was handed out for these rows before.
  @Nullable RecordedResultSet wrapperOf(ResultSet rows) {
    for (Observation observation : seen) {
      if (observation instanceof RecordedResultSet wrapper && wrapper.shows(rows)) {
        return wrapper;
      }
    }
    return null;
  }

  /// Executes it on a new statement; null when an answer differs from the first time.
  @Nullable T repeat(Connection physical) throws SQLException {
    Statement fresh = opener.open(physical);
    boolean adopted = false;
    try {
      recipe.apply(fresh);
      T now = call.on(fresh);
      if (answer != null && !Objects.deepEquals(answer, now)) {
        return null;
      }
      for (Observation observation : seen) {
        if (!observation.holdsFor(fresh)) {
          return null;
        }
      }
      adopted = owner != null && owner.adopt(this, fresh);
      return now;
    } finally {
      if (!adopted) {
        fresh.close();
      }
    }
  }
}
