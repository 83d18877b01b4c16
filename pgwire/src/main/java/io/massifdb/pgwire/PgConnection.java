package io.massifdb.pgwire;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.pgwire.auth.Authentication;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The state machine of one client connection, without IO: messages in, messages into the writer,
/// and what to do next.
///
/// ```
/// STARTUP --Startup, trust--------------------------> READY <--> COPY
///    |  \--Startup--> PASSWORD -------------------ok--/   \--error in the extended protocol--> SKIPPING --Sync--> READY
///    \--TlsRequest: START_TLS, then STARTUP again;  Cancel: CLOSE
/// ```
///
/// After a conflict it serves the messages of the transaction again, and goes on if the client
/// would have seen the same (R19). Confined to one thread.
public final class PgConnection {
  private static final Logger LOG = LoggerFactory.getLogger(PgConnection.class);
  private static final String DEFAULT_NAME = "massif";

  /// Classes of SQLSTATEs; see [#isReproducible].
  private static final Set<String> MOMENTARY_ERRORS = Set.of("40", "53", "57", "58", "XX");

  private static final int GATHERED_BYTES_MAX = 256 << 10;

  private final ConnectionHost host;
  private final FrontendDecoder decoder;
  private final MessageWriter writer;
  private State state = State.STARTUP;
  private Map<String, String> parameters = Map.of();
  private @Nullable PasswordExchange exchange;
  private final Transcript transcript = new Transcript();

  /// The conflict for which the transaction is being repeated, until the repeat has caught up.
  private @Nullable Conflict conflict;

  /// True from the client's first message after ReadyForQuery until the next ReadyForQuery.
  private boolean inRound;

  /// Whether an Execute began the running COPY FROM STDIN, so that Sync ends it.
  private boolean copyOfExecute;

  private @Nullable SessionPort session;
  private boolean encrypted;

  /// True from ReadyForQuery until the client's next message.
  private boolean resting;

  /// What it takes to report a conflict to the client after all.
  ///
  /// @param step the state in which the connection served the message that met the conflict
  /// @param unsent the replies before the error that had not been sent
  /// @param following how many of the due messages came after that message
  private record Conflict(Step step, byte[] unsent, int following) {}

  private record Step(FrontendMessage message, boolean copyOfExecute) {}

  private enum State {
    STARTUP,
    PASSWORD,
    READY,
    SKIPPING
  }

  /// The action that the owner of the socket must take after a message.
  public enum Next {
    CONTINUE,
    /// Answer "S" and switch to TLS in one step, then go on reading.
    START_TLS,
    CLOSE
  }

  public PgConnection(ConnectionHost host, FrontendDecoder decoder, MessageWriter writer) {
    this.host = host;
    this.decoder = decoder;
    this.writer = writer;
  }

  /// Handles all complete messages that the decoder has. Blocks while statements run. Statements
  /// share round trips only if they have arrived together, so it first waits for the rest of a
  /// pipeline that is evidently on its way.
  public Next process() {
    if (state == State.READY && decoder.isAmidPipeline(GATHERED_BYTES_MAX)) {
      return Next.CONTINUE;
    }
    try (var _ = session == null ? null : session.serve(inRound)) {
      while (true) {
        decoder.expect(writer.encoding());
        FrontendMessage message = transcript.takeDue();
        inRound |= message != null;
        message = message == null ? decoder.next() : message;
        if (message == null) {
          writer.flush();
          return Next.CONTINUE;
        }
        Next next = receive(message);
        if (next != Next.CONTINUE) {
          writer.flush();
          return next;
        }
      }
    } catch (SqlException e) {
      return fatal(e);
    } catch (RuntimeException | AssertionError e) {
      LOG.error("connection failed", e);
      return fatal(new SqlException(SqlState.INTERNAL_ERROR, "internal error: " + e));
    }
  }

  /// Ends the connection with a message, for example at shutdown.
  public Next fatal(SqlException error) {
    if (writer.sent().isWithheld()) {
      writer.abandonRepeat(new byte[0]);
    }
    if (session == null) {
      host.loginFailed(parameters, error);
    } else {
      host.statementFailed(error);
    }
    writer.error("FATAL", error);
    writer.flush();
    return Next.CLOSE;
  }

  /// The connection is gone: rolls back and forgets the session.
  public void close() {
    SessionPort open = session;
    session = null;
    if (open != null) {
      open.close();
    }
  }

  public boolean isIdle() {
    SessionPort open = session;
    return open == null || open.transactionStatus() == 'I';
  }

  /// No transaction is open, and nothing has begun since the last ReadyForQuery.
  public boolean isBetweenTransactions() {
    return session != null && resting && isIdle();
  }

