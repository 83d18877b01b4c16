package io.massifdb.pgwire;

import io.massifdb.expression.ignored.IgnoredNotice;
import io.massifdb.kvapi.admission.Work;
import java.util.List;
import java.util.Map;

/**
 * A session as the protocol drives it. Results, notices and CommandComplete are written by the
 * session to the writer it was opened with; errors are thrown as {@link
 * io.massifdb.expression.SqlException} and written by the connection. A port; the server implements
 * it.
 */
public interface SessionPort extends AutoCloseable {
  /**
   * The calling thread serves messages, under admission control, until it closes the result.
   *
   * @param inRound the messages go on with a round that began earlier
   */
  Work.Scope serve(boolean inRound);

  int processId();

  int secretKey();

  /** Settings that are told at login. */
  Map<String, String> reportedSettings();

  /// About the start-up parameters that have no effect.
  default List<IgnoredNotice> startupNotices() {
    return List.of();
  }

  /** {@code I} idle, {@code T} in a transaction block, {@code E} in a failed one. */
  char transactionStatus();

  /**
   * Runs all statements of the text as one implicit transaction unless it holds transaction
   * commands.
   */
  void simpleQuery(String sql);

  void parse(FrontendMessage.Parse message);

  void bind(FrontendMessage.Bind message);

  /** Writes ParameterDescription and RowDescription or NoData. */
  void describeStatement(String name);

  void describePortal(String name);

  /**
   * Runs a portal, or its next rows.
   *
   * @param upcoming if Sync is next, the implicit transaction may be committed, and run again on a
   *     conflict, as part of this call. If a statement is next, the two may share round trips.
   */
  void execute(FrontendMessage.Execute message, Upcoming upcoming);

  /** Whether statements were answered whose checks are still due. Their answers must not leave. */
  boolean isUnsettled();

  /**
   * Makes the checks that are due. If one fails, the answers from its statement on are taken back.
   * {@link #execute} and {@link #sync} see to that themselves.
   */
  void settle();

  void closeStatement(String name);

  void closePortal(String name);

  /** Ends the implicit transaction, if one is open. */
  void sync();

  /** The first message after ReadyForQuery is about to be served. */
  void beginRound();

  /**
   * Whether the error just thrown is a conflict, and all that was done since {@link #beginRound}
   * can be undone.
   */
  boolean mayRepeatRound();

  /** Returns to the state of {@link #beginRound}, after a pause. */
  void undoRound();

  /** Writes notifications that have come; called while the client waits between statements. */
  void deliverNotifications();

  /** The error just thrown ends the session: the client is told so and disconnected. */
  default boolean mustEnd() {
    return false;
  }

  /**
   * An error ended the message sequence: the implicit transaction is rolled back, a block fails,
   * and so does a copy.
   */
  void failed();

  /** Data of the client during COPY FROM STDIN; see {@link #isCopying}. */
  void copyData(byte[] content);

  /**
   * @param lastBeforeSync nothing else of this implicit transaction will come
   */
  void copyDone(boolean lastBeforeSync);

  void copyFail(String message);

  /** Calls a function and answers with its value alone. */
  void functionCall(FrontendMessage.FunctionCall call);

  /** True from CopyInResponse to the end of the data. */
  boolean isCopying();

  @Override
  void close();
}
