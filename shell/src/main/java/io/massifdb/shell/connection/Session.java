package io.massifdb.shell.connection;

import io.massifdb.jdbc.internal.session.GuardedRepeat;
import io.massifdb.jdbc.internal.session.ReportedSession;
import io.massifdb.shell.input.SqlToken;
import io.massifdb.shell.output.ErrorText;
import io.massifdb.shell.output.ResultTable;
import io.massifdb.shell.system.Host;
import io.massifdb.shell.system.Prompter;
import io.massifdb.shell.system.ShellException;
import java.io.EOFException;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGNotification;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;
import org.postgresql.util.ServerErrorMessage;

/// The shell's session with the cluster, which outlives a node.
///
/// When the connection is lost, a new one is made and given the old one's settings. A transaction
/// that was open goes on as a failed one, so that what follows is refused up to its ROLLBACK or
/// COMMIT and never runs outside of it. A statement is sent again only where that is harmless. Used
/// by the shell's thread; only [#cancel] may come from another.
public final class Session implements AutoCloseable {
  /// After such a pause the connection is tried first, so that no statement is sent into a dead
  /// one.
  private static final Duration IDLE = Duration.ofMillis(200);

  private static final Duration CANCEL_PATIENCE = Duration.ofSeconds(3);

  private final Host host;
  private final Consumer<String> warnings;
  private final Prompter passwords;
  private ConnectionTarget target;
  private volatile Link link;
  private @Nullable Loss loss;
  private boolean scriptMustStop;
  private long lastUsedNanos = System.nanoTime();
  private volatile boolean busy;
  private volatile boolean cancelled;
  private volatile long cancelledNanos;

  /// Something that is done with the connection.
  public interface Work<T> {
    T on(Link link) throws SQLException;
  }

  /// `token` lets another node tell what became of the transaction. `session` still has what its
  /// server reported last.
  private record Loss(
      String reason,
      TransactionState transaction,
      @Nullable String token,
      BaseConnection session) {}

  /// Connects; `askFirst` asks for the password before the server does.
  public Session(
      ConnectionTarget target,
      Host host,
      Prompter passwords,
      boolean askFirst,
      Consumer<String> warnings)
      throws ShellException {
    this.host = host;
    this.warnings = warnings;
    this.passwords = passwords;
    Login login =
        Login.to(
            askFirst ? target.withPassword(Login.askPassword(passwords, target)) : target,
            host,
            passwords,
            warnings);
    this.target = login.target();
    this.link = login.link();
  }

  /// Begins a new session elsewhere; stays where it is when that is refused.
  public void moveTo(Map<String, String> changes) throws ShellException {
    Login login = Login.to(target.changed(changes, host), host, passwords, warnings);
    link.close();
    target = login.target();
    link = login.link();
    loss = null;
  }

  /// Lets a reconnection succeed after the user has changed their own password.
  public void passwordChanged(String password) throws ShellException {
    target = target.withPassword(password);
  }

  /// Opens a second connection with the same settings, from any thread.
  public Callable<Link> sideConnections() {
    ConnectionTarget to = target;
    String settings = ReportedSession.settings(link.physical());
    return () -> {
      Link side = Link.open(to);
      try {
        if (settings != null && ReportedSession.isReported(side.physical())) {
          ReportedSession.giveSettings(settings, side.physical());
        }
        return side;
      } catch (SQLException e) {
        side.close();
        throw e;
      }
    };
  }

  /// Sends a text of the user's, and adds the answers that come before an error.
  public void execute(String sql, List<Answer> answers, Consumer<SQLWarning> notices)
      throws SQLException {
    call(
        sql,
        to -> {
          answers.clear();
          to.execute(sql, answers, notices);
          return answers;
        });
  }

  /// Runs a query of the shell's own, which only reads.
  public ResultTable query(String sql) throws SQLException {
    return call("SELECT", to -> to.run(sql));
  }

