package io.massifdb.sqlengine.state.activity;

import io.massifdb.sqlfrontend.fingerprint.NormalizedText;
import io.massifdb.sqlfrontend.lexer.Redaction;
import io.massifdb.systemcatalog.state.SystemState.SessionActivity;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// A session's row in `pg_stat_activity`. Written by the session's thread, read by any thread.
public final class ShownActivity {
  private static final long UNIX_TO_2000_MICROS = 946_684_800_000_000L;

  private final LongSupplier nowMicros;
  private final long started;
  private final StatementProgress progress = new StatementProgress();
  private final ShortTexts shortTexts = new ShortTexts();
  private volatile String application;
  private volatile Moment moment = new Moment("", "", 0, 0, "idle");
  private volatile @Nullable Identified identified;
  private volatile long changedMicros;
  private volatile long transactions;
  private Runnable atRest = () -> {};

  /// Times are µs since 1970; 0 for none.
  ///
  /// @param executed the untruncated text; for EXECUTE, the text of the prepared statement
  private record Moment(
      String query, String executed, long queryStarted, long transactionStarted, String state) {}

  /// A cached query id. The text may be long, and monitoring tools ask repeatedly.
  private record Identified(String text, long id) {}

  public ShownActivity(LongSupplier nowMicros, String application) {
    this.nowMicros = nowMicros;
    this.started = nowMicros.getAsLong();
    this.application = application;
    this.changedMicros = started;
  }

  public void application(String name) {
    application = name;
  }

  public StatementProgress progress() {
    return progress;
  }

  /// Adds an action that the session's thread runs after each statement.
  public void afterEachStatement(Runnable action) {
    Runnable before = atRest;
    atRest =
        () -> {
          before.run();
          action.run();
        };
  }

  /// Returns the shortened text of the running statement, or else of the last one.
  String query() {
    return moment.query;
  }

  /// Returns when the state last changed, in µs since 1970.
  long changedMicros() {
    return changedMicros;
  }

  long transactionStartedMicros() {
    return moment.transactionStarted;
  }

  /// Returns how many transactions the session has begun.
  long transactions() {
    return transactions;
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // one thread writes
  public void begins(String text) {
    String sql = Redaction.withoutSecrets(text);
    long now = nowMicros.getAsLong();
    Moment before = moment;
    changedMicros = now;
    if (identified != null) {
      identified = null;
    }
    if (before.transactionStarted == 0) {
      transactions++;
    }
    moment =
        new Moment(
            shortTexts.of(sql),
            sql,
            now,
            before.transactionStarted == 0 ? now : before.transactionStarted,
            "active");
  }

  /// Notes that the running statement executes the prepared statement with this text.
  public void executes(String prepared) {
    Moment now = moment;
    if (!prepared.equals(now.executed)) {
      moment = new Moment(now.query, prepared, now.queryStarted, now.transactionStarted, now.state);
    }
  }

  /// Returns the `pg_stat_statements` id of a query text that [#show] returned; 0 for none.
  long queryId(String shown) {
    Moment now = moment;
    String text = now.query.equals(shown) ? now.executed : shown;
    Identified known = identified;
    if (known == null || !known.text.equals(text)) {
      known = new Identified(text, text.isEmpty() ? 0 : NormalizedText.of(text).id());
      identified = known;
    }
    return known.id;
  }

  /// Shows the last statement as active again while its implicit transaction commits.
  public void resumes() {
    Moment before = moment;
    moment =
        new Moment(
            before.query, before.executed, before.queryStarted, before.queryStarted, "active");
  }

  /// @param status the transaction status byte of the wire protocol
  public void becomeIdle(char status) {
    progress.end();
    atRest.run();
    Moment before = moment;
    String state =
        switch (status) {
          case 'T' -> "idle in transaction";
          case 'E' -> "idle in transaction (aborted)";
          default -> "idle";
        };
    if (!state.equals(before.state)) {
      changedMicros = nowMicros.getAsLong();
      long transaction = status == 'I' ? 0 : before.transactionStarted;
      moment = new Moment(before.query, before.executed, before.queryStarted, transaction, state);
    }
  }

  public SessionActivity show(
      int processId, long databaseId, String user, @Nullable String address, int port) {
    Moment now = moment;
    return new SessionActivity(
        processId,
        databaseId,
        user,
        application,
        address,
        port,
        started - UNIX_TO_2000_MICROS,
        since2000(now.transactionStarted),
        since2000(now.queryStarted),
        now.state,
        now.query,
        progress.current());
  }

  private static @Nullable Long since2000(long micros) {
    return micros == 0 ? null : (Long) (micros - UNIX_TO_2000_MICROS);
  }
}