  /// Delivers notifications at once if the client is idle; otherwise they are delivered later.
  public Next onNotifications() {
    SessionPort open = session;
    if (open != null && resting && open.transactionStatus() == 'I') {
      open.deliverNotifications();
      SqlException loss = open.notificationLoss();
      if (loss != null) {
        return fatal(loss);
      }
      writer.flush();
    }
    return Next.CONTINUE;
  }

  private Next receive(FrontendMessage message) {
    return switch (state) {
      case STARTUP -> startup(message);
      case PASSWORD -> authenticate(message);
      case READY, SKIPPING -> converse(message);
    };
  }

  // ---- login

  private Next startup(FrontendMessage message) {
    return switch (message) {
      case FrontendMessage.TlsRequest _ -> {
        if (encrypted || decoder.hasBytes()) {
          // Bytes sent before the handshake could be an attacker's (CVE-2021-23214).
          throw new SqlException(
              SqlState.PROTOCOL_VIOLATION, "received unencrypted data after SSL request");
        }
        encrypted = host.offersTls();
        if (!encrypted) {
          writer.declineEncryption();
        }
        yield encrypted ? Next.START_TLS : Next.CONTINUE;
      }
      case FrontendMessage.GssRequest _ -> {
        writer.declineEncryption();
        yield Next.CONTINUE;
      }
      case FrontendMessage.Cancel(int processId, int secretKey) -> {
        host.cancel(processId, secretKey);
        yield Next.CLOSE;
      }
      case FrontendMessage.Startup(int major, int minor, Map<String, String> given) ->
          startup(major, minor, given);
      default -> throw unexpected(message);
    };
  }

