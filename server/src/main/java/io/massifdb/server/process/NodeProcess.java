package io.massifdb.server.process;

import io.massifdb.cluster.allocator.AllocatorSettings;
import io.massifdb.cluster.membership.AddressExchange;
import io.massifdb.cluster.membership.ClusterReply;
import io.massifdb.cluster.membership.Identity;
import io.massifdb.cluster.membership.IdentityFile;
import io.massifdb.cluster.membership.KnownClusterFile;
import io.massifdb.cluster.membership.Membership;
import io.massifdb.cluster.membership.MigrationGate;
import io.massifdb.cluster.membership.NodeAddresses;
import io.massifdb.cluster.membership.NodeEncryption;
import io.massifdb.cluster.membership.NodeStanding;
import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.cluster.repair.Ballast;
import io.massifdb.cluster.repair.StoreRepair;
import io.massifdb.cluster.rpc.AddressBook;
import io.massifdb.cluster.rpc.EventLoops;
import io.massifdb.cluster.rpc.HostAndPort;
import io.massifdb.cluster.rpc.NettyTransport;
import io.massifdb.cluster.rpc.TransportConfiguration;
import io.massifdb.cluster.settings.MemberSettings;
import io.massifdb.cluster.version.StoreFormat;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.encryption.EncryptedDisk;
import io.massifdb.kvapi.encryption.KeyRing;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.task.PeriodicTask;
import io.massifdb.kvapi.trace.Tracer;
import io.massifdb.rangestore.MvccSettings;
import io.massifdb.rangestore.engine.EngineFailure;
import io.massifdb.rangestore.engine.RocksEngine;
import io.massifdb.rangestore.log.FileDisk;
import io.massifdb.rangestore.loop.LoopSettings;
import io.massifdb.rangestore.mvcc.RowCacheSettings;
import io.massifdb.server.configuration.Advertised;
import io.massifdb.server.configuration.NodeConfiguration;
import io.massifdb.server.console.Console;
import io.massifdb.server.diagnostics.NodeDiagnostics;
import io.massifdb.server.embedded.network.NodeNetworkFaults;
import io.massifdb.server.gateway.SqlServer;
import io.massifdb.server.lifecycle.Drain;
import io.massifdb.server.lifecycle.Readiness;
import io.massifdb.server.lifecycle.Sessions;
import io.massifdb.server.memory.NodeMemory;
import io.massifdb.server.metrics.CertificateMetrics;
import io.massifdb.server.node.CatalogMigration;
import io.massifdb.server.node.LocalRules;
import io.massifdb.server.node.Node;
import io.massifdb.server.node.NodeGauges;
import io.massifdb.server.node.NodeSeams;
import io.massifdb.server.node.NodeSettings;
import io.massifdb.server.node.StartRoom;
import io.massifdb.server.seam.FileFailures;
import io.massifdb.server.seam.JdbcPublishers;
import io.massifdb.server.seam.NodeFailure;
import io.massifdb.server.seam.SecureRandomSource;
import io.massifdb.server.seam.SystemClock;
import io.massifdb.server.seam.VirtualThreadScheduler;
import io.massifdb.server.seam.archive.NodeDestinations;
import io.massifdb.server.seam.inline.InlineScheduler;
import io.massifdb.server.security.CertificateWatch;
import io.massifdb.server.security.Certificates;
import io.massifdb.server.security.NodeTls;
import io.massifdb.server.security.PrivateDirectory;
import io.massifdb.server.security.RpcAccess;
import io.massifdb.server.security.encryption.EngineRewrite;
import io.massifdb.server.security.encryption.StoreEncryption;
import io.massifdb.sqlengine.session.resources.Version;
import io.massifdb.sqlengine.state.audit.AuditLog;
import io.massifdb.sqlengine.state.audit.AuditSettings;
import io.massifdb.sqlengine.state.audit.RotatingAuditLog;
import io.netty.channel.Channel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A node of production: sockets, files and clocks around a [Node]. Listens at once; becomes ready
/// when the cluster is initialised and SQL is served. Thread-safe.
public final class NodeProcess implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeProcess.class);
  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(2);
  private static final Duration HAND_OVER_AT_STOP = Duration.ofSeconds(2);
  private static final Duration HAND_OVER = Duration.ofSeconds(15);
  private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(500);

  private final NodeConfiguration configuration;
  private final SystemClock clock;
  private final VirtualThreadScheduler scheduler;
  private final EventLoops loops;
  private final SecureRandomSource random = new SecureRandomSource();
  private final NodeAddresses addresses = new NodeAddresses();
  private final Metrics metrics =
      new Metrics(Thread.ofPlatform().daemon().name("metrics-text")::start);
  private final AuditLog audit;
  private final FileDisk disk;
  private final StoreFormat format;
  private final @Nullable StoreEncryption encryption;
  private final StoreRepair repair;
  private final @Nullable CertificateWatch certificates;
  private final @Nullable PeriodicTask renewal;
  private final NettyTransport transport;
  private final SqlServer sql;
  private final Console console;
  private final @Nullable NodeNetworkFaults cable;
  private final AddressExchange exchange;
  private final boolean hasFixedRoutes;
  private final boolean hasRunBefore;
  private final Membership membership;
  private final NodeDescriptor self;
  private final CompletableFuture<NodeId> ready = new CompletableFuture<>();
  private final NodeFailure failure;
  private volatile @Nullable MigrationGate gate;
  private volatile @Nullable Node node;
  private volatile @Nullable Drain drain;
  private volatile @Nullable Readiness readiness;
  private volatile boolean stopping;
  private Duration drainTimeout = MemberSettings.DRAIN_TIMEOUT.defaultValue();
  private Tracer tracer = Tracer.OFF;
  private @Nullable RocksEngine engine;
  private volatile @Nullable EngineRewrite rewrite;
  private long diskQuota;
  private volatile boolean closed;
  private final ReentrantLock life = new ReentrantLock();

  private NodeProcess(
      NodeConfiguration configuration,
      @Nullable AddressBook routes,
      @Nullable NodeNetworkFaults cable,
      @Nullable NodeProcess killed)
      throws IOException {
    this.cable = cable;
    this.configuration = configuration;
    PrivateDirectory.prepare(configuration.data());
    this.disk = new FileDisk(configuration.data());
    Ballast.releaseIfNeeded(disk);
    this.format = new StoreFormat(disk, configuration.data().toString());
    this.hasRunBefore = format.check() > 1;
    this.certificates = killed == null ? watchOf(configuration) : killed.certificates;
    NodeTls tls = certificates == null ? null : certificates.tls();
    this.encryption =
        killed == null
            ? StoreEncryption.open(configuration.data(), configuration.storeKey(), random)
            : killed.encryption;
    StartRoom.make(configuration.data(), EncryptedDisk.over(disk, ring()));
    Optional<String> obstacle = InlineScheduler.obstacle();
    if (obstacle.isPresent()) {
      LOG.info("short statements take a slower path: {}", obstacle.get());
      this.scheduler = new VirtualThreadScheduler();
      this.loops = EventLoops.portable("sockets");
    } else {
      InlineScheduler inline = InlineScheduler.start();
      this.scheduler = inline;
      this.loops = inline.loops();
    }
    this.failure = scheduler.failure();
    this.clock = new SystemClock(failure);
    this.repair = new StoreRepair(configuration.data(), EncryptedDisk.over(disk, ring()), clock);
    this.audit = openAuditLog(configuration, clock, metrics);
    this.transport =
        Listeners.open(
            "RPC",
            configuration.rpc(),
            () ->
                new NettyTransport(
                    new TransportConfiguration(
                        configuration.rpc(),
                        CONNECT_TIMEOUT,
                        tls == null ? null : tls.rpcServer(),
                        tls == null ? null : tls.rpcClient(),
                        new RpcAccess(tls, audit, scheduler)),
                    clock,
                    routes == null ? addresses : routes,
                    loops));
    this.sql =
        Listeners.open(
            "SQL",
            configuration.sql(),
            () ->
                new SqlServer(
                    killed == null ? configuration.sql() : killed.sqlAddress(),
                    configuration.trust(),
                    tls == null ? null : tls.sqlServer(),
                    random,
                    configuration.logins(),
                    audit,
                    scheduler,
                    loops));
    this.console =
        Listeners.open(
            "HTTP",
            configuration.http(),
            () ->
                killed != null
                    ? killed.console.reusedWith(metrics)
                    : new Console(
                        configuration.http(),
                        tls == null ? null : tls.sqlServer(),
                        configuration.trust(),
                        metrics));
    console.watchFailure(failure);
    Advertised told = configuration.advertised();
    this.self =
        new NodeDescriptor(
            new NodeId(0),
            Listeners.advertised(configuration.rpc(), told.rpc(), transport::port),
            Listeners.advertised(configuration.sql(), told.sql(), sql::port),
            Listeners.advertised(configuration.http(), told.http(), console::port),
            Version.NUMBER);
    this.renewal = certificates == null ? null : follow(certificates);
    this.hasFixedRoutes = routes != null;
    this.exchange =
        new AddressExchange(
            transport, transport::probe, addresses, disk, clock, configuration.join());
    this.membership =
        new Membership(
            transport,
            new IdentityFile(disk),
            new KnownClusterFile(disk),
            exchange,
            clock,
            scheduler,
            random,
            self,
            configuration.join(),
            new NodeDiagnostics(configuration, metrics, this::node, scheduler::threads)::collect);
    StoreEncryption keys = encryption;
    if (keys != null) {
      membership.encrypted(() -> rotate(keys));
    }
  }

  private @Nullable KeyRing ring() {
    return encryption == null ? null : encryption.ring();
  }

  private static ClusterReply rotate(StoreEncryption keys) {
    try {
      keys.rotate();
      return new ClusterReply.Done();
    } catch (IOException e) {
      return new ClusterReply.Refused("the key was not rotated: " + FileFailures.reason(e));
    }
  }

  private static @Nullable CertificateWatch watchOf(NodeConfiguration configuration) {
    Certificates first = configuration.certificates();
    return first == null ? null : new CertificateWatch(first, configuration.data());
  }

  private PeriodicTask follow(CertificateWatch watch) {
    metrics.source(CertificateMetrics.of(watch));
    watch.tls().whenOwnIsRevoked(console::endSessions);
    String rpc = self.rpcAddress();
    PeriodicTask task = watch.task(clock, rpc.isEmpty() ? "" : HostAndPort.parse(rpc).host());
    task.wake();
    task.start(scheduler);
    return task;
  }

  private static AuditLog openAuditLog(
      NodeConfiguration configuration, SystemClock clock, Metrics metrics) throws IOException {
    AuditSettings settings = configuration.audit();
    if (settings.bytesMax() == 0) {
      return AuditLog.OFF;
    }
    Path directory = settings.directoryFor(configuration.data());
    // An existing directory may be shared with other programs, as /var/log is.
    if (!Files.exists(directory)) {
      PrivateDirectory.prepare(directory);
    }
    RotatingAuditLog log =
        new RotatingAuditLog(new FileDisk(directory), clock, settings.bytesMax());
    metrics.gauge(
        "massif_audit_lost_events", "Audit events that could not be written", log::lostEvents);
    return log;
  }

  /// Binds the ports and goes on in the background.
  public static NodeProcess start(NodeConfiguration configuration) {
    return start(configuration, null);
  }

  /// @param routes where the other nodes listen, for a node that must not look for them at the
  ///   addresses that the cluster has stored
  public static NodeProcess start(NodeConfiguration configuration, @Nullable AddressBook routes) {
    return start(configuration, routes, null, null);
  }

  private static NodeProcess start(
      NodeConfiguration configuration,
      @Nullable AddressBook routes,
      @Nullable NodeNetworkFaults cable,
      @Nullable NodeProcess killed) {
    try {
      NodeProcess process = new NodeProcess(configuration, routes, cable, killed);
      configuration.memory().log();
      var _ =
          process
              .membership
              .start()
              .thenAccept(
                  identity -> process.scheduler.spawn("start", () -> process.run(identity)));
      return process;
    } catch (IOException e) {
      throw new UncheckedIOException(
          "cannot use " + configuration.data() + ": " + FileFailures.reason(e), e);
    }
  }

  /// A node of the demo, whose messages pass through `cable`.
  public static NodeProcess startBehind(NodeNetworkFaults cable, NodeConfiguration configuration) {
    return start(configuration, null, cable, null);
  }

  private void run(Identity identity) {
    try {
      Optional<MigrationGate> migration =
          MigrationGate.of(identity, disk, addresses, transport, clock);
      gate = migration.orElse(null);
      migration.ifPresent(membership::waitAt);
      sql.setStartingReason(this::starting);
      console.watch(this::trouble);
      if (!hasFixedRoutes) {
        exchange.prepare(identity, numbered(identity.self()));
      }
      // Drivers bring a busy pool back to a restarted node. Its first statements would hold their
      // locks for as long as the planner takes to load.
      boolean rejoins =
          hasRunBefore && Math.max(identity.founders().size(), configuration.join().size()) > 1;
      CompletableFuture<Void> planner =
          rejoins ? PlannerWarmUp.begin() : CompletableFuture.completedFuture(null);
      NodeDescriptor own = whileOpen(() -> meetMembers(identity));
      if (migration.isPresent()
          && !migration.get().await(() -> closed || failure.reason() != null)) {
        return;
      }
      Node member = whileOpen(() -> open(identity, own));
      planner.join();
      Readiness start = Objects.requireNonNull(readiness);
      sql.setStartingReason(start::starting);
      if (configuration.acceptsClock()) {
        member.acceptClock();
      }

      member.start();
      member.repairs().start();
      scheduler.spawn(
          "store-repair", scheduler.vital(() -> repair.watch(member.repairs(), this::fail)));
      membership.serve(member, undo -> drainOnRequest(member, undo));
      member.awaitReady();
      member.awaitSettings();
      CatalogMigration.await(member, member.services().clock(), () -> closed);
      sql.serve(
          member.services(),
          member.directory(),
          configuration.memory().cacheBytes(),
          /* durable= */ true);
      NodeDescriptor numbered = numbered(identity.self());
      console.show(new Console.View(numbered, member, Objects.requireNonNull(sql.logins()), audit));
      LOG.info("serving SQL: node={}", identity.self());
      // Drivers move their connections here once they are told, as load balancers do by `/health`.
      start.catchUp(() -> {
        member.directory().serve(configuration.advertised().locality().zone());
        ready.complete(identity.self());
      });
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (IOException | RuntimeException | Error e) {
      LOG.error("the node cannot start", e);
      fail(String.valueOf(e.getMessage()));
    }
  }

  private Optional<String> trouble() {
    if (failure.reason() != null) {
      return Optional.of("the node has failed");
    }
    if (stopping) {
      return Optional.of("the node is shutting down");
    }
    if (certificates != null && certificates.tls().isRevoked()) {
      return Optional.of("the certificate of the node is revoked");
    }
    Readiness present = readiness;
    return present == null ? Optional.of(starting()) : present.trouble();
  }

  private String starting() {
    MigrationGate pending = gate;
    return pending == null ? "the node is starting" : pending.waitsFor();
  }

  private ClusterReply drainOnRequest(Node member, boolean undo) throws InterruptedException {
    Drain present = Objects.requireNonNull(drain);
    if (stopping) {
      return new ClusterReply.Refused("the node is shutting down");
    }
    if (undo) {
      present.undo();
      return new ClusterReply.Done();
    }
    return switch (present.run(member.settings().get(MemberSettings.DRAIN_TIMEOUT), HAND_OVER)) {
      case DRAINED -> new ClusterReply.Done();
      case KEEPS_LEASES ->
          new ClusterReply.Refused(
              "the node has no sessions any more, but no other node has taken some of its leases;"
                  + " the drain goes on");
      case UNDONE -> new ClusterReply.Refused("the drain was undone");
    };
  }

  /// The node's own default of [MemberSettings#DRAIN_TIMEOUT].
  public void drainTimeout(Duration timeout) {
    life.lock();
    try {
      drainTimeout = timeout;
      if (node != null) {
        node.settings().override(MemberSettings.DRAIN_TIMEOUT, timeout);
      }
    } finally {
      life.unlock();
    }
  }

  private interface StartStep<T> {
    T run() throws IOException;
  }

  /// Runs a step that writes to the directory, which another process may own after [#close].
  private <T> T whileOpen(StartStep<T> step) throws IOException {
    life.lock();
    try {
      if (closed) {
        throw new IllegalStateException("closed while starting");
      }
      return step.run();
    } finally {
      life.unlock();
    }
  }

  /// Lets the members find this node, and returns its descriptor. An earlier release ignores all
  /// that this writes.
  private NodeDescriptor meetMembers(Identity identity) throws IOException {
    if (hasFixedRoutes) {
      addresses.learn(identity.founders());
    }
    NodeDescriptor own = hasFixedRoutes ? numbered(identity.self()) : exchange.claim(random);
    MigrationGate pending = gate;
    if (pending != null) {
      transport.followActiveVersion(pending::active, _ -> {});
    }
    transport.becomeMember(identity.clusterId(), identity.self());
    if (!hasFixedRoutes) {
      exchange.start(scheduler, this::standings, this::stopAsCopy);
    }
    return own;
  }

  private Map<NodeId, NodeStanding> standings() {
    Node member = node;
    return member == null ? Map.of() : member.standings();
  }

  private Node open(Identity identity, NodeDescriptor own) throws IOException {
    MigrationGate pending = gate;
    if (pending != null) {
      pending.pass();
    }
    format.mark(StoreFormat.LEAST_WRITTEN);
    RocksEngine opened = repair.open(configuration.memory().engine(), ring());
    engine = opened;
    tracer = configuration.telemetry().traces().open(identity);
    Node member =
        new Node(
            new NodeSeams(
                clock,
                random,
                scheduler,
                cable == null ? transport : cable.around(transport),
                EncryptedDisk.over(disk, ring()),
                opened,
                tracer,
                new NodeDestinations(configuration.backupDirectories()),
                new JdbcPublishers()),
            identity,
            own,
            addresses,
            settings(configuration),
            metrics,
            (message, cause) -> {
              LOG.error("the store stops: {}", message, cause);
              fail(repair.explain(message));
              if (cause instanceof Error) {
                failure.threadDied();
              }
            });
    member.version().keepIn(format);
    if (encryption != null) {
      startRewrite(encryption, opened, member);
    }
    transport.followActiveVersion(member.version()::active, member.version()::learn);
    NodeGauges.register(metrics, member, sql::connections, configuration.memory().shared());
    metrics.source(sql.traffic());
    reportLimits();
    member.diskWatch().quota(diskQuota);
    member.diskWatch().start(scheduler);
    member.settings().override(MemberSettings.DRAIN_TIMEOUT, drainTimeout);
    Drain ofMember = new Drain(member, Sessions.of(sql), clock, scheduler);
    drain = ofMember;
    readiness = new Readiness(member, ofMember::isDraining, clock, hasRunBefore);
    node = member;
    return member;
  }

  private void startRewrite(StoreEncryption keys, RocksEngine opened, Node member)
      throws IOException {
    EngineRewrite files = new EngineRewrite(opened, configuration.data(), keys.ring(), clock);
    rewrite = files;
    member
        .condition()
        .setEncryption(() -> new NodeEncryption(keys.storeKeyId(), files.plainBytes()));
    files.start(scheduler);
  }

  private boolean isEncrypted() {
    EngineRewrite files = rewrite;
    return files != null && files.plainBytes() == 0;
  }

  private void reportLimits() {
    metrics.gauge(
        "massif_sql_connections_max",
        "SQL sessions that the node admits",
        configuration.logins()::maxConnections);
    metrics.gauge(
        "massif_store_encrypted",
        "1 if the node has a store key and no plain files are left, else 0",
        () -> isEncrypted() ? 1 : 0);
  }

  public void diskQuota(long bytes) {
    life.lock();
    try {
      diskQuota = bytes;
      if (node != null) {
        node.diskWatch().quota(bytes);
      }
    } finally {
      life.unlock();
    }
  }

  private static NodeSettings settings(NodeConfiguration configuration) {
    NodeMemory memory = configuration.memory();
    return NodeSettings.DEFAULT
        .withRangeSplitBytes(configuration.rangeSplitBytes())
        .withSlowStatementMillis(configuration.telemetry().slowStatementMillis())
        .withQueryMemoryBytes(memory.queryBytes())
        .withLoop(LoopSettings.DEFAULT.withLease(configuration.leases()))
        .withRows(RowCacheSettings.DEFAULT.withBytesMax(memory.rowCacheBytes()))
        .withMvcc(MvccSettings.DEFAULT.withGcTtl(configuration.gcTtl()))
        .withAllocator(AllocatorSettings.DEFAULT.withDeadAfter(configuration.deadAfter()));
  }

  private NodeDescriptor numbered(NodeId number) {
    return new NodeDescriptor(
            number,
            self.rpcAddress(),
            self.sqlAddress(),
            self.httpAddress(),
            self.version(),
            configuration.advertised().locality())
        .with(LocalRules.withFingerprint());
  }

  /// Cuts the node off at once, since the process may take seconds to end.
  private void stopAsCopy(String reason) {
    LOG.error("the node stops: {}", reason);
    fail(reason);
    transport.close();
  }

  private void fail(String message) {
    failure.report(message);
    IllegalStateException reason = new IllegalStateException(message);
    membership.fail(reason);
    ready.completeExceptionally(reason);
  }

  /// Completes with the node's number when SQL is served.
  public CompletableFuture<NodeId> ready() {
    return ready;
  }

  /// Blocks until the node cannot go on, and tells why.
  public String awaitFailure() {
    return failure.await();
  }

  /// Whether the node found a corrupt file that a restart may repair.
  public boolean wantsRestart() {
    return repair.wantsRestart();
  }

  /// Null until it is a member of a cluster.
  public @Nullable Node node() {
    return node;
  }

  public NodeId nodeId() {
    return ready.join();
  }

  /// Serves an SQL client of this process.
  public void accept(Channel client) {
    sql.accept(client);
  }

  public String sqlAddress() {
    return self.sqlAddress();
  }

  public String rpcAddress() {
    return self.rpcAddress();
  }

  public String httpAddress() {
    return self.httpAddress();
  }

  /// Initialises the cluster through this node, as `massif init` does. Blocks.
  public void initialise(String password) {
    initialise(password, FirstSettings.DEFAULT);
  }

  /// @param first has no effect on a cluster that was initialised before
  public void initialise(String password, FirstSettings first) {
    membership.initialiseHere(
        password, Objects.requireNonNullElse(first.isolation(), ""), first.version().toString());
  }

  /// Drains and stops. Open transactions get a short grace; what was acknowledged stays.
  @Override
  public void close() {
    close(CLOSE_LIMIT);
  }

  private void close(Duration limit) {
    life.lock();
    try {
      if (!closed) {
        closed = true;
        failure.expectStop();
        stop(limit);
      }
      console.close();
    } finally {
      life.unlock();
    }
  }

  /// Clients and peers lose the node at once, as in a crash: it hands over no lease. Only the HTTP
  /// port stays open, until [#close] or for [#restart].
  public void kill() {
    life.lock();
    try {
      if (!closed) {
        closed = true;
        failure.expectStop();
        console.nodeWasKilled();
        transport.close();
        sql.abort();
        release(Node::close);
      }
    } finally {
      life.unlock();
    }
  }

  /// Restarts a killed node on the same ports.
  public NodeProcess restart() {
    return start(configuration, null, cable, this);
  }

  /// Lets the SQL clients wait, or serves them again.
  public void holdClients(boolean hold) {
    sql.hold(hold);
  }

  public Console console() {
    return console;
  }

  /// As [#close], but open transactions get the time of `drain.timeout`.
  public void shutDown() {
    Node member = node;
    close(member == null ? CLOSE_LIMIT : member.settings().get(MemberSettings.DRAIN_TIMEOUT));
  }

  private void stop(Duration limit) {
    LOG.info("stopping");
    stopping = true;
    console.watch(this::trouble);
    Drain present = drain;
    try {
      if (present != null) {
        var _ = present.run(limit, HAND_OVER_AT_STOP);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    sql.close();
    console.close();
    release(member -> {
      member.leave();
      exchange.takeLeave();
    });
  }

  private void release(Consumer<Node> end) {
    if (renewal != null) {
      renewal.close();
    }
    exchange.close();
    repair.close();
    if (drain != null && readiness != null) {
      drain.close();
      readiness.close();
    }
    if (node != null) {
      end.accept(node);
    }
    transport.close();
    loops.close();
    if (rewrite != null) {
      rewrite.close();
    }
    if (engine != null) {
      repair.awaitReaders(engine);
      close(engine);
    }
    tracer.close();
    audit.close();
    clock.close();
  }

  /// Only logs a failure, such as a full disk: unflushed writes are in the Raft log.
  private static void close(Engine engine) {
    try {
      engine.close();
    } catch (EngineFailure e) {
      LOG.warn("{}", e.getMessage());
    }
  }
}
