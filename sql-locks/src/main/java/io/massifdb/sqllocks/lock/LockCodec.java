package io.massifdb.sqllocks.lock;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.sqllocks.proto.LockProto;
import io.massifdb.sqllocks.proto.LockProto.KeyedClaim;
import io.massifdb.sqllocks.proto.LockProto.StoredClaim;
import io.massifdb.sqllocks.proto.LockProto.StoredQueue;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Encodes queues and calls as the messages of `lock.proto`.
final class LockCodec {
  /// The first byte of a call. It distinguishes calls from the catalog messages on the same
  /// channel.
  static final byte MARK = 4;

  private LockCodec() {}

  /// Returns null for an empty queue, whose key is removed.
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

  static byte[] encode(LockCall call) {
    LockProto.LockCall.Builder out = LockProto.LockCall.newBuilder();
    switch (call) {
      case LockCall.Raise it ->
          out.setRaise(LockProto.LockCall.Raise.newBuilder().addAllClaims(keyed(it.claims())))
              .setPatienceMillis((int) it.patience().toMillis());
      case LockCall.Lift it ->
          out.setLift(
              LockProto.LockCall.Lift.newBuilder()
                  .addAllClaims(keyed(it.claims()))
                  .setCatalogVersion(it.catalogVersion()));
      case LockCall.Granted it ->
          out.setGranted(
              LockProto.LockCall.Granted.newBuilder()
                  .setKey(key(it.name()))
                  .setQueue(ByteString.copyFrom(it.queue())));
      case LockCall.Identify it ->
          out.setIdentify(
              LockProto.LockCall.Identify.newBuilder().addAllClaims(keyed(it.claims())));
      case LockCall.Older it ->
          out.setOlder(
                  LockProto.LockCall.Older.newBuilder()
                      .setTable(it.table())
                      .setCatalogVersion(it.catalogVersion())
                      .setReaders(it.readers())
                      .setDatabase(it.database())
                      .setNode(it.node().value())
                      .setOwner(it.owner()))
              .setPatienceMillis((int) it.patience().toMillis());
    }
    byte[] body = out.build().toByteArray();
    return ByteBuffer.allocate(1 + body.length).put(MARK).put(body).array();
  }

  static LockCall call(byte[] message) {
    LockProto.LockCall in = parse(LockProto.LockCall.parser(), message, 1);
    Duration patience = Duration.ofMillis(in.getPatienceMillis());
    LockProto.LockCall.Older older = in.getOlder();
    return switch (in.getCallCase()) {
      case RAISE -> new LockCall.Raise(named(in.getRaise().getClaimsList()), patience);
      case LIFT ->
          new LockCall.Lift(named(in.getLift().getClaimsList()), in.getLift().getCatalogVersion());
      case GRANTED ->
          new LockCall.Granted(
              name(in.getGranted().getKey()), in.getGranted().getQueue().toByteArray());
      case IDENTIFY -> new LockCall.Identify(named(in.getIdentify().getClaimsList()));
      case OLDER ->
          new LockCall.Older(
              older.getTable(),
              older.getCatalogVersion(),
              older.getReaders(),
              older.getDatabase(),
              new NodeId(older.getNode()),
              older.getOwner(),
              patience);
      case CALL_NOT_SET -> throw new IllegalArgumentException("unknown call about locks");
    };
  }

  static byte[] encode(LockAnswer answer) {
    LockProto.LockAnswer.Builder out = LockProto.LockAnswer.newBuilder();
    for (List<LockAnswer.Owner> owners : answer.entries()) {
      LockProto.LockAnswer.Entry.Builder entry = LockProto.LockAnswer.Entry.newBuilder();
      owners.forEach(it ->
          entry.addOwners(
              LockProto.LockAnswer.Owner.newBuilder()
                  .setNumber(it.number())
                  .setIdentity(it.identity())));
      out.addEntries(entry);
    }
    return out.build().toByteArray();
  }

  static LockAnswer answer(byte[] message) {
    return new LockAnswer(
        Each.map(
            parse(LockProto.LockAnswer.parser(), message, 0).getEntriesList(),
            entry ->
                Each.map(
                    entry.getOwnersList(),
                    it -> new LockAnswer.Owner(it.getNumber(), it.getIdentity()))));
  }

  private static List<KeyedClaim> keyed(List<LockCall.Named> claims) {
    return Each.map(
        claims,
        it -> KeyedClaim.newBuilder().setKey(key(it.name())).setClaim(stored(it.claim())).build());
  }

  private static List<LockCall.Named> named(List<KeyedClaim> claims) {
    return Each.map(claims, it -> new LockCall.Named(name(it.getKey()), claim(it.getClaim())));
  }

  private static ByteString key(LockName name) {
    return ByteString.copyFrom(name.key().bytes());
  }

  private static LockName name(ByteString key) {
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
        .setPrepared(claim.prepared() == null ? 0 : claim.prepared().begin().value())
        .build();
  }

  private static Claim claim(StoredClaim stored) {
    return new Claim(
        new Claim.Id(stored.getIncarnation(), stored.getNumber()),
        new NodeId(stored.getNode()),
        stored.getOwner(),
        LockMode.valueOf(stored.getMode()),
        Claim.State.valueOf(stored.getState()),
        stored.getPrepared() == 0 ? null : new TransactionId(new Timestamp(stored.getPrepared())));
  }

  private static <T> T parse(Parser<T> parser, byte[] bytes, int offset) {
    try {
      return parser.parseFrom(bytes, offset, bytes.length - offset);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("malformed message about locks", e);
    }
  }
}
