package io.massifdb.sqlengine.state.settings;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Which of a session's timeouts ends first, and with what error. Confined to its thread.
public final class Timeouts {
  /// The time for a repeat that may wait for a transaction which will not end soon, such as the
  /// other party of a deadlock. PostgreSQL takes as long to notice one.
  private static final Duration CATCHING_UP = Duration.ofSeconds(1);

  private final Derived<Long> statementTimeout;
  private final Derived<Long> transactionTimeout;
  private final Derived<Long> idleTimeout;
  private final Derived<Long> idleInTransactionTimeout;
  private long transactionNanos;
  private boolean inTransaction;

  /// When the client's last statement began, and its `statement_timeout`. A repeat keeps both.
  private long statementNanos;

  private long statementMillis;
  private boolean isRepeating;

  /// The error that ends a repeat after [#CATCHING_UP], and since when that counts.
  private @Nullable SqlException tooLate;

  private long limitedSinceNanos;

  /// A timeout. If `ends` is true it ends the session, and otherwise only the statement.
  public record Limit(Duration after, SqlException error, boolean ends) {}

  public Timeouts(SessionSettings settings) {
    statementTimeout = Derived.number(settings, "statement_timeout");
    transactionTimeout = Derived.number(settings, "transaction_timeout");
    idleTimeout = Derived.number(settings, "idle_session_timeout");
    idleInTransactionTimeout = Derived.number(settings, "idle_in_transaction_session_timeout");
  }

  /// Called when a statement begins outside any transaction.
  public void transactionBegins(long nowNanos) {
    transactionNanos = isRepeating ? transactionNanos : nowNanos;
    inTransaction = true;
  }

  public void transactionEnded() {
    inTransaction = false;
  }

  public void statementBegins(long nowNanos) {
    statementNanos = isRepeating ? statementNanos : nowNanos;
  }

  /// From now on all statements count as part of the last one, which has met a conflict.
  public void repeatBegins() {
    isRepeating = true;
  }

  /// Ends a repeat with the error unless it is [#caughtUp] soon.
  public void limitCatchingUp(SqlException error, long sinceNanos) {
    if (tooLate == null) {
      tooLate = error;
      limitedSinceNanos = sinceNanos;
    }
  }

  public long statementNanos() {
    return statementNanos;
  }

  public void caughtUp() {
    tooLate = null;
  }

  public void repeatEnds() {
    isRepeating = false;
  }

  /// Returns the limit for a statement that starts now, or null.
  public @Nullable Limit statement(long nowNanos) {
    statementMillis = isRepeating ? statementMillis : statementTimeout.get();
    long statement = statementMillis;
    long used = isRepeating ? (nowNanos - statementNanos) / 1_000_000 : 0;
    Limit limit =
        statement == 0
            ? null
            : limit(
                Math.max(0, statement - used),
                SqlState.QUERY_CANCELED,
                "canceling statement due to statement timeout",
                false);
    if (tooLate != null) {
      long left = CATCHING_UP.toNanos() - (nowNanos - limitedSinceNanos);
      limit = earlier(limit, new Limit(Duration.ofNanos(Math.max(0, left)), tooLate, false));
    }
    return earlier(limit, transaction(nowNanos));
  }

  /// Returns the limit on waiting for the client, or null.
  public @Nullable Limit idle(char transactionStatus, long nowNanos) {
    boolean open = transactionStatus != 'I';
    long idle = (open ? idleInTransactionTimeout : idleTimeout).get();
    Limit limit = null;
    if (idle > 0) {
      limit =
          open
              ? limit(
                  idle,
                  new SqlState("25P03"),
                  "terminating connection due to idle-in-transaction timeout",
                  true)
              : limit(
                  idle,
                  new SqlState("57P05"),
                  "terminating connection due to idle-session timeout",
                  true);
    }
    return open ? earlier(limit, transaction(nowNanos)) : limit;
  }

  private @Nullable Limit transaction(long nowNanos) {
    long longest = transactionTimeout.get();
    if (longest == 0 || !inTransaction) {
      return null;
    }
    long left = longest - (nowNanos - transactionNanos) / 1_000_000;
    return limit(
        Math.max(0, left),
        new SqlState("25P04"),
        "terminating connection due to transaction timeout",
        true);
  }

  private static Limit limit(long millis, SqlState state, String message, boolean ends) {
    return new Limit(Duration.ofMillis(millis), new SqlException(state, message), ends);
  }

  private static @Nullable Limit earlier(@Nullable Limit left, @Nullable Limit right) {
    if (left == null || right == null) {
      return left == null ? right : left;
    }
    return right.after().compareTo(left.after()) < 0 ? right : left;
  }
}
