package io.massifdb.server.gateway;

import io.massifdb.cluster.membership.NodeDirectory;
import io.massifdb.cluster.rpc.EventLoops;
import io.massifdb.cluster.rpc.FileLimit;
import io.massifdb.cluster.rpc.HostAndPort;
import io.massifdb.cluster.rpc.PendingSockets;
import io.massifdb.cluster.rpc.TlsSource;
import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.server.login.LoginSettings;
import io.massifdb.server.login.Logins;
import io.massifdb.sqlengine.session.services.SqlServices;
import io.massifdb.sqlengine.state.audit.AuditLog;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.DefaultEventLoop;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Accepts SQL clients. Listens from the start and turns clients away with 57P03 until the node can
/// serve.
@SuppressWarnings(
    "FutureReturnValueIgnored") // Netty's futures end in listeners or in channel closing
public final class SqlServer implements AutoCloseable {
  private static final Duration GRACE = Duration.ofSeconds(3);

  /// The unit of `shared_buffers`.
  private static final int PAGE_BYTES = 8192;

  private final boolean trust;
  private final @Nullable TlsSource tls;
  private final RandomSource random;
  private final EventLoops loops;
  private final boolean ownsLoops;
  private final @Nullable Channel listener;
  private final Set<SqlConnection> connections = ConcurrentHashMap.newKeySet();
  private final ClientTraffic traffic = new ClientTraffic();
  private final LoginSettings settings;
  private final AuditLog audit;
  private final Scheduler sessions;
  private final AtomicBoolean aborted = new AtomicBoolean();
  private volatile @Nullable SqlServices services;
  private volatile @Nullable Logins logins;
  private volatile @Nullable NodeDirectory directory;
  private volatile Supplier<String> starting =
      () -> "the cluster is not initialised or still starting";
  private volatile Map<String, String> shownSettings = Map.of();
  private volatile boolean draining;
  private volatile boolean driversMayMove = true;
  private volatile CompletableFuture<Void> released = CompletableFuture.completedFuture(null);

  /// Binds the port.
  ///
  /// @param listen `host:port`; port 0 takes a free one; empty for no listener
  /// @param trust asks for no passwords
  /// @param tls null: no TLS
  /// @param sessions the threads on which sessions run
  /// @param shared loops that the caller closes afterwards; null: the server starts its own
  public SqlServer(
      String listen,
      boolean trust,
      @Nullable TlsSource tls,
      RandomSource random,
      LoginSettings settings,
      AuditLog audit,
      Scheduler sessions,
      @Nullable EventLoops shared) {
    this.sessions = sessions;
    this.settings = settings;
    this.audit = audit;
    this.trust = trust;
    this.tls = tls;
    this.random = random;
    this.loops = shared != null ? shared : ownLoops(listen);
    this.ownsLoops = shared == null;
    try {
      this.listener = listen.isEmpty() ? null : bind(listen);
    } catch (Exception e) { // Netty throws a BindException unchecked
      closeOwnLoops();
      throw e;
    }
  }

  /// Without sockets it needs no selector.
  private static EventLoops ownLoops(String listen) {
    return listen.isEmpty()
        ? EventLoops.portable(new DefaultEventLoop(new DefaultThreadFactory("massif-sql", true)))
        : EventLoops.portable("sql");
  }

  private void closeOwnLoops() {
    if (ownsLoops) {
      loops.close();
    }
  }

  private Channel bind(String listen) {
    return new ServerBootstrap()
        .group(loops.group())
        .channelFactory(loops.listeners())
        .option(ChannelOption.SO_REUSEADDR, true)
        .option(ChannelOption.SO_BACKLOG, 4096)
        .childOption(ChannelOption.TCP_NODELAY, true)
        .childOption(ChannelOption.SO_KEEPALIVE, true)
        .handler(new PendingSockets(FileLimit.OF_PROCESS.pendingSql(), settings.timeout()))
        .childHandler(initializer())
        .bind(HostAndPort.parse(listen).resolve())
        .syncUninterruptibly()
        .channel();
  }

