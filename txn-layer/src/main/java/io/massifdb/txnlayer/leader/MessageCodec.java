package io.massifdb.txnlayer.leader;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.massifdb.kvapi.Evictions;
import io.massifdb.kvapi.Evictions.Eviction;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.codec.MalformedMessageException;
import io.massifdb.kvapi.port.ReclaimedLock;
import io.massifdb.kvapi.port.WaitsForSink;
import io.massifdb.txnlayer.proto.TxnLayerProto;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Encodes the messages of the channels ORACLE, WAITS and TRANSACTION_STATUS
/// (`massif.txnlayer.v1`).
public final class MessageCodec {
  /// Indexed by the number that a message uses for the strength.
  private static final List<LockStrength> STRENGTHS =
      List.of(
          LockStrength.KEY_SHARED,
          LockStrength.SHARED,
          LockStrength.NO_KEY_EXCLUSIVE,
          LockStrength.EXCLUSIVE);

  private MessageCodec() {}

  public static byte[] encode(DrawRequest request) {
    TxnLayerProto.DrawRequest.Builder builder =
        TxnLayerProto.DrawRequest.newBuilder()
            .setCount(request.count())
            .setRound(request.round())
            .setUnused(request.unused());
    DrawRequest.Lease lease = request.evicts();
    if (lease != null) {
      builder.setEvicts(eviction(new Eviction(lease.gateway(), Timestamp.ZERO, lease.expiry())));
    }
    Duration pace = request.pace();
    if (pace != null) {
      builder.setPaceMicros(micros(pace));
    }
    request
        .shares()
        .forEach((node, count) ->
            builder.addShares(
                TxnLayerProto.Share.newBuilder().setNode(node.value()).setCount(count)));
    return builder.build().toByteArray();
  }

  public static DrawRequest drawRequest(byte[] bytes) {
    return parse(() -> {
      TxnLayerProto.DrawRequest request = TxnLayerProto.DrawRequest.parseFrom(bytes);
      Eviction wanted = request.hasEvicts() ? eviction(request.getEvicts()) : null;
      return new DrawRequest(
          request.getCount(),
          request.getRound(),
          request.getUnused(),
          wanted == null ? null : new DrawRequest.Lease(wanted.gateway(), wanted.until()),
          request.hasPaceMicros() ? pace(request.getPaceMicros()) : null,
          shares(request));
    });
  }

  private static Map<NodeId, Integer> shares(TxnLayerProto.DrawRequest request) {
    if (request.getSharesCount() == 0) {
      return Map.of();
    }
    Map<NodeId, Integer> shares = new TreeMap<>();
    request.getSharesList().forEach(it -> shares.put(new NodeId(it.getNode()), it.getCount()));
    return Collections.unmodifiableMap(shares);
  }

  private static int micros(Duration pace) {
    return Math.toIntExact(pace.toNanos() / 1_000);
  }

  private static Duration pace(int micros) {
    return Duration.ofNanos(1_000 * Integer.toUnsignedLong(micros));
  }

  private static @Nullable DrawPool pool(TxnLayerProto.Drawn drawn) {
    return drawn.hasPool()
        ? new DrawPool(
            drawn.getPool().getMembersList().stream().map(NodeId::new).toList(),
            pace(drawn.getPool().getPaceMicros()))
        : null;
  }

  private static TxnLayerProto.Eviction eviction(Eviction eviction) {
    return TxnLayerProto.Eviction.newBuilder()
        .setGateway(eviction.gateway().value())
        .setAt(eviction.at().value())
        .setUntil(eviction.until().value())
        .build();
  }

  private static Eviction eviction(TxnLayerProto.Eviction sent) {
    return new Eviction(
        new NodeId(sent.getGateway()), new Timestamp(sent.getAt()), new Timestamp(sent.getUntil()));
  }

  private static Evictions evictions(TxnLayerProto.Drawn drawn) {
    return drawn.getEvictionsCount() == 0
        ? Evictions.NONE
        : new Evictions(drawn.getEvictionsList().stream().map(it -> eviction(it)).toList());
  }

  public static byte[] waitsReport(List<WaitsForSink.Edge> edges) {
    TxnLayerProto.WaitsReport.Builder report = TxnLayerProto.WaitsReport.newBuilder();
    for (WaitsForSink.Edge edge : edges) {
      report.addEdges(
          TxnLayerProto.Edge.newBuilder()
              .setWaiter(edge.waiter().begin().value())
              .setHolder(edge.holder().begin().value())
              .setSpared(edge.spared()));
    }
    return report.build().toByteArray();
  }

