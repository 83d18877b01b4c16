package io.massifdb.cluster.rpc;

import io.massifdb.cluster.version.VersionRange;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Connections;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.seam.TransportException;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/// The production twin of [Transport]: one outgoing TCP connection per peer and lane, opened on
/// demand and again after a failure; calls and sends travel on it as frames of [FrameCodec],
/// answers come back on the same connection. Incoming connections are greeted first; a peer of
/// another cluster or of unfit format versions is refused, as is one that means another node
/// ([Handshake]).
///
/// Thread-safe. Handlers run on Netty's event loops and must not block.
@SuppressWarnings(
    "FutureReturnValueIgnored") // Netty's futures end in listeners or in channel closing
public final class NettyTransport implements Transport {
  private static final Duration GREETING_TIMEOUT = Duration.ofSeconds(10);

  private final TransportConfiguration configuration;
  private final Clock clock;
  private final AddressBook addresses;
  private final EventLoops eventLoops;
  private final boolean ownsLoops;
  private final Map<Lane, EventLoop> loops = new EnumMap<>(Lane.class);
  private final Map<Channel, Handler> handlers = new EnumMap<>(Channel.class);
  private final Map<Route, Peer> peers = new ConcurrentHashMap<>();
  private final Map<HostAndPort, HostLookup> lookups = new ConcurrentHashMap<>();
  private final AtomicLong probes = new AtomicLong();

