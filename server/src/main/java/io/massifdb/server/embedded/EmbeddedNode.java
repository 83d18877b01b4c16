package io.massifdb.server.embedded;

import io.massifdb.cluster.membership.Identity;
import io.massifdb.cluster.membership.NodeAddresses;
import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.rangestore.mvcc.RowCacheSettings;
import io.massifdb.server.console.Console;
import io.massifdb.server.embedded.network.InProcessNetwork;
import io.massifdb.server.embedded.storage.BorrowedEngine;
import io.massifdb.server.embedded.storage.NodeStorage;
import io.massifdb.server.gateway.SqlServer;
import io.massifdb.server.login.LoginSettings;
import io.massifdb.server.memory.NodeMemory;
import io.massifdb.server.node.Node;
import io.massifdb.server.node.NodeGauges;
import io.massifdb.server.node.NodeSeams;
import io.massifdb.server.node.NodeSettings;
import io.massifdb.server.seam.DeepStackScheduler;
import io.massifdb.server.seam.JdbcPublishers;
import io.massifdb.server.seam.SecureRandomSource;
import io.massifdb.server.seam.SystemClock;
import io.massifdb.server.seam.archive.DirectoryRules;
import io.massifdb.server.seam.archive.NodeDestinations;
import io.massifdb.sqlengine.state.audit.AuditLog;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One run of a node inside an application, from its start until it is killed or closed. It
/// corresponds to [io.massifdb.server.process.NodeProcess], but uses an [InProcessNetwork] and is
/// given its identity. Thread-safe.
final class EmbeddedNode {
  private static final Logger LOG = LoggerFactory.getLogger(EmbeddedNode.class);
  private static final Duration RETRY = Duration.ofMillis(10);

  private final DeepStackScheduler scheduler = new DeepStackScheduler();
  private final Set<InProcessChannel> clients = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Void> failure = new CompletableFuture<>();

  /// The actions that close the node's parts, the last opened first.
  private final Deque<Runnable> opened = new ArrayDeque<>();

  private final Transport transport;
  private final SqlServer sql;
  private final Node node;
  private final Runnable beginServing;
  private final boolean hasFileSystem;

  /// It has loaded the catalog, without which no login finds its database.
  private boolean ready;

  private boolean paused;
  private boolean stopped;

  /// Opens the node; nothing runs before [#start].
  EmbeddedNode(
      Identity identity,
      NodeDescriptor self,
      List<NodeDescriptor> members,
      NodeStorage storage,
      InProcessNetwork network,
      NodeMemory memory)
      throws IOException {
    try {
      SystemClock clock = new SystemClock();
      opened.push(clock::close);
      AuditLog audit = storage.openAuditLog(clock);
      opened.push(audit::close);
      Engine engine = new BorrowedEngine(storage.engine());
      opened.push(engine::close);
      transport = network.attach(self.id(), clock);
      opened.push(transport::close);
      SecureRandomSource random = new SecureRandomSource();
      Metrics metrics = new Metrics();
      NodeAddresses addresses = new NodeAddresses();
      addresses.setInThisProcess(members);
      node =
          new Node(
              new NodeSeams(clock, random, scheduler, transport, storage.disk(), engine)
                  .with(new NodeDestinations(DirectoryRules.ANYWHERE))
                  .with(new JdbcPublishers()),
              identity,
              self,
              addresses,
              NodeSettings.DEFAULT
                  .withQueryMemoryBytes(memory.queryBytes())
                  .withRows(RowCacheSettings.DEFAULT.withBytesMax(memory.rowCacheBytes())),
              metrics,
              this::storeFailed);
      opened.push(node::close);
      hasFileSystem = storage.disk().space().isPresent();
      // The nodes share one clock and have no operator, so even very old data must open.
      node.acceptClock();
      node.version().finalizeByItself();
      node.catalog().locks().ruleOutEarlierCommits();
      sql =
          new SqlServer(
              self.sqlAddress(), true, null, random, LoginSettings.DEFAULT, audit, scheduler, null);
      opened.push(sql::abort);
      Console console = new Console(self.httpAddress(), null, true, metrics);
      opened.push(console::close);
      console.watch(node.health()::trouble);
      NodeGauges.register(metrics, node, sql::connections, /* sharesProcess= */ true);
      metrics.source(sql.traffic());
      beginServing =
          () -> {
            node.directory().serve(self.locality().zone());
            sql.serve(node.services(), node.directory(), storage.cacheBytes(), hasFileSystem);
            console.show(new Console.View(self, node, Objects.requireNonNull(sql.logins()), audit));
          };
    } catch (Exception | LinkageError e) {
      closeAll();
      throw e;
    }
  }

