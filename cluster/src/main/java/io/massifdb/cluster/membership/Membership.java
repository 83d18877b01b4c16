package io.massifdb.cluster.membership;

import io.massifdb.cluster.rpc.NettyTransport;
import io.massifdb.cluster.version.EarlierRelease;
import io.massifdb.cluster.version.VersionRange;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.kvapi.seam.Transport.Reply;
import io.massifdb.kvapi.task.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// How a node gets its identity, once in its life:
///
/// ```
/// fresh --(init at any node of the join list)--> that node asks all for their addresses, numbers them and sends
///                                                 each the same Bootstrap                          --> founder
/// fresh --(a node of the join list is a member)-- Join --> registered, numbered                   --> member
/// fresh --(it is, cannot admit anybody yet, and awaits us as founder: we missed the Bootstrap)    --> founder
/// ```
///
/// A founder that started once and comes with an empty directory is another node: the registry
/// tells, or what a member has noted of it ([KnownCluster]).
///
/// The identity is durable before it is acted upon, and a Bootstrap is the same bytes for
/// everybody, so each step can be repeated after a crash of anybody. Thread-safe.
public final class Membership {
  private static final Logger LOG = LoggerFactory.getLogger(Membership.class);
  private static final Duration CALL = Duration.ofSeconds(5);
  private static final Duration CALL_BACK = CALL.dividedBy(2);
  private static final Backoff RETRY = Backoff.constant("membership", Duration.ofMillis(300));
  private static final int BOOTSTRAP_ATTEMPTS = 10;
  private static final Duration DIAGNOSING = Duration.ofSeconds(10);
  private static final Duration FORMING = Duration.ofSeconds(60);

  private final NettyTransport transport;
  private final ClusterCaller caller;
  private final IdentityFile file;
  private final KnownClusterFile knownFile;
  private final AddressExchange exchange;
  private final Clock clock;
  private final Scheduler scheduler;
  private final RandomSource random;
  private final NodeDescriptor self;
  private final List<String> join;
  private final Supplier<Map<String, String>> diagnostics;
  private final CompletableFuture<Identity> identity = new CompletableFuture<>();
  private final CompletableFuture<ClusterService> service = new CompletableFuture<>();
  private final ReentrantLock lock = new ReentrantLock();
  private volatile Drainer drainer = _ -> notRunning();
  private volatile @Nullable Supplier<ClusterReply> keyRotation;
  private volatile @Nullable MigrationGate migration;

  /// Drains this node, or undoes that. Blocks.
  public interface Drainer {
    ClusterReply drain(boolean undo) throws InterruptedException;
  }

  /// @param self this node's addresses; its number is not looked at
  /// @param join RPC addresses of the founders-to-be, this node's among them or not
  /// @param diagnostics this node's part of a debug bundle
  public Membership(
      NettyTransport transport,
      IdentityFile file,
      KnownClusterFile knownFile,
      AddressExchange exchange,
      Clock clock,
      Scheduler scheduler,
      RandomSource random,
      NodeDescriptor self,
      List<String> join,
      Supplier<Map<String, String>> diagnostics) {
    this.transport = transport;
    this.diagnostics = diagnostics;
    this.caller = new ClusterCaller(transport, clock);
    this.file = file;
    this.knownFile = knownFile;
    this.exchange = exchange;
    this.clock = clock;
    this.scheduler = scheduler;
    this.random = random;
    this.self = self;
    this.join = join.contains(self.rpcAddress()) ? List.copyOf(join) : withSelf(join, self);
    transport.register(
        Channel.CLUSTER,
        (_, payload, reply) -> scheduler.spawn("cluster-request", () -> answer(payload, reply)));
  }

  private static List<String> withSelf(List<String> join, NodeDescriptor self) {
    List<String> all = new ArrayList<>(join);
    all.add(self.rpcAddress());
    return List.copyOf(all);
  }

  /// Says that this node's directory is encrypted. Before [#start].
  ///
  /// @param rotation rotates the store key, and may block
  public void encrypted(Supplier<ClusterReply> rotation) {
    keyRotation = rotation;
  }

  /// Reads the identity or looks for a cluster until one takes this node in.
  public CompletableFuture<Identity> start() {
    Optional<Identity> known = file.read();
    if (known.isPresent()) {
      identity.complete(known.get());
    } else {
      scheduler.spawn("find-cluster", this::findCluster);
    }
    return identity;
  }

