package io.massifdb.kvapi.seam;

import io.massifdb.kvapi.NodeId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/// Messages between nodes: length-framed bytes over one connection per pair of nodes and [Lane].
/// Calls have an answer, sends have none and may be lost; both keep their order within a lane and
/// peer.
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
    WALL_CLOCK(Lane.RAFT),
    /// Polls and cancels KV calls. It shares their lane, so that it never overtakes them.
    KV_CONTROL(Lane.KV),
    /// Checksums of replicas, and notices of full disks.
    REPAIR(Lane.KV);

    private final Lane lane;

    Channel(Lane lane) {
      this.lane = lane;
    }

    public Lane lane() {
      return lane;
    }
  }

  /// Connections are per lane, so that bulk data never delays a heartbeat.
  enum Lane {
    RAFT,
    KV,
    BULK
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
