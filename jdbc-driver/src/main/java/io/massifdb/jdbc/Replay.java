package io.massifdb.jdbc;

import io.massifdb.jdbc.internal.SqlStates;
import io.massifdb.jdbc.internal.session.StatementTraits;
import io.massifdb.jdbc.internal.url.DriverOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/// The log of the open transaction, and its replay in another session after its own was lost. The
/// server repeats a transaction after a conflict, but cannot outlive its node.
///
/// The application's decisions depend only on what it has seen. If the same statements show it the
/// same again, it would have sent the same, and need not know of the loss. Otherwise, and whenever
/// something has happened that the log cannot repeat or compare, it gets the error and must roll
/// back, as without replay. Confined to the thread that uses the connection.
final class Replay {
  static final String TOO_LARGE = "it exceeds " + DriverOption.REPLAY_BYTES.key;
  static final String LARGE_OBJECT = "it used a large object";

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
      setRefusal("it was begun in autocommit mode");
    } else if (traits.mayCommit() || traits.rollsBack()) {
      setRefusal("one of its statements may commit or roll back");
    } else if (execution.recipe.refusal() != null) {
      setRefusal(execution.recipe.refusal());
    }
    charge(execution.recipe.bytes() + 4L * Recipe.OVERHEAD_BYTES);
    try {
      T answer =
          guard(
              () -> link.run(traits, first),
              // Its first run may have had an effect of which no answer has told.
              () -> link.guarded(() -> Objects.requireNonNull(repeat(execution))),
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
    try {
      return first.call();
    } catch (SQLException e) {
      if (!enabled || !isLoss(e)) {
        setRefusal("one of its statements failed");
        throw e;
      }
      return recover(e, again, commits);
    }
  }

  /// Whether the session has ended, and its transaction is known not to have committed.
  private boolean isLoss(SQLException e) {
    return SqlStates.meansConnectionLost(e) && !link.isAlive() && !link.isClosed();
  }

  /// Replays the log in a new session, and then makes the call that has met the loss.
  private <T> T recover(SQLException loss, Call<T> again, boolean commits) throws SQLException {
    if (state.unwrapped) {
      setRefusal("the application has unwrapped PgJDBC's connection or one of its statements");
    }
    if (link.hasLastingEffect()) {
      setRefusal("it has taken locks, or may have had an effect that a rollback does not undo");
    }
    boolean begun = refusal == null;
    while (refusal == null && reconnects(loss)) {
      boolean isEqual = false;
      try {
        isEqual = repeatAll();
        if (isEqual) {
          return again.call();
        }
        setRefusal("what it had read has changed");
      } catch (SQLException e) {
        if (isEqual && commits && !isLoss(e)) {
          throw e; // The outcome of this commit is the transaction's.
        }
        if (!isLoss(e)) {
          setRefusal("a statement failed the second time: " + e.getMessage());
        }
      } catch (RuntimeException e) {
        setRefusal("the replay failed: " + e);
      }
    }
    loss.addSuppressed(
        new SQLException("the transaction was not replayed: " + refusal, loss.getSQLState()));
    if (begun) {
      link.abandonTransaction(commits);
    }
    throw loss;
  }

  private boolean reconnects(SQLException loss) {
    if (attempts++ == attemptsMax) {
      setRefusal("it was replayed " + attemptsMax + " times already");
      return false;
    }
    try {
      link.rollback();
      link.physical();
      return true;
    } catch (SQLException e) {
      loss.addSuppressed(e);
      setRefusal("no other session can take the place of its own");
      return false;
    }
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
}