  private ChannelInitializer<Channel> initializer() {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        SqlConnection connection = new SqlConnection(SqlServer.this, channel, sessions);
        connections.add(connection);
        channel.pipeline().addLast(connection);
        // The session may write to the channel until it ends, even after the channel is closed.
        connection.start(() -> connections.remove(connection));
      }
    };
  }

  /// Serves a client of this process, whose channel came through no listener.
  public void accept(Channel channel) {
    channel.pipeline().addLast(initializer());
    loops.group().register(channel).syncUninterruptibly();
  }

  public int port() {
    if (listener == null) {
      throw new IllegalStateException("does not listen");
    }
    return ((InetSocketAddress) listener.localAddress()).getPort();
  }

  /// Clients are served from now on.
  ///
  /// @param cacheBytes the size of the node's block cache
  /// @param durable whether the node syncs its commits to a disk
  public void serve(SqlServices running, NodeDirectory nodes, long cacheBytes, boolean durable) {
    InetSocketAddress bound = listener == null ? null : (InetSocketAddress) listener.localAddress();
    shownSettings =
        Map.of(
            "port", String.valueOf(bound == null ? 0 : bound.getPort()),
            "listen_addresses", bound == null ? "" : bound.getAddress().getHostAddress(),
            "max_connections", String.valueOf(settings.maxConnections()),
            "max_wal_senders", String.valueOf(settings.maxConnections()),
            "superuser_reserved_connections", String.valueOf(LoginSettings.RESERVED_CONNECTIONS),
            "authentication_timeout",
                String.valueOf(Math.ceilDiv(settings.timeout().toMillis(), 1000)),
            "ssl", tls == null ? "off" : "on",
            "shared_buffers", String.valueOf(cacheBytes / PAGE_BYTES),
            "fsync", durable ? "on" : "off");
    Logins gate = new Logins(running.catalog(), running.clock(), random, settings, audit);
    if (!trust) {
      gate.prepare();
    }
    directory = nodes;
    services = running;
    logins = gate;
  }

  /// This node's values of PostgreSQL's server settings.
  Map<String, String> shownSettings() {
    return shownSettings;
  }

  /// Null until clients are served.
  public @Nullable Logins logins() {
    return logins;
  }

  @Nullable NodeDirectory directory() {
    return directory;
  }

  /// Sets the reason that clients are given before [#serve].
  public void setStartingReason(Supplier<String> reason) {
    starting = reason;
  }

  String whyStarting() {
    return starting.get();
  }

  /// While set, logins are refused and sessions end between their transactions.
  public void drain(boolean now) {
    driversMayMove = true;
    draining = now;
  }

  boolean isDraining() {
    return draining;
  }

  /// Ends the idle sessions of a draining server.
  ///
  /// @param letDriversMove spares those whose client is about to hear of the drain and go by itself
  public void closeIdleSessions(boolean letDriversMove) {
    driversMayMove = letDriversMove;
    connections.forEach(SqlConnection::wakeToCheckDrain);
  }

  boolean driversMayMove() {
    return driversMayMove;
  }

  /// Connections that have logged in.
  public int sessions() {
    return (int) connections.stream().filter(SqlConnection::hasSession).count();
  }

  /// As `pg_terminate_backend` for each session.
  public void terminateSessions() {
    connections.forEach(SqlConnection::terminate);
  }

  /// Closes the sockets of all sessions: a client that does not read cannot be told.
  public void abortSessions() {
    connections.stream().filter(SqlConnection::hasSession).forEach(SqlConnection::abort);
  }

  /// While held, serves no client messages, like a paused process.
  public void hold(boolean hold) {
    released.complete(null);
    if (hold) {
      released = new CompletableFuture<>();
    }
  }

  void awaitRelease() {
    released.join();
  }

  LoginSettings settings() {
    return settings;
  }

  AuditLog audit() {
    return audit;
  }

  public ClientTraffic traffic() {
    return traffic;
  }

  public int connections() {
    return connections.size();
  }

  @Nullable SqlServices services() {
    return services;
  }

  boolean trusts() {
    return trust;
  }

  @Nullable TlsSource tls() {
    return tls;
  }

  RandomSource random() {
    return random;
  }

  /// Ends idle connections at once, busy ones after a short grace.
  @Override
  public void close() {
    if (listener != null) {
      listener.close().awaitUninterruptibly();
    }
    connections.forEach(SqlConnection::shutDown);
    awaitNoConnection(GRACE);
    abort();
  }

  /// Closes all connections at once, without notifying their clients.
  public void abort() {
    if (!aborted.compareAndSet(false, true)) {
      return;
    }
    if (listener != null) {
      listener.close().awaitUninterruptibly();
    }
    connections.forEach(SqlConnection::abort);
    hold(false);
    closeOwnLoops();
  }

  /// Ends all connections at once, waits for their sessions, and goes on accepting others.
  public void terminateAll(Duration limit) {
    connections.forEach(SqlConnection::abort);
    awaitNoConnection(limit);
  }

  private void awaitNoConnection(Duration limit) {
    long deadline = System.nanoTime() + limit.toNanos();
    while (!connections.isEmpty() && System.nanoTime() < deadline) {
      try {
        Thread.sleep(1);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        break;
      }
    }
  }
}