  public static List<WaitsForSink.Edge> edges(byte[] bytes) {
    return parse(() -> {
      List<WaitsForSink.Edge> edges = new ArrayList<>();
      for (TxnLayerProto.Edge edge : TxnLayerProto.WaitsReport.parseFrom(bytes).getEdgesList()) {
        edges.add(
            new WaitsForSink.Edge(
                transaction(edge.getWaiter()), transaction(edge.getHolder()), edge.getSpared()));
      }
      return edges;
    });
  }

  public static byte[] encode(LeaderReply reply) {
    TxnLayerProto.LeaderReply.Builder builder = TxnLayerProto.LeaderReply.newBuilder();
    switch (reply) {
      case LeaderReply.Allocated(
              Timestamp first,
              int count,
              Evictions evictions,
              DrawPool pool) -> {
        TxnLayerProto.Drawn.Builder drawn =
            TxnLayerProto.Drawn.newBuilder().setFirst(first.value()).setCount(count);
        evictions.all().forEach(it -> drawn.addEvictions(eviction(it)));
        if (pool != null) {
          drawn.setPool(
              TxnLayerProto.Pool.newBuilder()
                  .addAllMembers(pool.members().stream().map(NodeId::value).toList())
                  .setPaceMicros(micros(pool.pace())));
        }
        builder.setDrawn(drawn);
      }
      case LeaderReply.Victims(Set<TransactionId> waiters) -> {
        TxnLayerProto.Victims.Builder victims = TxnLayerProto.Victims.newBuilder();
        waiters.forEach(waiter -> victims.addWaiters(waiter.begin().value()));
        builder.setVictims(victims);
      }
      case LeaderReply.OldestNeeded(Timestamp at) ->
          builder.setOldestNeeded(at == null ? 0 : at.value());
      case LeaderReply.NotLeader(NodeId hint) -> {
        TxnLayerProto.NotLeader.Builder notLeader = TxnLayerProto.NotLeader.newBuilder();
        if (hint != null) {
          notLeader.setHint(hint.value());
        }
        builder.setNotLeader(notLeader);
      }
      case LeaderReply.Unavailable(String message) -> builder.setUnavailable(message);
    }
    return builder.build().toByteArray();
  }

  public static LeaderReply leaderReply(byte[] bytes) {
    return parse(() -> leaderReply(TxnLayerProto.LeaderReply.parseFrom(bytes)));
  }

  private static LeaderReply leaderReply(TxnLayerProto.LeaderReply reply) {
    return switch (reply.getKindCase()) {
      case DRAWN ->
          new LeaderReply.Allocated(
              new Timestamp(reply.getDrawn().getFirst()),
              reply.getDrawn().getCount(),
              evictions(reply.getDrawn()),
              pool(reply.getDrawn()));
      case VICTIMS -> {
        Set<TransactionId> waiters = new LinkedHashSet<>();
        reply.getVictims().getWaitersList().forEach(waiter -> waiters.add(transaction(waiter)));
        yield new LeaderReply.Victims(waiters);
      }
      case OLDEST_NEEDED ->
          new LeaderReply.OldestNeeded(
              reply.getOldestNeeded() == 0 ? null : new Timestamp(reply.getOldestNeeded()));
      case NOT_LEADER ->
          new LeaderReply.NotLeader(
              reply.getNotLeader().hasHint() ? new NodeId(reply.getNotLeader().getHint()) : null);
      case UNAVAILABLE -> new LeaderReply.Unavailable(reply.getUnavailable());
      case KIND_NOT_SET -> throw new MalformedMessageException("leader reply of unknown kind");
    };
  }

  public static byte[] snapshotReport(NodeId gateway, @Nullable Timestamp oldest) {
    TxnLayerProto.SnapshotReport.Builder report =
        TxnLayerProto.SnapshotReport.newBuilder().setGateway(gateway.value());
    if (oldest != null) {
      report.setOldest(oldest.value());
    }
    return report.build().toByteArray();
  }

  /// A gateway's oldest snapshot, which is null if it has no transaction.
  public record SnapshotReport(NodeId gateway, @Nullable Timestamp oldest) {}

