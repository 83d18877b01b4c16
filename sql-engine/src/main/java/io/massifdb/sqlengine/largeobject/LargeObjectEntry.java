package io.massifdb.sqlengine.largeobject;

import io.massifdb.kvapi.KeyValue;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** What is known of a large object: 8 bytes of length, then the owner's name. */
public record LargeObjectEntry(long length, String owner) {
  public static LargeObjectEntry of(KeyValue stored) {
    return decode(Objects.requireNonNull(stored.value()));
  }

  public static LargeObjectEntry decode(byte[] bytes) {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    long length = buffer.getLong();
    return new LargeObjectEntry(length, StandardCharsets.UTF_8.decode(buffer).toString());
  }

  public byte[] encode() {
    byte[] name = owner.getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(Long.BYTES + name.length).putLong(length).put(name).array();
  }
}