  /// Lets the gate speak for this node until [#serve].
  public void waitAt(MigrationGate gate) {
    migration = gate;
  }

  /// Starts serving the requests that need a running node.
  public void serve(ClusterService running, Drainer ofNode) {
    drainer = ofNode;
    service.complete(running);
  }

  /// Reports a failed start to all callers that wait for the node.
  public void fail(RuntimeException reason) {
    service.completeExceptionally(reason);
  }

  private void answer(byte[] payload, Reply reply) {
    try {
      reply.ok(ClusterMessageCodec.encode(answer(ClusterMessageCodec.decodeRequest(payload))));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      reply.error("node is stopping");
    } catch (RuntimeException e) {
      LOG.warn("cluster request failed", e);
      reply.error(String.valueOf(e.getMessage()));
    }
  }

  private ClusterReply answer(ClusterRequest request) throws InterruptedException {
    return switch (request) {
      case ClusterRequest.Identify(String address) -> identify(address);
      case ClusterRequest.Exchange it -> exchange.answer(it);
      case ClusterRequest.Bootstrap(var clusterId, var founders) -> bootstrap(clusterId, founders);
      case ClusterRequest.Initialise it -> initialise(it);
      case ClusterRequest.CheckInit _ -> checkInit();
      case ClusterRequest.Join(var candidate) -> admit(candidate);
      case ClusterRequest.Status _ -> service.isDone() ? service.join().status() : notRunning();
      case ClusterRequest.Versions _ -> versions();
      case ClusterRequest.Diagnostics(var node) -> diagnose(node);
      case ClusterRequest.SetStanding(var node, var standing) ->
          service.isDone() ? service.join().setStanding(node, standing) : notRunning();
      case ClusterRequest.MoveReplica(long range, var from, var to) ->
          service.isDone() ? service.join().moveReplica(range, from, to) : notRunning();
      case ClusterRequest.Drain drain -> service.isDone() ? drain(drain) : notRunning();
      case ClusterRequest.RotateKey rotate -> service.isDone() ? rotateKey(rotate) : notRunning();
      case ClusterRequest.Finalize _ ->
          service.isDone() ? service.join().finalizeUpgrade() : notRunning();
      case ClusterRequest.CheckRange check ->
          service.isDone()
              ? service.join().checkRange(check.range(), check.trusted())
              : notRunning();
      case ClusterRequest.MoveLease(long range, var to) ->
          service.isDone() ? service.join().moveLease(range, to) : notRunning();
    };
  }

  private ClusterReply versions() {
    MigrationGate gate = migration;
    if (service.isDone()) {
      return service.join().versions();
    }
    return gate == null ? notRunning() : gate.versions();
  }

  private ClusterReply drain(ClusterRequest.Drain request) throws InterruptedException {
    return request.node().equals(identity.join().self())
        ? drainer.drain(request.undo())
        : caller.call(request.node(), request, ClusterRequest.Drain.TIME_MAX);
  }

  private ClusterReply rotateKey(ClusterRequest.RotateKey request) throws InterruptedException {
    if (!request.node().equals(identity.join().self())) {
      return caller.call(request.node(), request, ClusterRequest.RotateKey.TIME_MAX);
    }
    Supplier<ClusterReply> rotation = keyRotation;
    return rotation == null
        ? new ClusterReply.Refused("the node is not encrypted")
        : rotation.get();
  }

  private ClusterReply diagnose(NodeId node) throws InterruptedException {
    NodeId asked = ClusterRequest.Diagnostics.ASKED_NODE;
    if (node.equals(asked) || (identity.isDone() && node.equals(identity.join().self()))) {
      return new ClusterReply.Diagnostics(diagnostics.get());
    }
    return caller.call(node, new ClusterRequest.Diagnostics(asked), DIAGNOSING);
  }

  private ClusterReply notRunning() {
    if (identity.isDone()) {
      MigrationGate gate = migration;
      return new ClusterReply.Refused(gate == null ? "the node is starting" : gate.waitsFor());
    }
    return new ClusterReply.Refused(
        "the cluster is not initialised yet, or this node has not joined it: run `massif init`, or"
            + " see the node's log");
  }

  private ClusterReply identify(String asker) {
    if (!identity.isDone()) {
      return new ClusterReply.Identified("", self, List.of(), false);
    }
    Identity own = identity.join();
    boolean awaited = awaited(own).stream().anyMatch(founder -> founder.rpcAddress().equals(asker));
    return new ClusterReply.Identified(
        own.clusterId(), self.numbered(own.self()), own.founders(), awaited);
  }