  public static SnapshotReport snapshotReport(byte[] bytes) {
    return parse(() -> {
      TxnLayerProto.SnapshotReport report = TxnLayerProto.SnapshotReport.parseFrom(bytes);
      return new SnapshotReport(
          new NodeId(report.getGateway()),
          report.hasOldest() ? new Timestamp(report.getOldest()) : null);
    });
  }

  public static byte[] statusRequest(TransactionId transaction, List<Key> rows) {
    return TxnLayerProto.StatusRequest.newBuilder()
        .setTransaction(transaction.begin().value())
        .addAllRows(encoded(rows))
        .build()
        .toByteArray();
  }

  public static List<Key> statusRows(byte[] bytes) {
    return keys(parse(() -> TxnLayerProto.StatusRequest.parseFrom(bytes)).getRowsList());
  }

  public static List<Key> onlyLocked(byte[] bytes) {
    return keys(parse(() -> TxnLayerProto.StatusReply.parseFrom(bytes)).getOnlyLockedList());
  }

  private static List<ByteString> encoded(List<Key> keys) {
    return keys.stream().map(it -> ByteString.copyFrom(it.bytes())).toList();
  }

  private static List<Key> keys(List<ByteString> encoded) {
    return encoded.stream().map(it -> new Key(it.toByteArray())).toList();
  }

  public static TransactionId statusTransaction(byte[] bytes) {
    return parse(() -> transaction(TxnLayerProto.StatusRequest.parseFrom(bytes).getTransaction()));
  }

  public static byte[] statusReply(boolean alive, boolean advancing, List<Key> onlyLocked) {
    return TxnLayerProto.StatusReply.newBuilder()
        .setAlive(alive)
        .setAdvancing(advancing)
        .addAllOnlyLocked(encoded(onlyLocked))
        .build()
        .toByteArray();
  }

  public static boolean statusAlive(byte[] bytes) {
    return parse(() -> TxnLayerProto.StatusReply.parseFrom(bytes).getAlive());
  }

  public static boolean statusAdvancing(byte[] bytes) {
    return parse(() -> TxnLayerProto.StatusReply.parseFrom(bytes).getAdvancing());
  }

  public static byte[] locksRequest(KeySpan span) {
    return TxnLayerProto.StatusRequest.newBuilder()
        .setLocksStart(ByteString.copyFrom(span.start().bytes()))
        .setLocksEnd(ByteString.copyFrom(span.end().bytes()))
        .build()
        .toByteArray();
  }

  /// Null when the request asks for the status of a transaction.
  public static @Nullable KeySpan locksSpan(byte[] bytes) {
    TxnLayerProto.StatusRequest request = parse(() -> TxnLayerProto.StatusRequest.parseFrom(bytes));
    return request.getLocksEnd().isEmpty()
        ? null
        : new KeySpan(
            new Key(request.getLocksStart().toByteArray()),
            new Key(request.getLocksEnd().toByteArray()));
  }

  public static byte[] locksReply(List<ReclaimedLock> locks) {
    TxnLayerProto.StatusReply.Builder reply = TxnLayerProto.StatusReply.newBuilder();
    for (ReclaimedLock lock : locks) {
      reply.addLocks(
          TxnLayerProto.RowLock.newBuilder()
              .setTransaction(lock.transaction().begin().value())
              .setKey(ByteString.copyFrom(lock.key().bytes()))
              .setStrength(STRENGTHS.indexOf(lock.strength()))
              .setSince(lock.since().value()));
    }
    return reply.build().toByteArray();
  }

  public static List<ReclaimedLock> locks(byte[] bytes, NodeId gateway) {
    return parse(() -> TxnLayerProto.StatusReply.parseFrom(bytes)).getLocksList().stream()
        .map(it ->
            new ReclaimedLock(
                transaction(it.getTransaction()),
                gateway,
                new Key(it.getKey().toByteArray()),
                STRENGTHS.get(it.getStrength()),
                new Timestamp(it.getSince())))
        .toList();
  }

  private static TransactionId transaction(long begin) {
    return new TransactionId(new Timestamp(begin));
  }

  private interface Parser<T> {
    T parse() throws InvalidProtocolBufferException;
  }

  private static <T> T parse(Parser<T> parser) {
    try {
      return parser.parse();
    } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
      throw new MalformedMessageException("not a message of the transaction layer", e);
    }
  }
}