  /// Does work that sends `sql`, by the rules of this class.
  public <T> T call(String sql, Work<T> work) throws SQLException {
    cancelled = false;
    busy = true;
    try {
      if (loss == null && System.nanoTime() - lastUsedNanos > IDLE.toNanos()) {
        try {
          attempt(to -> to.run(""));
        } catch (SQLException e) {
          // A loss has been noted; anything else the statement will meet itself.
        }
      }
      if (loss != null) {
        recover(loss, StatementEffect.of(sql), false);
      }
      boolean mayHaveRun = false;
      for (boolean first = true; ; first = false) {
        try {
          return mayHaveRun ? repeat(work) : attempt(work);
        } catch (SQLException e) {
          if (loss == null) {
            throw e;
          }
          mayHaveRun =
              loss.transaction() == TransactionState.IDLE
                  && StatementEffect.of(sql) == StatementEffect.REPEATABLE;
          recover(
              loss, first && !cancelled ? StatementEffect.of(sql) : StatementEffect.MIXED, true);
        }
      }
    } finally {
      busy = false;
      lastUsedNanos = System.nanoTime();
    }
  }

  /// A view may hide an effect of what looks like a read, and only the server can tell.
  private <T> T repeat(Work<T> work) throws SQLException {
    try {
      return attempt(to -> GuardedRepeat.run(to.physical(), () -> work.on(to)));
    } catch (SQLException e) {
      if (loss != null) {
        throw e;
      }
      scriptMustStop = true;
      throw report(reason(e), true, outcome(true, false), "");
    }
  }

  private <T> T attempt(Work<T> work) throws SQLException {
    TransactionState before = link.executor().getTransactionState();
    try {
      return work.on(link);
    } catch (SQLException e) {
      if (link.isLostBy(e)) {
        lose(reason(e), before);
      }
      throw e;
    } catch (OutOfMemoryError e) {
      lose("the result does not fit into the shell's memory; write it out with \\copy", before);
      cancelled = true;
      throw new SQLException(e);
    }
  }

  private void lose(String reason, TransactionState transaction) {
    String token = link.executor().getParameterStatus("massif.transaction_token");
    loss =
        new Loss(
            reason, transaction, token == null || token.isEmpty() ? null : token, link.physical());
    link.executor().abort();
  }

  private static String reason(SQLException e) {
    ServerErrorMessage server = ErrorText.serverMessage(e);
    if (server != null) {
      return String.valueOf(server.getMessage());
    }
    Throwable cause = e.getCause();
    return cause instanceof EOFException
        ? "the node closed it"
        : String.valueOf((cause == null ? e : cause).getMessage());
  }

  /// Returns when the statement is to be sent on the new connection, else tells why it is not.
  private void recover(Loss lost, StatementEffect effect, boolean sent) throws SQLException {
    boolean inTransaction = lost.transaction() != TransactionState.IDLE;
    boolean ends = effect == StatementEffect.COMMIT || effect == StatementEffect.ROLLBACK;
    boolean commits =
        effect == StatementEffect.COMMIT && lost.transaction() == TransactionState.OPEN;
    boolean unknown =
        sent
            && (commits
                || effect == StatementEffect.MIXED
                || (!inTransaction && effect == StatementEffect.OTHER));
    String headline = "the connection to " + address() + " was lost: " + lost.reason();
    List<String> gone;
    boolean committed = false;
    try {
      Link fresh = Link.open(target);
      link.close();
      link = fresh;
      if (unknown && commits && lost.token() != null) {
        String outcome = outcome(lost.token());
        committed = outcome.equals("committed");
        unknown = !committed && !outcome.equals("aborted");
      }
      gone = restore(lost.session(), committed || unknown);
      if (committed) {
        link.run("BEGIN"); // For the COMMIT that is sent again.
      } else if (inTransaction && !commits) {
        holdFailedTransaction();
      }
    } catch (SQLException e) {
      scriptMustStop = true;
      loss = ends ? new Loss(lost.reason(), TransactionState.IDLE, null, lost.session()) : lost;
      throw report(
          headline,
          unknown,
          outcome(unknown, inTransaction)
              + "\nNot reconnected: "
              + ConnectFailure.describe(e, target),
          "The next statement tries again.");
    }
    loss = null;
    scriptMustStop |= unknown || !gone.isEmpty();
    String reconnected =
        "Reconnected to "
            + address()
            + "."
            + (gone.isEmpty() ? "" : " Lost with the session: " + String.join(", ", gone) + ".");
    boolean repeats = inTransaction ? committed || (ends && !commits) : !unknown && gone.isEmpty();
    if (!repeats) {
      throw report(
          headline,
          unknown,
          outcome(unknown, inTransaction) + " " + reconnected,
          inTransaction && !ends
              ? "Statements are refused until ROLLBACK. Then run the transaction again."
              : "");
    }
    String outcome =
        committed
            ? "The transaction was committed. "
            : inTransaction ? "The transaction was rolled back. " : "";
    warnings.accept("WARNING:  " + headline + "\nDETAIL:  " + outcome + reconnected);
  }