  /// Returns the founders that have not been seen since initialisation.
  private List<NodeDescriptor> awaited(Identity own) {
    KnownCluster known = known();
    return own.founders().stream()
        .filter(founder -> !founder.id().equals(own.self()) && !known.lists(founder))
        .toList();
  }

  private KnownCluster known() {
    return service.isDone() ? service.join().known() : knownFile.read();
  }

  private ClusterReply bootstrap(String clusterId, List<NodeDescriptor> founders) {
    return become(clusterId, founders, null)
        ? new ClusterReply.Bootstrapped()
        : new ClusterReply.Refused(self.rpcAddress() + " is not a founder of " + clusterId);
  }

  /// False when this node belongs to another cluster or is not among the founders.
  private boolean become(
      String clusterId, List<NodeDescriptor> founders, @Nullable NodeId admittedAs) {
    lock.lock();
    try {
      if (identity.isDone()) {
        return identity.join().clusterId().equals(clusterId);
      }
      NodeId number = admittedAs == null ? ownNumber(founders) : admittedAs;
      if (number == null) {
        return false;
      }
      Identity own = new Identity(clusterId, number, founders);
      file.write(own);
      identity.complete(own);
      return true;
    } finally {
      lock.unlock();
    }
  }

  private @Nullable NodeId ownNumber(List<NodeDescriptor> founders) {
    for (NodeDescriptor founder : founders) {
      if (founder.rpcAddress().equals(self.rpcAddress())) {
        return founder.id();
      }
    }
    return null;
  }

