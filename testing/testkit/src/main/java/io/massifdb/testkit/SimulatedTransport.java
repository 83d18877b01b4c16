package io.massifdb.testkit;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Connections;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.seam.TransportException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;

/// One node's end of the [SimulatedNetwork].
public final class SimulatedTransport implements Transport {
  private final NodeId self;
  private final SimulatedNetwork network;
  private final SimulatedScheduler scheduler;
  private final VirtualClock clock;
  private final Map<Channel, Handler> handlers = new EnumMap<>(Channel.class);
  private final Set<Call> pending = new LinkedHashSet<>();
  private Predicate<NodeId> knowsAddress = _ -> true;
  private boolean closed;

  SimulatedTransport(
      NodeId self, SimulatedNetwork network, SimulatedScheduler scheduler, VirtualClock clock) {
    this.self = self;
    this.network = network;
    this.scheduler = scheduler;
    this.clock = clock;
  }

  /// From now on a message arrives only if its node listens at the address that `book` has for it.
  /// Another node at that address refuses it, as the greeting of a real connection makes it do.
  public void routeBy(Function<NodeId, Optional<String>> book) {
    knowsAddress = node -> book.apply(node).map(network::listenerAt).equals(Optional.of(node));
  }

  /// Calls whoever listens at an address, on the channel CLUSTER.
  public CompletableFuture<byte[]> probe(String address, byte[] payload, Duration timeout) {
    NodeId listener = network.listenerAt(address);
    return listener == null
        ? refused(address + " cannot be reached")
        : carry(listener, Channel.CLUSTER, payload, timeout);
  }

  private static CompletableFuture<byte[]> refused(String message) {
    return CompletableFuture.failedFuture(new TransportException(message, false));
  }

  @Override
  public NodeId self() {
    return self;
  }

  @Override
  public void register(Channel channel, Handler handler) {
    handlers.put(channel, handler);
  }

  @Override
  public void send(NodeId to, Channel channel, byte[] payload) {
    if (!closed && knowsAddress.test(to)) {
      network.carry(
          self,
          to,
          channel,
          true,
          receiver -> receiver.handle(self, channel, payload, NoReply.INSTANCE));
    }
  }

  @Override
  public CompletableFuture<byte[]> call(
      NodeId to, Channel channel, byte[] payload, Duration timeout) {
    return knowsAddress.test(to)
        ? carry(to, channel, payload, timeout)
        : refused(to + " is not at its known address");
  }

  private CompletableFuture<byte[]> carry(
      NodeId to, Channel channel, byte[] payload, Duration timeout) {
    if (closed) {
      return refused("transport closed");
    }
    CompletableFuture<byte[]> answer = new CompletableFuture<>();
    Call call = new Call(to, channel, answer);
    call.timer =
        clock.schedule(
            timeout,
            () ->
                answer.completeExceptionally(
                    new TransportException("no answer from " + to + " in time", true)));
    pending.add(call);
    var _ =
        answer.whenComplete((_, _) -> {
          pending.remove(call);
          if (answer.isCancelled()) {
            call.timer.cancel();
          }
        });
    network.carry(
        self,
        to,
        channel,
        false,
        receiver -> receiver.handle(self, channel, payload, call.reply()));
    return answer;
  }

  private void handle(NodeId from, Channel channel, byte[] payload, Reply reply) {
    scheduler.run(() -> {
      network.note(from, self, channel, payload);
      Handler handler = handlers.get(channel);
      if (handler == null || closed) {
        reply.error("nobody listens on " + channel);
      } else {
        handler.handle(from, payload, reply);
      }
    });
  }

  /// Messages that are under way still arrive, as they may on a real network.
  @Override
  public Connections connections() {
    return (member, lane) -> {
      for (Call call : List.copyOf(pending)) {
        if (call.to.equals(member) && call.channel.lane() == lane) {
          call.timer.cancel();
          call.answer.completeExceptionally(
              new TransportException("the connection to " + member + " was given up", true));
        }
      }
    };
  }

  @Override
  public void close() {
    closed = true;
  }

  private enum NoReply implements Reply {
    INSTANCE;

    @Override
    public void ok(byte[] payload) {}

    @Override
    public void error(String message) {}
  }

  private final class Call {
    private final NodeId to;
    private final Channel channel;
    private final CompletableFuture<byte[]> answer;
    private Clock.Timer timer = () -> {};

    Call(NodeId to, Channel channel, CompletableFuture<byte[]> answer) {
      this.to = to;
      this.channel = channel;
      this.answer = answer;
    }

    Reply reply() {
      AtomicBoolean replied = new AtomicBoolean();
      return new Reply() {
        @Override
        public void ok(byte[] payload) {
          back(() -> answer.complete(payload));
        }

        @Override
        public void error(String message) {
          back(() -> answer.completeExceptionally(new TransportException(message, true)));
        }

        private void back(Runnable completion) {
          if (!replied.compareAndSet(false, true)) {
            return;
          }
          network.carry(
              to,
              self,
              channel,
              false,
              _ ->
                  scheduler.run(() -> {
                    timer.cancel();
                    completion.run();
                  }));
        }
      };
    }
  }
}