  /// Accepted connections. One that is added after the group is closed is closed at once.
  private final ChannelGroup incoming = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);

  private final io.netty.channel.@Nullable Channel listener;
  private final Handshake handshake;
  private final MemberConnections members;
  private final SelfCalls selfCalls = new SelfCalls();
  private volatile boolean closed;

  /// Calls with the same route share a connection.
  private sealed interface Route {}

  private record ToMember(int node, Lane lane) implements Route {}

  private record ToAddress(String address, Lane lane) implements Route {}

  private record Probe(long number) implements Route {}

  /// Binds the listening socket; traffic is handled once [#register] was called for the channels.
  public NettyTransport(TransportConfiguration configuration, Clock clock, AddressBook addresses) {
    this(configuration, clock, addresses, EventLoops.portable("rpc"), true);
  }

  /// Uses the given loops, which the caller must close.
  public NettyTransport(
      TransportConfiguration configuration, Clock clock, AddressBook addresses, EventLoops loops) {
    this(configuration, clock, addresses, loops, false);
  }

  private NettyTransport(
      TransportConfiguration configuration,
      Clock clock,
      AddressBook addresses,
      EventLoops eventLoops,
      boolean ownsLoops) {
    this.configuration = configuration;
    this.clock = clock;
    this.addresses = addresses;
    this.handshake = new Handshake(VersionRange.THIS_BUILD, addresses);
    this.members = new MemberConnections(handshake, configuration.callers(), clock);
    this.eventLoops = eventLoops;
    this.ownsLoops = ownsLoops;
    for (Lane lane : List.of(Lane.RAFT, Lane.KV, Lane.BULK)) {
      // One loop per lane, so that a send to several peers, as Raft does constantly, wakes one
      // thread.
      loops.put(lane, eventLoops.group().next());
    }
    // Probes are rare, so they take no loop's turn from the connections that are busy.
    loops.put(Lane.PROBE, loop(Lane.BULK));
    this.listener = configuration.listen().isEmpty() ? null : bind();
  }

  private io.netty.channel.Channel bind() {
    ServerBootstrap bootstrap =
        new ServerBootstrap()
            .group(eventLoops.group())
            .channelFactory(eventLoops.listeners())
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.SO_KEEPALIVE, true)
            .handler(new PendingSockets(FileLimit.OF_PROCESS.pendingRpc(), GREETING_TIMEOUT))
            .childHandler(
                new ChannelInitializer<SocketChannel>() {
                  @Override
                  protected void initChannel(SocketChannel channel) {
                    FramePipeline.install(channel, configuration.serverTls(), null);
                    channel
                        .pipeline()
                        .addFirst(new TlsMismatch(configuration.serverTls() != null, handshake));
                    incoming.add(channel);
                    FrameOutput output = new FrameOutput(channel);
                    channel.pipeline().addLast(new IncomingConnection(NettyTransport.this, output));
                  }
                });
    try {
      return bootstrap.bind(HostAndPort.parse(configuration.listen()).resolve()).sync().channel();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while binding " + configuration.listen(), e);
    } catch (RuntimeException e) {
      closeOwnLoops();
      throw e;
    }
  }

  public boolean isClosed() {
    return closed;
  }

  public int port() {
    if (listener == null) {
      throw new IllegalStateException("does not listen");
    }
    return ((InetSocketAddress) listener.localAddress()).getPort();
  }

  /// From now on this node is a member; connections made before are greeted anew when they reopen.
  public void becomeMember(String clusterId, NodeId node) {
    handshake.becomeMember(clusterId, node.value());
    peers.values().forEach(Peer::reconnect);
  }

  /// Nodes that do not speak the active version are refused.
  ///
  /// @param heard gets the active version of each member, before any message that was sent under it
  public void followActiveVersion(IntSupplier version, IntConsumer heard) {
    handshake.followActiveVersion(version);
    handshake.reportTo(heard);
  }

  @Override
  public NodeId self() {
    return new NodeId(handshake.node());
  }

  @Override
  public void register(Channel channel, Handler handler) {
    // Registration ends before traffic starts; replacing the map's entry later is not supported.
    if (handlers.put(channel, handler) != null) {
      throw new IllegalStateException("channel " + channel + " has a handler already");
    }
  }

  @Override
  public CompletableFuture<byte[]> call(
      NodeId to, Channel channel, byte[] payload, Duration timeout) {
    if (isSelfWithoutListener(to)) {
      return selfCalls.call(loop(channel.lane()), to, handler(channel), payload, timeout);
    }
    if (closed) {
      return failed("transport is closed");
    }
    return addresses
        .rpcAddress(to)
        .map(address -> peer(to, address, channel.lane()).call(channel, payload, timeout))
        .orElseGet(() -> failed("address of " + to + " is unknown"));
  }

  /// Calls a node whose number is not known yet.
  public CompletableFuture<byte[]> call(
      String address, Channel channel, byte[] payload, Duration timeout) {
    return closed
        ? failed("transport is closed")
        : peer(address, channel.lane()).call(channel, payload, timeout);
  }

  /// Calls whoever listens at an address on the channel CLUSTER, over a connection of its own.
  ///
  /// @param turn chooses among the IP addresses of a host name
  public CompletableFuture<byte[]> probe(
      String address, int turn, byte[] payload, Duration timeout) {
    if (closed) {
      return failed("transport is closed");
    }
    Route route = new Probe(probes.incrementAndGet());
    Peer peer = new Peer(this, address, 0, turn, loop(Channel.CLUSTER.lane()));
    peers.put(route, peer);
    CompletableFuture<byte[]> answer = peer.call(Channel.CLUSTER, payload, timeout);
    answer.whenComplete((_, _) -> {
      peers.remove(route);
      peer.close();
    });
    return answer;
  }

  private static CompletableFuture<byte[]> failed(String message) {
    return CompletableFuture.failedFuture(new TransportException(message, false));
  }

  @Override
  public void send(NodeId to, Channel channel, byte[] payload) {
    if (isSelfWithoutListener(to)) {
      selfCalls.send(loop(channel.lane()), to, handler(channel), payload);
    } else if (!closed) {
      addresses
          .rpcAddress(to)
          .ifPresent(address -> peer(to, address, channel.lane()).send(channel, payload));
    }
  }

  @Override
  public Connections connections() {
    return new Connections() {
      @Override
      public void drop(NodeId member, Lane lane) {
        Peer peer = closed ? null : peers.remove(new ToMember(member.value(), lane));
        if (peer != null) {
          peer.abandon();
        }
      }

      @Override
      public byte @Nullable [] credentials(NodeId member) {
        return members.credentials(member);
      }

      @Override
      public @Nullable String refusal(NodeId member, byte[] credentials) {
        return members.refusal(member, credentials);
      }
    };
  }

  /// Whether any connection to the member has received something since then.
  boolean hasHeard(int member, long sinceNanos) {
    for (Lane lane : Lane.values()) {
      Peer peer = peers.get(new ToMember(member, lane));
      if (peer != null && peer.hasHeard(sinceNanos)) {
        return true;
      }
    }
    return false;
  }

  private boolean isSelfWithoutListener(NodeId node) {
    return listener == null && node.value() != 0 && node.value() == handshake.node();
  }

  private Peer peer(String address, Lane lane) {
    return peers.computeIfAbsent(
        new ToAddress(address, lane), _ -> new Peer(this, address, 0, 0, loop(lane)));
  }

  /// Gives up the connection to the member's former address.
  private Peer peer(NodeId member, String address, Lane lane) {
    Route route = new ToMember(member.value(), lane);
    Peer present = peers.get(route);
    if (present != null && present.address().equals(address)) {
      return present;
    }
    return peers.compute(
        route,
        (_, former) -> {
          if (former != null) {
            if (former.address().equals(address)) {
              return former;
            }
            former.close();
          }
          return new Peer(this, address, member.value(), 0, loop(lane));
        });
  }

  private EventLoop loop(Lane lane) {
    return Objects.requireNonNull(loops.get(lane));
  }

  /// The lanes share a lookup, so that one that is seldom used knows the last address too. Only
  /// probes ask for a later turn.
  HostLookup lookupOf(HostAndPort target, int turn) {
    return turn == 0
        ? lookups.computeIfAbsent(target, _ -> new HostLookup(target, 0, InetAddress::getAllByName))
        : new HostLookup(target, turn, InetAddress::getAllByName);
  }

  @Nullable Handler handler(Channel channel) {
    return handlers.get(channel);
  }

  MemberConnections members() {
    return members;
  }

  Handshake handshake() {
    return handshake;
  }

  TransportConfiguration configuration() {
    return configuration;
  }

  Clock clock() {
    return clock;
  }

  EventLoops loops() {
    return eventLoops;
  }

  @Override
  public void close() {
    closed = true;
    if (listener != null) {
      listener.close().awaitUninterruptibly();
    }
    peers.values().forEach(Peer::close);
    selfCalls.close();
    // An event loop that stops between two checks of its state would leak its sockets.
    incoming.close();
    closeOwnLoops();
  }

  private void closeOwnLoops() {
    if (ownsLoops) {
      eventLoops.close();
    }
  }
}
