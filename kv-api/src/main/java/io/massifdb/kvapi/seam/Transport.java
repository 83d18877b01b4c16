package io.massifdb.kvapi.seam;

import io.massifdb.kvapi.NodeId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/// Messages between nodes: length-framed bytes over one connection per pair of nodes and [Lane].
/// Calls have an answer, sends have none and may be lost; both keep their order within a lane and
/// peer. A node reaches a member through a third one while their link has failed, and a change of
/// route looks like a lost connection.
public interface Transport extends AutoCloseable {
  /// No message or answer is larger: such a call fails at once, and such a send is dropped.
  int PAYLOAD_BYTES_MAX = (64 << 20) - 64;

  /// The error for a payload above [#PAYLOAD_BYTES_MAX].
  static String tooLarge(byte[] payload) {
    return "a message between nodes is too big: size %d, maximum size %d"
        .formatted(payload.length, PAYLOAD_BYTES_MAX);
  }

  NodeId self();

  /// Must be called for all channels before traffic starts.
  void register(Channel channel, Handler handler);

  /// Completes exceptionally with [TransportException] on loss, refusal or after `timeout`. A
  /// caller that no longer waits cancels the future.
  CompletableFuture<byte[]> call(NodeId to, Channel channel, byte[] payload, Duration timeout);

  /// Fire and forget; never blocks; dropped when the peer cannot be reached or its queue is full.
  void send(NodeId to, Channel channel, byte[] payload);

  /// The default fits a transport that has no connections to give up.
  default Connections connections() {
    return (_, _) -> {};
  }

  @Override
  void close();

  enum Channel {
    RAFT(Lane.RAFT),
    SNAPSHOT(Lane.BULK),
    KV(Lane.KV),
    ORACLE(Lane.RAFT),
    WAITS(Lane.KV),
    TRANSACTION_STATUS(Lane.KV),
    CLUSTER(Lane.KV),
    CATALOG(Lane.KV),
    STATUS(Lane.KV),
    FLOW(Lane.BULK),
    PROTECTED_SNAPSHOTS(Lane.KV),
    NOTIFICATIONS(Lane.KV),
    BACKENDS(Lane.KV),
    /// Every call is a ping, whose answer is due at once.
    WALL_CLOCK(Lane.RAFT),
    /// Polls and cancels KV calls. It shares their lane, so that it never overtakes them.
    KV_CONTROL(Lane.KV),
    /// Checksums of replicas, and notices of full disks.
    REPAIR(Lane.KV),
    /// This and the next two carry envelopes through a third node, each in the lane of its content.
    RELAY_RAFT(Lane.RAFT),
    RELAY_KV(Lane.KV),
    RELAY_BULK(Lane.BULK),
    /// Compares the direct link with detours.
    LINK_PROBE(Lane.PROBE);

    /// Frames have this much room for the header of an envelope.
    private static final int ENVELOPE_BYTES_MAX = 32;

    private final Lane lane;

    Channel(Lane lane) {
      this.lane = lane;
    }

    public Lane lane() {
      return lane;
    }

    /// Whether only the routing around failed links uses the channel.
    public boolean isOfRelay() {
      return this == RELAY_RAFT || this == RELAY_KV || this == RELAY_BULK || this == LINK_PROBE;
    }

    /// The largest message must also fit with an envelope around it.
    public int payloadBytesMax() {
      return PAYLOAD_BYTES_MAX + (isOfRelay() ? ENVELOPE_BYTES_MAX : 0);
    }
  }

  /// Connections are per lane, so that bulk data never delays a heartbeat.
  enum Lane {
    RAFT,
    KV,
    BULK,
    /// Has only probes, so that they measure the link and not the queue of a connection.
    PROBE
  }

  /// Receives messages on a transport thread: must not block; long work is spawned.
  interface Handler {
    void handle(NodeId from, byte[] payload, Reply reply);
  }

  /// Answers a call once; does nothing for a send.
  interface Reply {
    void ok(byte[] payload);

    void error(String message);
  }
}
