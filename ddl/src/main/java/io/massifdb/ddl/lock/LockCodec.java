package io.massifdb.ddl.lock;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.massifdb.ddl.proto.LockProto.KeyedClaim;
import io.massifdb.ddl.proto.LockProto.StoredClaim;
import io.massifdb.ddl.proto.LockProto.StoredQueue;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeId;
import org.jspecify.annotations.Nullable;

/// Claims and queues as the messages of `lock.proto`.
final class LockCodec {
  private LockCodec() {}

  /// Null for an empty queue, whose key is removed.
  static byte @Nullable [] encode(LockQueue queue, Claim.Id write) {
    return queue.claims().isEmpty()
        ? null
        : StoredQueue.newBuilder()
            .addAllClaims(Each.map(queue.claims(), LockCodec::stored))
            .setWriterIncarnation(write.incarnation())
            .setWriteNumber(write.number())
            .build()
            .toByteArray();
  }

  static LockQueue queue(byte @Nullable [] bytes) {
    return bytes == null
        ? LockQueue.EMPTY
        : new LockQueue(
            Each.map(parse(StoredQueue.parser(), bytes, 0).getClaimsList(), LockCodec::claim));
  }

  static KeyedClaim keyed(LockName name, Claim claim) {
    return KeyedClaim.newBuilder()
        .setKey(ByteString.copyFrom(name.key().bytes()))
        .setClaim(stored(claim))
        .build();
  }

  static LockName name(ByteString key) {
    return LockName.of(new Key(key.toByteArray()));
  }

  private static StoredClaim stored(Claim claim) {
    return StoredClaim.newBuilder()
        .setIncarnation(claim.id().incarnation())
        .setNumber(claim.id().number())
        .setNode(claim.node().value())
        .setOwner(claim.owner())
        .setMode(claim.mode().name())
        .setState(claim.state().name())
        .build();
  }

  static Claim claim(StoredClaim stored) {
    return new Claim(
        new Claim.Id(stored.getIncarnation(), stored.getNumber()),
        new NodeId(stored.getNode()),
        stored.getOwner(),
        LockMode.valueOf(stored.getMode()),
        Claim.State.valueOf(stored.getState()));
  }

  static <T> T parse(Parser<T> parser, byte[] bytes, int offset) {
    try {
      return parser.parseFrom(bytes, offset, bytes.length - offset);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("malformed message about locks", e);
    }
  }
}
