package io.massifdb.jdbc;

import io.massifdb.jdbc.internal.SqlStates;
import io.massifdb.jdbc.internal.session.StatementTraits;
import io.massifdb.jdbc.internal.url.DriverOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/// The log of the open transaction, and its replay after a conflict.
///
/// The application's decisions depend only on what it has seen. If the same statements show it the
/// same again, it would have sent the same, and need not know of the conflict. Otherwise, and
/// whenever something has happened that the log cannot repeat or compare, it gets the conflict and
/// an aborted transaction, as without replay. Confined to the thread that uses the connection.
final class Replay {
  static final String TOO_LARGE = "it exceeds " + DriverOption.REPLAY_BYTES.key;
  static final String LARGE_OBJECT = "it used a large object";
  private static final long PAUSE_MAX_MILLIS = 500;

  private final PhysicalLink link;
  private final SessionState state;
  private final boolean enabled;
  private final int attemptsMax;
  private final int bytesMax;
  private final List<Execution<?>> log = new ArrayList<>();
  private long bytes;
  private int attempts;
  private @Nullable String refusal;

  /// The properties of a URL that concern replay.
  record Settings(boolean enabled, int attemptsMax, int bytesMax) {
    static Settings of(Properties properties) throws SQLException {
      boolean enabled = DriverOption.REPLAY.isTrue(properties);
      // With autosave PgJDBC revives a failed transaction, of which a replay may have undone half.
      if (enabled && !properties.getProperty("autosave", "never").equalsIgnoreCase("never")) {
        throw new SQLException(
            "property massif.replay cannot be combined with autosave", SqlStates.INVALID_URL);
      }
      return new Settings(
          enabled,
          DriverOption.REPLAY_ATTEMPTS.number(properties),
          DriverOption.REPLAY_BYTES.number(properties));
    }
  }

  Replay(PhysicalLink link, SessionState state, Settings settings) {
    this.link = link;
    this.state = state;
    this.enabled = settings.enabled();
    this.attemptsMax = settings.attemptsMax();
    this.bytesMax = settings.bytesMax();
  }

  boolean isEnabled() {
    return enabled;
  }

  Recipe newRecipe() {
    return new Recipe(bytesMax);
  }

  /// Runs a statement for the first time, and logs it.
  <T> T execute(Execution<T> execution, Call<T> first) throws SQLException {
    StatementTraits traits = execution.traits;
    if (!link.inTransaction()) {
      endTransaction();
    }
    if (state.autoCommit) {
      // The server repeats a single statement by itself.
      setRefusal("it was begun in autocommit mode");
    } else if (traits.mayCommit()) {
      setRefusal("one of its statements may commit");
    } else if (execution.recipe.refusal() != null) {
      setRefusal(execution.recipe.refusal());
    }
    charge(execution.recipe.bytes() + 4L * Recipe.OVERHEAD_BYTES);
    try {
      T answer =
          guard(
              () -> link.run(traits, first),
              () -> Objects.requireNonNull(repeat(execution)),
              false);
      if (refusal == null) {
        execution.answered(answer);
        log.add(execution);
      }
      return answer;
    } finally {
      if (!link.inTransaction()) {
        endTransaction();
      }
    }
  }

  /// Logs a statement that PgJDBC has sent by itself.
  void sent(String sql) {
    if (enabled && refusal == null) {
      log.add(
          new Execution<>(
              this,
              null,
              StatementTraits.of(sql),
              Connection::createStatement,
              newRecipe(),
              statement -> statement.execute(sql)));
      charge(2L * sql.length() + 4L * Recipe.OVERHEAD_BYTES);
    }
  }

  boolean fetch(Call<Boolean> next) throws SQLException {
    return guard(next, next, false);
  }

  void commit() throws SQLException {
    Call<Boolean> commit =
        () -> {
          link.commit();
          return true;
        };
    try {
      if (enabled) {
        guard(commit, commit, true);
      } else {
        link.commit();
      }
    } finally {
      // Also when the session died and still looks open: what may have committed is never repeated.
      endTransaction();
    }
  }

  void endTransaction() {
    dropLog();
    bytes = 0;
    attempts = 0;
    refusal = null;
  }

  /// The open transaction, if there is one, will not be replayed.
  void refuse(String reason) {
    if (enabled && link.inTransaction()) {
      setRefusal(reason);
    }
  }

  void charge(long more) {
    bytes += more;
    if (bytes > bytesMax) {
      setRefusal(TOO_LARGE);
    }
  }

  private void setRefusal(String reason) {
    if (refusal == null) {
      refusal = reason;
      dropLog();
    }
  }

  private void dropLog() {
    log.forEach(Execution::forget);
    log.clear();
  }

  private <T> T guard(Call<T> first, Call<T> again, boolean commits) throws SQLException {
    Call<T> call = first;
    while (true) {
      try {
        return call.call();
      } catch (SQLException e) {
        if (!SqlStates.meansConflict(e)) {
          setRefusal("one of its statements failed");
          throw e;
        }
        recover(e, commits);
        call = again;
      }
    }
  }

  /// Replays the log, and returns once a new transaction has reached the point of the conflict.
  private void recover(SQLException conflict, boolean commits) throws SQLException {
    if (state.unwrapped) {
      setRefusal("the application has unwrapped PgJDBC's connection or one of its statements");
    }
    boolean begun = false;
    if (link.hasLastingEffect()) {
      setRefusal("it may have had an effect that a rollback does not undo");
    }
    while (refusal == null) {
      if (attempts == attemptsMax) {
        setRefusal("it was replayed " + attempts + " times already");
        break;
      }
      begun = true;
      try {
        link.rollback();
        pause(attempts++);
        if (repeatAll()) {
          return;
        }
        setRefusal("what it had read has changed");
      } catch (SQLException e) {
        if (SqlStates.meansConnectionLost(e)) {
          setRefusal("its connection was lost");
          e.addSuppressed(conflict);
          throw e;
        }
        if (!SqlStates.meansConflict(e)) {
          setRefusal("a statement failed the second time: " + e.getMessage());
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        setRefusal("the thread was interrupted");
      } catch (RuntimeException e) {
        setRefusal("the replay failed: " + e);
      }
    }
    conflict.addSuppressed(
        new SQLException("the transaction was not replayed: " + refusal, conflict.getSQLState()));
    if (begun) {
      abandon(commits);
    }
    throw conflict;
  }

  private boolean repeatAll() throws SQLException {
    for (Execution<?> execution : log) {
      if (repeat(execution) == null) {
        return false;
      }
    }
    return true;
  }

  private <T> @Nullable T repeat(Execution<T> execution) throws SQLException {
    return link.run(
            execution.traits, () -> Optional.<T>ofNullable(execution.repeat(link.physical())))
        .orElse(null);
  }

  /// Leaves the session as the conflict did, so that half a replay can never be committed.
  private void abandon(boolean commits) throws SQLException {
    link.rollback();
    if (commits) {
      return;
    }
    try {
      link.run(
          StatementTraits.OWN_READ,
          () -> {
            try (Statement failing = link.physical().createStatement()) {
              return failing.execute("SELECT 1/0");
            }
          });
    } catch (SQLException e) {
      if (SqlStates.meansConnectionLost(e)) {
        throw e;
      }
    }
  }

  /// Pauses for a random time, so that two conflicting transactions do not collide again.
  private static void pause(int attempt) throws InterruptedException {
    long longest = Math.min(PAUSE_MAX_MILLIS, 2L << Math.min(attempt, 16));
    Thread.sleep(ThreadLocalRandom.current().nextLong(longest));
  }
}
