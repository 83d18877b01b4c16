package io.massifdb.sqllocks.prepared;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.sqllocks.proto.PreparedProto.StoredPrepared;
import io.massifdb.txnlayer.TransactionToken;

/// Encodes entries as the messages of `prepared.proto`.
final class PreparedCodec {
  private PreparedCodec() {}

  static byte[] encode(PreparedEntry entry) {
    StoredPrepared.Builder out =
        StoredPrepared.newBuilder()
            .setGid(entry.gid())
            .setTransaction(entry.token().id().begin().value())
            .setAnchor(ByteString.copyFrom(entry.token().anchor().bytes()))
            .setDatabase(entry.databaseId())
            .setOwner(entry.ownerId())
            .setOwnerName(entry.ownerName())
            .setPreparedMicros(entry.preparedMicros());
    if (entry.shownId() != out.getTransaction()) {
      out.setShownId(entry.shownId());
    }
    for (PreparedEntry.Held lock : entry.locks()) {
      out.addLocks(
          StoredPrepared.Lock.newBuilder()
              .setKey(ByteString.copyFrom(lock.key().bytes()))
              .setMode(lock.mode())
              .setCatalogVersion(lock.catalogVersion())
              .setQueued(lock.queued()));
    }
    return out.build().toByteArray();
  }

  static PreparedEntry decode(byte[] bytes) {
    try {
      StoredPrepared in = StoredPrepared.parseFrom(bytes);
      return new PreparedEntry(
          in.getGid(),
          new TransactionToken(
              new TransactionId(new Timestamp(in.getTransaction())),
              new Key(in.getAnchor().toByteArray())),
          in.hasShownId() ? in.getShownId() : in.getTransaction(),
          in.getDatabase(),
          in.getOwner(),
          in.getOwnerName(),
          in.getPreparedMicros(),
          Each.map(
              in.getLocksList(),
              it ->
                  new PreparedEntry.Held(
                      new Key(it.getKey().toByteArray()),
                      it.getMode(),
                      it.getCatalogVersion(),
                      it.getQueued())));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("malformed entry of a prepared transaction", e);
    }
  }
}