  private void storeFailed(String message, Throwable cause) {
    LOG.error("the store stops: {}", message, cause);
    failure.completeExceptionally(new IllegalStateException(message, cause));
  }

  void start() {
    node.start();
    if (hasFileSystem) {
      node.repairs().guardDisk();
    }
  }

  Node node() {
    return node;
  }

  /// Repeats a step on threads of the node until it succeeds, or the node's store fails.
  void repeat(OperationDeadline patience, Runnable step) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    attempt(step, done);
    try {
      patience.await(CompletableFuture.anyOf(done, failure));
    } finally {
      done.cancel(false);
    }
  }

  private void attempt(Runnable step, CompletableFuture<Void> done) {
    scheduler.spawn(
        "control",
        () -> {
          while (!done.isDone() && !isKilled()) {
            try {
              step.run();
              done.complete(null);
            } catch (RuntimeException e) {
              LOG.debug("{} tries again", node.id(), e);
              LockSupport.parkNanos(RETRY.toNanos());
            } catch (Error e) {
              // The application's libraries may not fit, and it must not wait for its deadline.
              done.completeExceptionally(e);
              throw e;
            }
          }
        });
  }

  /// Returns when the node has reached the system range, the oracle and the catalog.
  void awaitServing(OperationDeadline patience) {
    repeat(patience, this::catchUp);
  }

  /// For a node that cannot reach the others yet: it takes clients as soon as it can.
  void serveLater() {
    attempt(this::catchUp, new CompletableFuture<>());
  }

  private void catchUp() {
    node.catalog().refresh();
    node.readSettings();
    synchronized (this) {
      if (!ready) {
        node.markReady();
        beginServing.run();
        ready = true;
      }
    }
  }

  /// Ends all sessions, those of the SQL listener too, and waits for that.
  void endSessions(Duration limit) {
    sql.terminateAll(limit);
    if (sql.connections() > 0) {
      throw new IllegalStateException("a session of " + node.id() + " does not end");
    }
  }

  synchronized Socket connect() throws IOException {
    if (stopped || paused) {
      throw new IOException(node.id() + (stopped ? " is killed" : " is paused"));
    }
    if (!ready) {
      throw new IOException(node.id() + " is starting");
    }
    InProcessChannel channel = new InProcessChannel();
    sql.accept(channel);
    clients.add(channel);
    var _ = channel.closeFuture().addListener(_ -> clients.remove(channel));
    return new InProcessSocket(channel);
  }

  synchronized boolean isRunning() {
    return !paused && !stopped;
  }

  synchronized boolean isKilled() {
    return stopped;
  }

  /// Holds back the bytes from and to its clients, or lets them go.
  synchronized void holdClients(boolean hold) {
    paused = hold;
    clients.forEach(client -> client.hold(hold));
  }

  void dropClients() {
    clients.forEach(InProcessChannel::sever);
  }

  /// Clients and peers lose the node at once; what it does while it stops reaches neither. Its
  /// storage is left as after a crash of the process.
  void kill() {
    synchronized (this) {
      if (stopped) {
        return;
      }
      stopped = true;
      paused = false;
    }
    scheduler.abandon();
    transport.close();
    dropClients();
    closeAll();
    scheduler.interruptAll();
  }

  /// Lets sessions end while the cluster still runs, before [#kill].
  void closeSessions() {
    dropClients();
    sql.close();
    node.writeBackSequences();
  }

  private void closeAll() {
    for (Runnable close = opened.poll(); close != null; close = opened.poll()) {
      close.run();
    }
  }
}
