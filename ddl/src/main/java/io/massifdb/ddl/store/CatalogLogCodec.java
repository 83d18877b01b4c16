package io.massifdb.ddl.store;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.massifdb.ddl.proto.CatalogLogProto.Commit;
import io.massifdb.kvapi.Key;

/// Encodes and decodes a [CatalogLog.Entry].
final class CatalogLogCodec {
  private CatalogLogCodec() {}

  static byte[] encode(CatalogLog.Entry entry) {
    Commit.Builder commit = Commit.newBuilder().setVersion(entry.version());
    entry.written().forEach(key -> commit.addWritten(ByteString.copyFrom(key.bytes())));
    return commit.addAllRead(entry.read()).build().toByteArray();
  }

  static CatalogLog.Entry decode(byte[] bytes) {
    try {
      Commit commit = Commit.parseFrom(bytes);
      return new CatalogLog.Entry(
          commit.getVersion(),
          commit.getWrittenList().stream().map(key -> new Key(key.toByteArray())).toList(),
          commit.getReadList());
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("catalog log entry is damaged", e);
    }
  }
}