  /// As `massif init` at this node. Blocks.
  public void initialiseHere(String password, String defaultIsolation, String postgresVersion) {
    try {
      if (initialise(new ClusterRequest.Initialise(password, defaultIsolation, postgresVersion))
          instanceof ClusterReply.Refused(String message)) {
        throw new IllegalStateException(message);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while initialising", e);
    }
  }

  private ClusterReply checkInit() throws InterruptedException {
    return identity.isDone()
        ? new ClusterReply.InitState(isInitialised(), List.of())
        : new FounderCheck(caller, self.rpcAddress()).check(join);
  }

  private boolean isInitialised() {
    return service.isDone() && service.join().isInitialised();
  }

  private ClusterReply initialise(ClusterRequest.Initialise request) throws InterruptedException {
    String password = request.password();
    boolean member = identity.isDone();
    boolean done = isInitialised();
    if (!member) {
      ClusterReply refusal = form();
      if (refusal != null) {
        return refusal;
      }
    }
    Identity own = identity.join();
    spreadBootstrap(own);
    // Only the first catalog takes a password. An interrupted init may not have written it.
    ClusterService running = service.join();
    running.completeInitialisation(password, request.defaultIsolation(), request.postgresVersion());
    if (!running.isInitialised()) {
      return new ClusterReply.Refused("the node is stopping");
    }
    boolean already =
        done || (password.isEmpty() ? member : !running.isSuperuserPassword(password));
    return new ClusterReply.Initialised(
        own.clusterId(), already, running.defaultIsolation(), running.postgresVersion());
  }

  /// Gathers the nodes of the join list and makes this node the first founder; null when it worked.
  private @Nullable ClusterReply form() throws InterruptedException {
    long deadline = clock.monotonicNanos() + FORMING.toNanos();
    List<NodeDescriptor> founders = new ArrayList<>();
    for (String address : join) {
      ClusterReply reply = identifyUntil(address, deadline);
      switch (reply) {
        case ClusterReply.Identified(var clusterId, var node, var known, boolean awaited) -> {
          if (!clusterId.isEmpty()) {
            if (awaited) {
              become(clusterId, known, null);
            }
            return identity.isDone()
                ? null
                : new ClusterReply.Refused(
                    address + " belongs to cluster " + clusterId + " already");
          }
          // The list may name a node twice, by a host name and by its address.
          if (founders.stream().noneMatch(other -> other.rpcAddress().equals(node.rpcAddress()))) {
            founders.add(node.numbered(new NodeId(founders.size() + 1)));
          }
        }
        case ClusterReply.Refused refused -> {
          return refused;
        }
        case ClusterReply.Bootstrapped _,
            ClusterReply.Exchanged _,
            ClusterReply.Initialised _,
            ClusterReply.InitState _,
            ClusterReply.Joined _,
            ClusterReply.Done _,
            ClusterReply.RangeChecked _,
            ClusterReply.Versions _,
            ClusterReply.Diagnostics _,
            ClusterReply.StatusReport _ ->
            throw new AssertionError("answer to Identify: " + reply);
      }
    }
    byte[] id = new byte[16];
    random.nextBytes(id);
    become(HexFormat.of().formatHex(id), founders, null);
    return null;
  }

  private ClusterReply identifyUntil(String address, long deadlineNanos)
      throws InterruptedException {
    if (address.equals(self.rpcAddress())) {
      return identify(address);
    }
    while (true) {
      ClusterReply reply =
          caller.call(address, new ClusterRequest.Identify(self.rpcAddress()), CALL);
      if (reply instanceof ClusterReply.Identified || clock.monotonicNanos() - deadlineNanos > 0) {
        return reply;
      }
      RETRY.pause(clock);
    }
  }

  /// A founder that misses the bootstrap finds the cluster through its own join list.
  private void spreadBootstrap(Identity own) throws InterruptedException {
    ClusterRequest request = new ClusterRequest.Bootstrap(own.clusterId(), own.founders());
    for (NodeDescriptor founder : awaited(own)) {
      bootstrap(founder.rpcAddress(), request);
    }
  }

  private void bootstrap(String address, ClusterRequest request) throws InterruptedException {
    for (int attempt = 1; ; attempt++) {
      ClusterReply reply = caller.call(address, request, CALL);
      if (!(reply instanceof ClusterReply.Refused(String message))) {
        return;
      }
      if (attempt == BOOTSTRAP_ATTEMPTS) {
        LOG.warn("bootstrap of {}: {}", address, message);
        return;
      }
      RETRY.pause(clock);
    }
  }

  private ClusterReply admit(NodeDescriptor candidate) throws InterruptedException {
    if (!service.isDone()) {
      return notRunning();
    }
    // A member that nobody can call would hold up schema changes and never get a replica.
    if (caller.call(
            candidate.rpcAddress(), new ClusterRequest.Identify(self.rpcAddress()), CALL_BACK)
        instanceof ClusterReply.Refused(String reason)) {
      return new ClusterReply.Refused(FounderCheck.badlyAdvertised("the joining node", reason));
    }
    Identity own = identity.join();
    return service
        .join()
        .admit(candidate, this::isFresh)
        .<ClusterReply>map(admitted ->
            new ClusterReply.Joined(
                own.clusterId(), admitted, own.founders(), service.join().known()))
        .orElseGet(() -> new ClusterReply.Refused(candidate.rpcAddress() + " is a member already"));
  }

  private boolean isFresh(String address) {
    try {
      return caller.call(address, new ClusterRequest.Identify(self.rpcAddress()), CALL)
              instanceof ClusterReply.Identified identified
          && identified.clusterId().isEmpty();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void findCluster() {
    JoinLog log = new JoinLog(clock);
    try {
      while (!identity.isDone() && !transport.isClosed()) {
        for (String address : join) {
          if (!identity.isDone() && !address.equals(self.rpcAddress())) {
            ClusterReply reply = tryJoin(address);
            if (!identity.isDone() && !transport.isClosed()) {
              log.note(address, reply);
            }
          }
        }
        RETRY.pause(clock);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /// Returns the last answer.
  private ClusterReply tryJoin(String address) throws InterruptedException {
    ClusterReply found = caller.call(address, new ClusterRequest.Identify(self.rpcAddress()), CALL);
    if (!(found instanceof ClusterReply.Identified(var clusterId, _, var founders, boolean awaited))
        || clusterId.isEmpty()) {
      return found;
    }
    // As a member, this node would make its oldest version active beside nodes that lack it.
    ClusterReply versions = caller.call(address, new ClusterRequest.Versions(), CALL);
    if (versions instanceof ClusterReply.Versions(int active, _, _)) {
      if (active < VersionRange.THIS_BUILD.oldest()) {
        return new ClusterReply.Refused(
            "the cluster of %s must migrate first. %s".formatted(address, EarlierRelease.STOP_ALL));
      }
    } else if (!awaited) {
      return versions;
    }
    ClusterReply reply = caller.call(address, new ClusterRequest.Join(self), CALL);
    if (reply instanceof ClusterReply.Joined joined) {
      knownFile.write(joined.known());
      become(joined.clusterId(), joined.founders(), joined.node().id());
    } else if (awaited) {
      become(clusterId, founders, null);
      return found;
    }
    return reply;
  }
}
