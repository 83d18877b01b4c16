package io.massifdb.pgwire;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.ignored.IgnoredNotice;
import io.massifdb.kvapi.admission.Work;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The session that the protocol drives; the server implements it. The session writes results,
/// notices and CommandComplete to the writer that it was opened with. It throws errors as
/// [io.massifdb.expression.SqlException], and the connection writes them.
public interface SessionPort extends AutoCloseable {
  /// Puts the calling thread under admission control until it closes the result.
  ///
  /// @param inRound whether the messages continue a round that began earlier
  Work.Scope serve(boolean inRound);

  int processId();

  int secretKey();

  /// The settings to report to the client at login.
  Map<String, String> reportedSettings();

  /// Notices about start-up parameters that have no effect.
  default List<IgnoredNotice> startupNotices() {
    return List.of();
  }

  /// `I` idle, `T` in a transaction block, `E` in a failed one.
  char transactionStatus();

  /// Runs all statements of the text as one implicit transaction unless it holds transaction
  /// commands.
  void simpleQuery(String sql);

  void parse(FrontendMessage.Parse message);

  void bind(FrontendMessage.Bind message);

  /// Writes ParameterDescription and RowDescription or NoData.
  void describeStatement(String name);

  void describePortal(String name);

  /// Runs a portal, or its next rows.
  ///
  /// @param upcoming if Sync is next, the implicit transaction may be committed, and run again on a
  ///   conflict, as part of this call. If a statement is next, the two may share round trips.
  void execute(FrontendMessage.Execute message, MessageLookahead upcoming);

  void closeStatement(String name);

  void closePortal(String name);

  /// Ends the implicit transaction, if one is open.
  void sync();

  /// Called before the first new message after ReadyForQuery is served. Returns whether a repeat
  /// must start at that message, because it begins a transaction.
  boolean beginRound();

  /// Returns whether the node has room for a transcript of this size, in place of the last one.
  boolean mayKeep(long bytes);

  /// Whether the error just thrown is a conflict that a repeat of the transaction may overcome.
  boolean mayRepeat(SqlException error);

  /// Returns to the state in which the transaction began.
  Repeat beginRepeat();

  /// The terms on which a repeat has caught up with what the client has seen.
  ///
  /// @param noticesMayDiffer the client has had no result of the statements that raised them
  /// @param confirmation asked once all results were equal; false fails the repeat
  record Repeat(boolean noticesMayDiffer, BooleanSupplier confirmation) {}

  /// Undoes a repeat whose results differ. [#failed] follows, as after the conflict itself.
  ///
  /// @param stopped the cancellation or timeout that has ended the repeat, if one has
  /// @return the error for the client
  SqlException abandonRepeat(@Nullable SqlException stopped);

  /// Writes notifications that have come; called while the client waits between statements.
  void deliverNotifications();

  /// The error that ends an idle session whose client has missed notifications, or null.
  @Nullable SqlException notificationLoss();

  /// Whether the error just thrown is fatal, so that the client is told and disconnected.
  default boolean mustEnd() {
    return false;
  }

  /// Called when an error ends the message sequence. Rolls back the implicit transaction, and fails
  /// an open block or copy.
  void failed();

  /// Data of the client during COPY FROM STDIN; see [#isCopying].
  void copyData(byte[] content);

  /// @param lastBeforeSync whether the copy is the last work of the implicit transaction
  void copyDone(boolean lastBeforeSync);

  void copyFail(String message);

  /// Calls a function and answers with its value alone.
  void functionCall(FrontendMessage.FunctionCall call);

  /// True from CopyInResponse to the end of the data.
  boolean isCopying();

  @Override
  void close();
}
