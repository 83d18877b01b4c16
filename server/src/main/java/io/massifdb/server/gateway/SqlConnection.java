package io.massifdb.server.gateway;

import io.massifdb.cluster.rpc.PendingSockets;
import io.massifdb.cluster.rpc.TlsSource;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.ConnectionEnds;
import io.massifdb.expression.value.NetworkAddresses;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.pgwire.ConnectionHost;
import io.massifdb.pgwire.FrontendDecoder;
import io.massifdb.pgwire.FrontendMessage;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.pgwire.PgConnection;
import io.massifdb.pgwire.SessionPort;
import io.massifdb.pgwire.StreamingClient;
import io.massifdb.pgwire.auth.Authentication;
import io.massifdb.pgwire.auth.Authenticator;
import io.massifdb.server.login.ChannelBinding;
import io.massifdb.server.login.Logins;
import io.massifdb.sqlengine.session.Session;
import io.massifdb.sqlengine.session.services.ChangeStreams;
import io.massifdb.sqlengine.session.services.SqlServices;
import io.massifdb.sqlengine.state.activity.LocalBackends;
import io.massifdb.sqlengine.state.audit.AuditEvent;
import io.massifdb.sqlengine.state.audit.SessionAudit;
import io.massifdb.sqlengine.statement.telemetry.Quoted;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One client: the event loop puts received bytes into an inbox, a virtual thread takes them out
/// and runs the protocol. Both directions have back-pressure: a full inbox stops reading from the
/// socket, a full socket stops the thread.
@SuppressWarnings(
    "FutureReturnValueIgnored") // Netty's futures end in listeners or in channel closing
final class SqlConnection extends ChannelInboundHandlerAdapter implements ConnectionHost {
  private static final Logger LOG = LoggerFactory.getLogger(SqlConnection.class);
  private static final int INBOX_BYTES_MAX = 1 << 20;

  private final SqlServer server;
  private final Channel channel;
  private final InetSocketAddress client;
  private final InetSocketAddress local;
  private final Scheduler threads;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Queue<ByteBuffer> inbox = new ArrayDeque<>();
  private final FrontendDecoder decoder = new FrontendDecoder();
  private final PgConnection protocol;
  private int inboxBytes;
  private boolean disconnected;
  private boolean shuttingDown;
  private volatile boolean working;
  private boolean notified;
  private @Nullable SqlException idleFor;
  private int waits;
  private volatile @Nullable Session session;
  private @Nullable SessionAudit audit;
  private volatile @Nullable Discovery discovery;

  /// Gives back the place that the session holds under the connection limits.
  private Runnable releaseSlot = () -> {};

  SqlConnection(SqlServer server, Channel channel, Scheduler threads) {
    this.server = server;
    this.channel = channel;
    this.client = (InetSocketAddress) channel.remoteAddress();
    this.local = (InetSocketAddress) channel.localAddress();
    this.threads = threads;
    this.protocol = new PgConnection(this, decoder, new MessageWriter(this::send));
  }

  void start(Runnable whenEnded) {
    threads.spawnShort(
        "session",
        () -> {
          try {
            run();
          } finally {
            whenEnded.run();
          }
        });
  }