  /// Gives the new session the settings and the role of the lost one, and names what it lacks.
  private List<String> restore(BaseConnection lost, boolean mayHaveCommitted) throws SQLException {
    List<String> gone = new ArrayList<>();
    String held = ReportedSession.held(lost);
    if (held != null) {
      gone.add(held);
    }
    if (!ReportedSession.isReported(lost)) {
      return gone;
    }
    if (mayHaveCommitted && ReportedSession.changesAtCommit(lost)) {
      gone.add("what its last transaction has set");
    }
    try {
      ReportedSession.copySettings(lost, link.physical());
    } catch (SQLException e) {
      if (link.isLostBy(e)) {
        throw e;
      }
      gone.add("its role and settings");
    }
    return gone;
  }

  private static String outcome(boolean unknown, boolean inTransaction) {
    if (unknown) {
      return "It is not known whether the "
          + (inTransaction ? "transaction was committed." : "statement took effect.");
    }
    return inTransaction ? "The transaction was rolled back." : "The statement was not run.";
  }

  private static SQLException report(String headline, boolean unknown, String detail, String hint) {
    return new SQLException(
        headline + "\nDETAIL:  " + detail + (hint.isEmpty() ? "" : "\nHINT:  " + hint),
        unknown ? "08007" : "08006");
  }

  private String outcome(String token) throws SQLException {
    try {
      return link.run("SELECT massif_transaction_status(" + SqlToken.literal(token) + ")")
          .value(0, 0, "");
    } catch (SQLException e) {
      if (link.isLostBy(e)) {
        throw e;
      }
      return "";
    }
  }

  /// The server then refuses and ends it as it does any failed transaction.
  private void holdFailedTransaction() throws SQLException {
    link.run("BEGIN");
    try {
      link.run("ROLLBACK TO SAVEPOINT transaction_lost_with_its_node");
    } catch (SQLException e) {
      if (link.isLostBy(e)) {
        throw e;
      }
    }
  }

  /// Whether a loss has left the session unlike what a script relies on.
  public boolean scriptMustStop() {
    return scriptMustStop;
  }

  /// The user has read of the loss.
  public void scriptGoesOn() {
    scriptMustStop = false;
  }

  private TransactionState transaction() {
    if (loss != null) {
      return loss.transaction() == TransactionState.IDLE
          ? TransactionState.IDLE
          : TransactionState.FAILED;
    }
    return link.executor().getTransactionState();
  }

  public boolean inTransaction() {
    return transaction() != TransactionState.IDLE;
  }

  public boolean transactionFailed() {
    return transaction() == TransactionState.FAILED;
  }

  public boolean isConnected() {
    return loss == null;
  }

  /// Empty, `*` in a transaction, `!` in a failed one, `?` without connection.
  public String transactionMark() {
    return !isConnected() ? "?" : transactionFailed() ? "!" : inTransaction() ? "*" : "";
  }

  public String user() {
    return link.executor().getUser();
  }

  public String database() {
    return link.executor().getDatabase();
  }

  /// The node of the moment.
  public String address() {
    return target.isEmbedded() ? target.toString() : link.address();
  }

  public boolean hasConformingStrings() {
    return link.executor().getStandardConformingStrings();
  }

  public String serverVersion() {
    return link.executor().getServerVersion();
  }

  public int processId() {
    return link.executor().getBackendPID();
  }

  /// Notices that came outside of [#execute], as in COPY.
  public @Nullable SQLWarning takeNotices() {
    return link.executor().getWarnings();
  }

  public List<PGNotification> takeNotifications() throws SQLException {
    return List.of(link.executor().getNotifications());
  }

  public boolean isCancelled() {
    return cancelled;
  }

  /// Asks the server to cancel what runs. Asked again after a while, gives the connection up.
  public void cancel() {
    if (!busy) {
      return;
    }
    if (!cancelled) {
      cancelledNanos = System.nanoTime();
      cancelled = true;
    } else if (System.nanoTime() - cancelledNanos > CANCEL_PATIENCE.toNanos()) {
      link.executor().abort();
      return;
    }
    try {
      link.executor().sendQueryCancel();
    } catch (SQLException e) {
      // It has just finished, or the server is gone; the statement says so itself.
    }
  }

  @Override
  public void close() {
    link.close();
  }
}
