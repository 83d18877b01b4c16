package io.massifdb.server.node;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.sqlengine.metrics.Metrics;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;

/** Counts for {@code /metrics} what a node sends to others. Thread-safe. */
final class CountingTransport implements Transport {
  private final Transport transport;
  private final LongAdder calls = new LongAdder();
  private final LongAdder messages = new LongAdder();

  CountingTransport(Transport transport, Metrics metrics) {
    this.transport = transport;
    metrics.counter(
        "massif_node_calls_total", "Calls to other nodes, each with an answer", calls::sum);
    metrics.counter(
        "massif_node_messages_total",
        "Messages to other nodes without an answer, mostly Raft's",
        messages::sum);
  }

  @Override
  public NodeId self() {
    return transport.self();
  }

  @Override
  public void register(Channel channel, Handler handler) {
    transport.register(channel, handler);
  }

  @Override
  public CompletableFuture<byte[]> call(
      NodeId to, Channel channel, byte[] payload, Duration timeout) {
    if (!to.equals(self())) {
      calls.increment();
    }
    return transport.call(to, channel, payload, timeout);
  }

  @Override
  public void send(NodeId to, Channel channel, byte[] payload) {
    if (!to.equals(self())) {
      messages.increment();
    }
    transport.send(to, channel, payload);
  }

  @Override
  public void close() {
    transport.close();
  }
}