  // ---- the event loop's side

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf received = (ByteBuf) message;
    byte[] bytes = new byte[received.readableBytes()];
    received.readBytes(bytes);
    server.traffic().received(bytes.length);
    ReferenceCountUtil.release(message);
    lock.lock();
    try {
      inbox.add(ByteBuffer.wrap(bytes));
      inboxBytes += bytes.length;
      if (inboxBytes > INBOX_BYTES_MAX) {
        channel.config().setAutoRead(false);
      }
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    lock.lock();
    try {
      disconnected = true;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
    Session open = session;
    if (open != null) {
      open.clientDisconnected();
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    lock.lock();
    try {
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    LOG.debug("client connection ends", cause);
    context.close();
  }

  // ---- the virtual thread's side

  private void run() {
    try {
      boolean open = true;
      while (open && take()) {
        open = proceed();
      }
    } catch (RuntimeException e) {
      LOG.debug("session ends", e);
    } finally {
      end();
    }
  }

  private boolean proceed() {
    server.awaitRelease();
    return switch (protocol.process()) {
      case CONTINUE -> true;
      case START_TLS -> startTls();
      case CLOSE -> false;
    };
  }

  /// Waits for bytes and feeds them; false when the connection is to end.
  private boolean take() {
    Clock.Timer idle = startIdleTimer();
    try {
      return waitAndFeed();
    } finally {
      idle.cancel();
    }
  }

  private Clock.Timer startIdleTimer() {
    int wait;
    lock.lock();
    try {
      idleFor = null;
      wait = ++waits;
    } finally {
      lock.unlock();
    }
    Session open = session;
    SqlServices running = server.services();
    var limit = open == null ? null : open.idleLimit();
    if (limit == null || running == null) {
      return () -> {};
    }
    return running.clock().schedule(limit.getKey(), () -> idleTooLong(wait, limit.getValue()));
  }

  private void idleTooLong(int wait, SqlException error) {
    lock.lock();
    try {
      if (wait == waits) {
        idleFor = error;
        changed.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }

  private boolean waitAndFeed() {
    lock.lock();
    try {
      working = false;
      while (inbox.isEmpty() && !disconnected && !shuttingDown && idleFor == null && !isDrained()) {
        if (notified) {
          notified = false;
          if (protocol.onNotifications() == PgConnection.Next.CLOSE) {
            return false;
          }
        } else {
          changed.awaitUninterruptibly();
        }
      }
      if (!disconnected && isDrained()) {
        var _ = protocol.fatal(Discovery.drained());
        return false;
      }
      SqlException tooLong = idleFor;
      if (tooLong != null && inbox.isEmpty() && !disconnected) {
        var _ = protocol.fatal(tooLong);
        return false;
      }
      if (shuttingDown && inbox.isEmpty() && !disconnected) {
        var _ =
            protocol.fatal(
                new SqlException(
                    SqlState.ADMIN_SHUTDOWN,
                    "terminating connection due to administrator command"));
        return false;
      }
      if (inbox.isEmpty()) {
        return false;
      }
      working = true;
      feedInbox();
      return true;
    } finally {
      lock.unlock();
    }
  }

  /// Requires the lock. Statements still in the inbox have not started, and never will.
  private boolean isDrained() {
    if (!server.isDraining() || !protocol.isBetweenTransactions()) {
      return false;
    }
    Discovery following = discovery;
    return following == null
        || !server.driversMayMove()
        || (inbox.isEmpty() && !following.isBusy());
  }

  /// Under the lock.
  private void feedInbox() {
    for (ByteBuffer bytes = inbox.poll(); bytes != null; bytes = inbox.poll()) {
      decoder.feed(bytes);
    }
    inboxBytes = 0;
    channel.config().setAutoRead(true);
  }

  /// The client as a change stream sees it. A stream never ends by itself, so a drain ends it.
  private final class Streaming implements StreamingClient {
    private final Session open;

    Streaming(Session open) {
      this.open = open;
    }

    @Override
    public @Nullable FrontendMessage poll() {
      lock.lock();
      try {
        if (!inbox.isEmpty()) {
          feedInbox();
        }
        FrontendMessage message = decoder.next();
        if (message == null && disconnected) {
          throw new SqlException(SqlState.CONNECTION_FAILURE, "the client is gone");
        }
        if (message != null || (!shuttingDown && !server.isDraining())) {
          return message;
        }
      } finally {
        lock.unlock();
      }
      open.terminate();
      if (!channel.isWritable()) {
        disconnect();
      }
      throw new SqlException(
          SqlState.ADMIN_SHUTDOWN, "terminating connection due to administrator command");
    }

    @Override
    public boolean isWritable() {
      return channel.isWritable();
    }

    @Override
    public void disconnect() {
      channel.close();
    }
  }

  private void send(byte[] bytes, int length) {
    awaitWritable();
    server.traffic().sent(length);
    // A socket needs bytes outside the heap, which are pooled; a client in this process does not.
    ByteBuf copy =
        channel instanceof SocketChannel
            ? channel.alloc().ioBuffer(length)
            : Unpooled.buffer(length);
    channel.writeAndFlush(copy.writeBytes(bytes, 0, length));
  }

  private void awaitWritable() {
    if (channel.isWritable()) {
      return;
    }
    lock.lock();
    try (var _ = Work.waiting()) {
      while (!channel.isWritable() && !disconnected) {
        changed.awaitUninterruptibly();
      }
    } finally {
      lock.unlock();
    }
  }

  private void notificationsCame() {
    lock.lock();
    try {
      notified = true;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /// Answers "S" and installs TLS in one task of the event loop, so that no read comes between
  /// them.
  private boolean startTls() {
    TlsSource tls = server.tls();
    if (tls == null) {
      throw new AssertionError("TLS was offered without being configured");
    }
    // The event loop also carries Raft heartbeats, so the handshake's cryptography runs elsewhere.
    SslHandler handler =
        tls.contextFor(channel)
            .newHandler(channel.alloc(), task -> threads.spawn("TLS handshake", task));
    handler.setHandshakeTimeoutMillis(0); // the login timeout covers it
    if (channel.eventLoop().submit(() -> install(handler)).syncUninterruptibly().getNow()) {
      return true;
    }
    // Plain bytes after the request would be taken for part of the encrypted stream
    // (CVE-2021-23214).
    var _ =
        protocol.fatal(
            new SqlException(
                SqlState.PROTOCOL_VIOLATION, "received unencrypted data after SSL request"));
    return false;
  }

  /// Returns false if plain bytes followed the SSL request.
  private boolean install(SslHandler handler) {
    lock.lock();
    try {
      if (!inbox.isEmpty()) {
        return false;
      }
    } finally {
      lock.unlock();
    }
    channel.writeAndFlush(Unpooled.wrappedBuffer(new byte[] {'S'}));
    channel.pipeline().addFirst(handler);
    return true;
  }

  private void end() {
    releaseSlot.run();
    protocol.close();
    Session open = session;
    SqlServices running = server.services();
    if (open != null && running != null) {
      running.backends().local().remove(open.processId());
    }
    if (!channel.isOpen()) {
      return;
    }
    // Close only after pending writes have been sent.
    channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(_ -> channel.close());
  }

  /// Ends the connection when it is idle, now or as soon as its statement is done.
  void shutDown() {
    lock.lock();
    try {
      shuttingDown = true;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /// Makes a waiting session check whether a drain ends it.
  void wakeToCheckDrain() {
    lock.lock();
    try {
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  boolean hasSession() {
    return session != null;
  }

  void terminate() {
    Session open = session;
    if (open != null) {
      open.terminate();
      shutDown();
    }
  }

  void abort() {
    Session open = session;
    if (open != null && working) {
      open.cancel();
    }
    channel.close();
  }

  // ---- what the protocol asks

  @Override
  public boolean offersTls() {
    return server.tls() != null;
  }

  @Override
  public boolean trustsAllUsers() {
    return server.trusts();
  }

  @Override
  public @Nullable SqlException identify(Map<String, String> parameters) {
    if (Discovery.asksIdentity(parameters)) {
      return Discovery.identity(parameters, started(server.directory()));
    }
    return server.isDraining()
        ? new SqlException(
            SqlState.CANNOT_CONNECT_NOW,
            "the database system is shutting down",
            "The node is draining.",
            "Connect to another node.")
        : null;
  }

  @Override
  public void beforeReady(MessageWriter writer) {
    Session open = session;
    if (open != null) {
      open.reportState();
    }
    Discovery following = discovery;
    if (following != null) {
      following.report(writer, protocol.isIdle());
    }
  }

  @Override
  public Authenticator authenticator() {
    SslHandler tls = channel.pipeline().get(SslHandler.class);
    return logins()
        .authenticator(client, tls == null ? null : ChannelBinding.of(tls.engine().getSession()));
  }

  @Override
  public void loginFailed(Map<String, String> parameters, SqlException error) {
    server
        .audit()
        .record(
            Logins.failure("sql", client, parameters.get("user"), error)
                .with("database", parameters.get("database")));
  }

  @Override
  public void statementFailed(SqlException error) {
    if (audit != null) {
      audit.statementFailed(error);
    }
  }

  @Override
  public byte[] random(int count) {
    byte[] bytes = new byte[count];
    server.random().nextBytes(bytes);
    return bytes;
  }

  @Override
  public SessionPort open(
      Map<String, String> parameters, Authentication authentication, MessageWriter writer) {
    LocalBackends backends = services().backends().local();
    String user = Objects.requireNonNull(parameters.get("user"));
    String database = Objects.requireNonNull(parameters.get("database"));
    releaseSlot = logins().admit(user, database);
    int secretKey = ByteBuffer.wrap(random(Integer.BYTES)).getInt();
    Session opened =
        new Session(
            services(), writer, backends.newProcessId(), secretKey, parameters, authentication);
    session = opened;
    LOG.debug(
        "session begins: client={} user={} database={}",
        client,
        new Quoted(user),
        new Quoted(database));
    discovery = Discovery.of(parameters, started(server.directory()), services().clock());
    audit = opened.auditTo(server.audit(), client.getAddress().getHostAddress());
    opened.fixSettings(server.shownSettings());
    // A client in this process has no port, like one on a Unix socket of PostgreSQL.
    if (client.getPort() != 0) {
      opened.connectedBy(
          new ConnectionEnds(inet(client), client.getPort(), inet(local), local.getPort()));
    }
    opened.onNotifications(this::notificationsCame);
    if (ChangeStreams.areAskedFor(parameters)) {
      opened.replicateTo(new Streaming(opened));
    }
    backends.add(
        new ConnectedBackend(
            opened, client, channel.pipeline().get(SslHandler.class), this::shutDown));
    PendingSockets.loggedIn(channel);
    server
        .audit()
        .record(
            Logins.event(AuditEvent.Kind.LOGIN, "sql", client, user)
                .with("database", database)
                .with("pid", opened.processId())
                .with("method", trustsAllUsers() ? "trust" : "password"));
    return opened;
  }

  /// The JDK's own text of an IPv6 address may end in a scope, which an `inet` cannot have.
  private static String inet(InetSocketAddress end) {
    return NetworkAddresses.formatAddress(end.getAddress().getAddress());
  }

  private SqlServices services() {
    return started(server.services());
  }

  private Logins logins() {
    return started(server.logins());
  }

  private <T> T started(@Nullable T running) {
    if (running == null) {
      throw new SqlException(SqlState.CANNOT_CONNECT_NOW, server.whyStarting());
    }
    return running;
  }

  @Override
  public void cancel(int processId, int secretKey) {
    SqlServices running = server.services();
    if (running != null) {
      running.backends().cancel(processId, secretKey);
    }
  }
}
