package io.massifdb.server.embedded.network;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Connections;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.seam.TransportException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One node's end of an [InProcessNetwork]. Handlers and answers run on its one thread, as they do
/// on an event loop in production. Thread-safe.
final class InProcessTransport implements Transport {
  private static final Logger LOG = LoggerFactory.getLogger(InProcessTransport.class);

  private static final Reply NO_REPLY =
      new Reply() {
        @Override
        public void ok(byte[] payload) {}

        @Override
        public void error(String message) {}
      };

  private final InProcessNetwork network;
  private final NodeId self;
  private final Clock clock;
  private final ExecutorService inbox;
  private final Map<Channel, Handler> handlers = new ConcurrentHashMap<>();
  private final Set<Call> pending = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  InProcessTransport(InProcessNetwork network, NodeId self, Clock clock) {
    this.network = network;
    this.self = self;
    this.clock = clock;
    this.inbox =
        Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("massif-rpc").factory());
  }

  @Override
  public NodeId self() {
    return self;
  }

  @Override
  public void register(Channel channel, Handler handler) {
    if (handlers.putIfAbsent(channel, handler) != null) {
      throw new IllegalStateException("channel " + channel + " has a handler already");
    }
  }

  @Override
  public CompletableFuture<byte[]> call(
      NodeId to, Channel channel, byte[] payload, Duration timeout) {
    InProcessTransport peer = network.find(to);
    if (payload.length > channel.payloadBytesMax()) {
      return refused(Transport.tooLarge(payload));
    }
    if (closed || peer == null) {
      return refused(to + " cannot be reached");
    }
    Call call = new Call(peer, channel.lane());
    Clock.Timer timer;
    try {
      timer = clock.schedule(timeout, () -> call.fail("no answer from " + to + " in time"));
    } catch (RejectedExecutionException _) {
      return refused("transport is closed");
    }
    pending.add(call);
    var _ =
        call.answer.whenComplete((_, _) -> {
          timer.cancel();
          pending.remove(call);
        });
    network.carry(
        new InProcessNetwork.Message(this, peer, () -> peer.handle(self, channel, payload, call)),
        false);
    if (closed || peer.closed) {
      // The pending calls may have been failed before this one was registered.
      call.lose();
    }
    return call.answer;
  }

  private static CompletableFuture<byte[]> refused(String message) {
    return CompletableFuture.failedFuture(new TransportException(message, false));
  }

  @Override
  public void send(NodeId to, Channel channel, byte[] payload) {
    InProcessTransport peer = network.find(to);
    if (peer != null && payload.length <= channel.payloadBytesMax()) {
      Runnable arrival = () -> peer.handle(self, channel, payload, NO_REPLY);
      network.carry(new InProcessNetwork.Message(this, peer, arrival), true);
    }
  }

  /// Called only while this transport is attached.
  void receive(Runnable arrival) {
    inbox.execute(arrival);
  }

  private void handle(NodeId from, Channel channel, byte[] payload, Reply reply) {
    Handler handler = handlers.get(channel);
    if (handler == null || closed) {
      reply.error(self + " does not serve " + channel + " now");
      return;
    }
    try {
      handler.handle(from, payload, reply);
    } catch (RuntimeException e) {
      LOG.debug("a message on {} was not handled", channel, e);
      reply.error(String.valueOf(e.getMessage()));
    }
  }

  /// Fails the calls that wait for these peers.
  void connectionLost(Predicate<NodeId> peers) {
    for (Call call : pending) {
      if (peers.test(call.peer.self)) {
        call.lose();
      }
    }
  }

  @Override
  public Connections connections() {
    return (member, lane) ->
        pending.stream()
            .filter(call -> call.peer.self.equals(member) && call.lane == lane)
            .forEach(Call::lose);
  }

  @Override
  public void close() {
    closed = true;
    network.detach(this);
    inbox.shutdown();
    connectionLost(_ -> true);
  }

  /// A call of this node; the peer answers through it.
  private final class Call implements Reply {
    final InProcessTransport peer;
    final Lane lane;
    final CompletableFuture<byte[]> answer = new CompletableFuture<>();

    Call(InProcessTransport peer, Lane lane) {
      this.peer = peer;
      this.lane = lane;
    }

    @Override
    public void ok(byte[] payload) {
      if (payload.length > PAYLOAD_BYTES_MAX) {
        error(Transport.tooLarge(payload));
      } else {
        back(() -> answer.complete(payload));
      }
    }

    @Override
    public void error(String message) {
      back(() -> fail(message));
    }

    private void back(Runnable arrival) {
      network.carry(new InProcessNetwork.Message(peer, InProcessTransport.this, arrival), false);
    }

    void lose() {
      fail("connection to " + peer.self + " was lost");
    }

    void fail(String message) {
      answer.completeExceptionally(new TransportException(message, true));
    }
  }
}
