package io.massifdb.server.metrics;

import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.cluster.metrics.Scrape;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Connections;
import io.massifdb.kvapi.seam.Transport;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// Counts what a node sends to others and receives from them, by channel. Thread-safe.
public final class CountingTransport implements Transport {
  /// Timing every call would cost a read by key several objects. A prime, so that the sample does
  /// not fall in step with the calls of a transaction.
  private static final int TIMED_ONE_IN = 17;

  private final Transport transport;
  private final Clock clock;
  private final Map<Channel, Traffic> channels = new EnumMap<>(Channel.class);

  /// The counters of one channel. It is its own completion callback, which saves an allocation per
  /// call.
  private static final class Traffic implements BiConsumer<byte @Nullable [], @Nullable Throwable> {
    final AtomicLong calls = new AtomicLong();
    final LongAdder messages = new LongAdder();
    final LongAdder failures = new LongAdder();
    final LongAdder sentBytes = new LongAdder();
    final LongAdder answerBytes = new LongAdder();
    final LongAdder receivedBytes = new LongAdder();
    final LongAdder repliedBytes = new LongAdder();
    final @Nullable LongConsumer times;

    Traffic(@Nullable LongConsumer times) {
      this.times = times;
    }

    @Override
    public void accept(byte @Nullable [] answer, @Nullable Throwable failure) {
      if (answer != null) {
        answerBytes.add(answer.length);
      } else if (!(failure instanceof CancellationException)) {
        failures.increment();
      }
    }
  }

  private record CountedReply(Reply reply, LongAdder bytes) implements Reply {
    @Override
    public void ok(byte[] payload) {
      bytes.add(payload.length);
      reply.ok(payload);
    }

    @Override
    public void error(String message) {
      reply.error(message);
    }
  }

  public CountingTransport(Transport transport, Clock clock, Metrics metrics) {
    this.transport = transport;
    this.clock = clock;
    List<Channel> timed = List.of(Channel.KV, Channel.ORACLE, Channel.WALL_CLOCK);
    List<LongConsumer> times =
        metrics.timers(
            "massif_rpc_call_seconds",
            "Time until the answer, of one call in 17; wall_clock is the ping, so the network"
                + " alone",
            "channel",
            timed.stream().map(CountingTransport::label).toList());
    for (Channel channel : Channel.values()) {
      int at = timed.indexOf(channel);
      // Messages are counted before they get an envelope.
      if (!channel.isOfRelay()) {
        channels.put(channel, new Traffic(at < 0 ? null : times.get(at)));
      }
    }
    metrics.source(this::report);
  }

  private static String label(Channel channel) {
    return channel.name().toLowerCase(Locale.ROOT);
  }

  @Override
  public NodeId self() {
    return transport.self();
  }

  @Override
  public void register(Channel channel, Handler handler) {
    Traffic traffic = Objects.requireNonNull(channels.get(channel));
    transport.register(
        channel,
        (from, payload, reply) -> {
          if (from.equals(self())) {
            handler.handle(from, payload, reply);
          } else {
            traffic.receivedBytes.add(payload.length);
            handler.handle(from, payload, new CountedReply(reply, traffic.repliedBytes));
          }
        });
  }

  @Override
  public CompletableFuture<byte[]> call(
      NodeId to, Channel channel, byte[] payload, Duration timeout) {
    Traffic traffic = channels.get(channel);
    if (traffic == null || to.equals(self())) {
      return transport.call(to, channel, payload, timeout);
    }
    traffic.sentBytes.add(payload.length);
    boolean sampled = traffic.calls.getAndIncrement() % TIMED_ONE_IN == 0;
    LongConsumer times = sampled || channel == Channel.WALL_CLOCK ? traffic.times : null;
    long started = times == null ? 0 : clock.monotonicNanos();
    CompletableFuture<byte[]> call = transport.call(to, channel, payload, timeout);
    var _ = call.whenComplete(traffic);
    if (times != null) {
      var _ = call.thenRun(() -> times.accept(clock.monotonicNanos() - started));
    }
    return call;
  }

  @Override
  public void send(NodeId to, Channel channel, byte[] payload) {
    Traffic traffic = channels.get(channel);
    if (traffic != null && !to.equals(self())) {
      traffic.messages.increment();
      traffic.sentBytes.add(payload.length);
    }
    transport.send(to, channel, payload);
  }

  private void report(Scrape scrape) {
    if (!scrape.wants("massif_node") && !scrape.wants("massif_rpc")) {
      return;
    }
    Map<String, Long> calls = byChannel(it -> it.calls.get());
    scrape.counter(
        "massif_node_calls_total",
        "Calls to other nodes, each with an answer",
        calls.values().stream().mapToLong(it -> it).sum());
    scrape.counter(
        "massif_node_messages_total",
        "Messages to other nodes without an answer, mostly Raft's",
        channels.values().stream().mapToLong(it -> it.messages.sum()).sum());
    scrape.counters("massif_rpc_calls_total", "Calls to other nodes", "channel", calls);
    scrape.counters(
        "massif_rpc_failures_total",
        "Calls that were lost, refused or timed out",
        "channel",
        byChannel(it -> it.failures.sum()));
    scrape.counters(
        "massif_rpc_sent_bytes_total",
        "Size of the calls and messages to other nodes",
        "channel",
        byChannel(it -> it.sentBytes.sum()));
    scrape.counters(
        "massif_rpc_answer_bytes_total",
        "Size of the answers to this node's calls",
        "channel",
        byChannel(it -> it.answerBytes.sum()));
    scrape.counters(
        "massif_rpc_received_bytes_total",
        "Size of the calls and messages from other nodes",
        "channel",
        byChannel(it -> it.receivedBytes.sum()));
    scrape.counters(
        "massif_rpc_replied_bytes_total",
        "Size of this node's answers to the calls of others",
        "channel",
        byChannel(it -> it.repliedBytes.sum()));
  }

  private Map<String, Long> byChannel(ToLongFunction<Traffic> value) {
    Map<String, Long> values = new TreeMap<>();
    channels.forEach((channel, traffic) -> values.put(label(channel), value.applyAsLong(traffic)));
    return values;
  }

  @Override
  public Connections connections() {
    return transport.connections();
  }

  @Override
  public void close() {
    transport.close();
  }
}