  private Next startup(int major, int minor, Map<String, String> given) {
    if (major != 3) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "unsupported frontend protocol %d.%d: server supports 3.0".formatted(major, minor));
    }
    Map<String, String> all = new LinkedHashMap<>(given);
    String user = all.getOrDefault("user", DEFAULT_NAME);
    all.put("user", user);
    all.putIfAbsent("database", given.containsKey("user") ? user : DEFAULT_NAME);
    List<String> unknown = all.keySet().stream().filter(name -> name.startsWith("_pq_.")).toList();
    unknown.forEach(all::remove);
    parameters = all;
    if (host.offersTls() && !encrypted && !host.trustsAllUsers()) {
      throw new SqlException(
          SqlState.INVALID_AUTHORIZATION_SPECIFICATION, "this server requires TLS");
    }
    SqlException identity = host.identify(parameters);
    if (identity != null) {
      writer.error("FATAL", identity); // This does not count as a failed login.
      return Next.CLOSE;
    }
    if (minor > 0 || !unknown.isEmpty()) {
      writer.negotiateProtocolVersion(unknown);
    }
    if (host.trustsAllUsers()) {
      return completeLogin(new Authentication.Trust());
    }
    exchange = new PasswordExchange(user, host.authenticator(), host::random, writer);
    state = State.PASSWORD;
    return Next.CONTINUE;
  }

  private Next authenticate(FrontendMessage message) {
    PasswordExchange current = exchange;
    if (message instanceof FrontendMessage.Terminate) {
      return Next.CLOSE;
    }
    if (!(message instanceof FrontendMessage.Password(byte[] content)) || current == null) {
      throw unexpected(message);
    }
    Authentication proven = current.receive(content);
    return proven == null ? Next.CONTINUE : completeLogin(proven);
  }

  private Next completeLogin(Authentication authentication) {
    SessionPort opened = host.open(parameters, authentication, writer);
    session = opened;
    exchange = null;
    decoder.loggedIn();
    writer.authenticationOk();
    Map<String, String> reported = new LinkedHashMap<>(opened.reportedSettings());
    // Sent first, because the other values use this encoding.
    String encoding = reported.remove(MessageWriter.CLIENT_ENCODING);
    if (encoding != null) {
      writer.parameterStatus(MessageWriter.CLIENT_ENCODING, encoding);
    }
    reported.forEach(writer::parameterStatus);
    opened.startupNotices().forEach(writer::ignored);
    writer.backendKeyData(opened.processId(), opened.secretKey());
    state = State.READY;
    host.beforeReady(writer);
    writer.readyForQuery(opened.transactionStatus());
    resting = true;
    return Next.CONTINUE;
  }

  // ---- conversation

  private Next converse(FrontendMessage message) {
    SessionPort open = session;
    if (open == null) {
      throw unexpected(message);
    }
    // A client that sends without a pause must learn of a loss too.
    SqlException loss = isBetweenTransactions() ? open.notificationLoss() : null;
    if (loss != null) {
      return fatal(loss);
    }
    resting = false;
    if (message instanceof FrontendMessage.Terminate) {
      return Next.CLOSE;
    }
    if (state == State.SKIPPING && !(message instanceof FrontendMessage.Sync)) {
      followRepeat(open);
      return Next.CONTINUE;
    }
    try {
      keep(message, open);
      serve(message, new MessageLookahead(transcript.due(), decoder), open);
    } catch (SqlException e) {
      if (open.mustEnd()) {
        return fatal(e);
      }
      repeatOrFail(e, message, open);
    } catch (StackOverflowError _) {
      failed(
          new SqlException(SqlState.STATEMENT_TOO_COMPLEX, "stack depth limit exceeded"),
          message,
          open);
    } catch (OutOfMemoryError e) {
      LOG.error("out of memory in a statement", e);
      failed(new SqlException(SqlState.OUT_OF_MEMORY, "out of memory"), message, open);
    } catch (RuntimeException | AssertionError e) {
      LOG.error("statement failed", e);
      failed(new SqlException(SqlState.INTERNAL_ERROR, "internal error: " + e), message, open);
    }
    followRepeat(open);
    return Next.CONTINUE;
  }

  private void keep(FrontendMessage message, SessionPort open) {
    if (!inRound) {
      inRound = true;
      if (open.beginRound()) {
        transcript.clear(open);
        writer.sent().begin();
      }
    }
    if (writer.sent().isComplete() && !transcript.keep(message, open)) {
      writer.sent().stop();
    }
  }

  private void repeatOrFail(SqlException error, FrontendMessage message, SessionPort open) {
    var _ = writer.compare();
    Conflict earlier = writer.sent().isWithheld() ? conflict : null;
    if (writer.sent().isComplete() && open.mayRepeat(error)) {
      SessionPort.Repeat repeat = open.beginRepeat();
      byte[] unsent = writer.takeUnsent();
      conflict =
          earlier != null
              ? earlier
              : new Conflict(new Step(message, copyOfExecute), unsent, transcript.due().size());
      writer.sent().beginComparing(repeat);
      transcript.rewind();
      state = State.READY;
      copyOfExecute = false;
    } else if (earlier != null && error.state().equals(SqlState.QUERY_CANCELED)) {
      abandonRepeat(earlier, error, open);
    } else {
      failed(error, message, open);
    }
  }

  /// Notices that a repeat has caught up or has failed, and frees a transcript that is of no use.
  private void followRepeat(SessionPort open) {
    Conflict met = conflict;
    if (met != null) {
      var _ = writer.compare();
      boolean isAtConflict = transcript.due().size() <= met.following();
      if (writer.sent().hasDiverged() || (isAtConflict && !writer.catchUp())) {
        abandonRepeat(met, null, open);
      } else if (!writer.sent().isWithheld()) {
        conflict = null;
      }
    }
    if (!writer.sent().isComplete()) {
      transcript.clear(open);
    }
  }

  /// Goes on as if the transaction had never been repeated.
  private void abandonRepeat(Conflict met, @Nullable SqlException stopped, SessionPort open) {
    conflict = null;
    SqlException error = open.abandonRepeat(stopped);
    writer.abandonRepeat(met.unsent());
    transcript.skipTo(met.following());
    inRound = true;
    resting = false;
    copyOfExecute = met.step().copyOfExecute();
    failed(error, met.step().message(), open);
  }

  private void failed(SqlException error, FrontendMessage message, SessionPort open) {
    if (!writer.sent().isWithheld()) {
      host.statementFailed(error);
    }
    if (!isReproducible(error)) {
      writer.sent().stop();
    }
    open.failed();
    writer.error("ERROR", error);
    boolean copyOfQuery = isCopyEnd(message) && !copyOfExecute;
    copyOfExecute = false;
    if (message instanceof FrontendMessage.Sync || isSimple(message) || copyOfQuery) {
      ready(open);
    } else {
      state = State.SKIPPING;
    }
  }

  /// Whether a repeat can be expected to meet the error again. Conflicts, timeouts, cancellations
  /// and a lack of resources depend on the moment, and without them a statement might run for ever.
  private static boolean isReproducible(SqlException error) {
    return !MOMENTARY_ERRORS.contains(error.state().code().substring(0, 2))
        && !error.state().equals(SqlState.LOCK_NOT_AVAILABLE);
  }

  private static boolean isSimple(FrontendMessage message) {
    return message instanceof FrontendMessage.Query
        || message instanceof FrontendMessage.FunctionCall
        || (message instanceof FrontendMessage.Oversized big
            && (big.type() == 'Q' || big.type() == 'F'))
        || (message instanceof FrontendMessage.Malformed bad
            && (bad.type() == 'Q' || bad.type() == 'F'));
  }

  private static boolean isCopyEnd(FrontendMessage message) {
    return message instanceof FrontendMessage.CopyDone
        || message instanceof FrontendMessage.CopyFail
        || message instanceof FrontendMessage.CopyData
        || (message instanceof FrontendMessage.Oversized big && big.type() == 'd')
        || (message instanceof FrontendMessage.Malformed bad && bad.type() == 'f');
  }

  private static boolean isAllowedDuringCopy(FrontendMessage message) {
    return isCopyEnd(message)
        || message instanceof FrontendMessage.Sync
        || message instanceof FrontendMessage.Flush;
  }

  private void ready(SessionPort open) {
    inRound = false;
    state = State.READY;
    // A repeat that is idle here has failed, and its output will be dropped.
    if (open.transactionStatus() == 'I' && writer.catchUp()) {
      writer.sent().stop();
      open.deliverNotifications();
    }
    host.beforeReady(writer);
    writer.readyForQuery(open.transactionStatus());
    writer.flush();
    resting = true;
  }

  private void serve(FrontendMessage message, MessageLookahead upcoming, SessionPort open) {
    if (open.isCopying() && !isAllowedDuringCopy(message)) {
      throw unexpected(message);
    }
    switch (message) {
      case FrontendMessage.Query(String sql) -> {
        open.simpleQuery(sql);
        if (open.isCopying()) {
          writer.flush();
        } else {
          ready(open);
        }
      }
      case FrontendMessage.Parse parse -> {
        open.parse(parse);
        writer.parseComplete();
      }
      case FrontendMessage.Bind bind -> {
        open.bind(bind);
        writer.bindComplete();
      }
      case FrontendMessage.Describe(boolean portal, String name) -> {
        if (portal) {
          open.describePortal(name);
        } else {
          open.describeStatement(name);
        }
      }
      case FrontendMessage.Execute execute -> {
        open.execute(execute, upcoming);
        copyOfExecute = open.isCopying();
        if (copyOfExecute) {
          writer.flush();
        }
      }
      case FrontendMessage.Close(boolean portal, String name) -> {
        if (portal) {
          open.closePortal(name);
        } else {
          open.closeStatement(name);
        }
        writer.closeComplete();
      }
      case FrontendMessage.Sync _ when open.isCopying() -> {
        // This Sync came with the Execute that began the copy. As in PostgreSQL, another one
        // follows the data.
      }
      case FrontendMessage.Sync _ -> {
        if (state != State.SKIPPING) {
          open.sync();
        }
        ready(open);
      }
      case FrontendMessage.Flush _ -> writer.flush();
      // Outside a copy, this is leftover data of a failed one. PostgreSQL ignores it too.
      case FrontendMessage.CopyData(byte[] content) -> {
        if (open.isCopying()) {
          open.copyData(content);
        }
      }
      case FrontendMessage.CopyDone _ -> {
        if (open.isCopying()) {
          open.copyDone(upcoming.isSyncNext());
          if (!copyOfExecute) {
            ready(open);
          }
          copyOfExecute = false;
        }
      }
      case FrontendMessage.CopyFail(String reason) -> {
        if (open.isCopying()) {
          open.copyFail(reason);
          ready(open);
        }
      }
      case FrontendMessage.FunctionCall call -> {
        open.functionCall(call);
        ready(open);
      }
      case FrontendMessage.Oversized(byte type, int length) -> {
        if (type != 'd' || open.isCopying()) {
          throw new SqlException(
              SqlState.PROGRAM_LIMIT_EXCEEDED,
              "message is too long: size %d, maximum size %d"
                  .formatted(length, FrontendDecoder.MESSAGE_BYTES_MAX));
        }
      }
      case FrontendMessage.Malformed(byte type, SqlException error) -> {
        if (type != 'f' || open.isCopying()) {
          throw error;
        }
      }
      case FrontendMessage.TlsRequest _,
          FrontendMessage.GssRequest _,
          FrontendMessage.Cancel _,
          FrontendMessage.Startup _,
          FrontendMessage.Password _,
          FrontendMessage.Terminate _ ->
          throw unexpected(message);
    }
  }

  private static SqlException unexpected(FrontendMessage message) {
    return new SqlException(
        SqlState.PROTOCOL_VIOLATION, "unexpected message " + message.getClass().getSimpleName());
  }
}
