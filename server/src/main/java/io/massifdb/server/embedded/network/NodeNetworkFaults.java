package io.massifdb.server.embedded.network;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Connections;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.seam.TransportException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// Stands between a node and its real transport, and on demand drops or holds back all messages
/// from and to other nodes. Thread-safe.
public final class NodeNetworkFaults {
  /// Further messages are dropped, as by a full socket.
  private static final int HELD_MAX = 4096;

  private final Queue<Runnable> held = new ArrayDeque<>();
  private final Set<NodeId> cutPeers = ConcurrentHashMap.newKeySet();
  private volatile State state = State.CONNECTED;

  private enum State {
    CONNECTED,
    HOLDING,
    CUT
  }

  public synchronized void hold() {
    state = State.HOLDING;
  }

  public synchronized void cut() {
    state = State.CUT;
    held.clear();
  }

  /// Drops only the messages from and to one other node.
  public void cutFrom(NodeId peer) {
    cutPeers.add(peer);
  }

  /// Delivers held messages first.
  public void connect() {
    cutPeers.clear();
    while (true) {
      Runnable next;
      synchronized (this) {
        next = held.poll();
        if (next == null) {
          state = State.CONNECTED;
          return;
        }
      }
      next.run();
    }
  }

  private void pass(NodeId peer, Runnable message) {
    if (cutPeers.contains(peer) || (state != State.CONNECTED && intercept(message))) {
      return;
    }
    message.run();
  }

  private synchronized boolean intercept(Runnable message) {
    if (state == State.HOLDING && held.size() < HELD_MAX) {
      held.add(message);
    }
    return state != State.CONNECTED;
  }

  /// The transport that the node is to use in place of `real`.
  public Transport around(Transport real) {
    return new Wrapped(real);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // Each outcome is passed to the caller's future
  private final class Wrapped implements Transport {
    private final Transport real;

    Wrapped(Transport real) {
      this.real = real;
    }

    @Override
    public NodeId self() {
      return real.self();
    }

    @Override
    public void register(Channel channel, Handler handler) {
      real.register(
          channel,
          (from, payload, reply) -> {
            if (isOpenTo(from)) {
              handler.handle(from, payload, reply);
            } else {
              pass(from, () -> handler.handle(from, payload, reply));
            }
          });
    }

    private boolean isOpenTo(NodeId peer) {
      return (state == State.CONNECTED && !cutPeers.contains(peer)) || peer.equals(self());
    }

    @Override
    public CompletableFuture<byte[]> call(
        NodeId to, Channel channel, byte[] payload, Duration timeout) {
      if (isOpenTo(to)) {
        return real.call(to, channel, payload, timeout);
      }
      CompletableFuture<byte[]> answer = new CompletableFuture<>();
      CompletableFuture.delayedExecutor(timeout.toNanos(), TimeUnit.NANOSECONDS)
          .execute(() ->
              answer.completeExceptionally(new TransportException("no answer from " + to, true)));
      pass(
          to,
          () -> {
            if (!answer.isDone()) {
              real.call(to, channel, payload, timeout)
                  .whenComplete((bytes, failure) -> {
                    if (failure == null) {
                      answer.complete(bytes);
                    } else {
                      answer.completeExceptionally(failure);
                    }
                  });
            }
          });
      return answer;
    }

    @Override
    public void send(NodeId to, Channel channel, byte[] payload) {
      if (isOpenTo(to)) {
        real.send(to, channel, payload);
      } else {
        pass(to, () -> real.send(to, channel, payload));
      }
    }

    @Override
    public Connections connections() {
      return real.connections();
    }

    @Override
    public void close() {
      real.close();
    }
  }
}
