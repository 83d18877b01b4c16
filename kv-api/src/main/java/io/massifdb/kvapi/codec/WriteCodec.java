package io.massifdb.kvapi.codec;

import io.massifdb.kvapi.ConfirmedLock;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.proto.KvProto;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Encodes and decodes Put, Delete, Lock and WriteRun requests.
final class WriteCodec {
  private WriteCodec() {}

  static KvProto.Put.Builder put(Request.Put put) {
    KvProto.Put.Builder builder =
        KvProto.Put.newBuilder()
            .setKey(PartsCodec.bytes(put.key()))
            .setValue(PartsCodec.bytes(put.value()))
            .setSequence(put.sequence());
    set(put.readAt(), builder::setReadAt);
    setLock(put.confirms(), builder::setLockedSince, builder::setLockIsExclusive);
    return put.outcome() == null
        ? builder
        : builder.setFate(RowOutcomeCodec.outcome(put.outcome()));
  }

  static Request.Put put(KvProto.Put put) {
    return new Request.Put(
        PartsCodec.key(put.getKey()),
        put.getValue().toByteArray(),
        put.getSequence(),
        put.hasReadAt() ? new Timestamp(put.getReadAt()) : null,
        put.hasFate() ? RowOutcomeCodec.outcome(put.getFate()) : null,
        put.hasLockedSince() ? confirmed(put.getLockedSince(), put.getLockIsExclusive()) : null);
  }

  static KvProto.Delete.Builder delete(Request.Delete delete) {
    KvProto.Delete.Builder builder =
        KvProto.Delete.newBuilder()
            .setKey(PartsCodec.bytes(delete.key()))
            .setSequence(delete.sequence());
    set(delete.readAt(), builder::setReadAt);
    setLock(delete.confirms(), builder::setLockedSince, builder::setLockIsExclusive);
    return delete.outcome() == null
        ? builder
        : builder.setFate(RowOutcomeCodec.outcome(delete.outcome()));
  }

  static Request.Delete delete(KvProto.Delete delete) {
    return new Request.Delete(
        PartsCodec.key(delete.getKey()),
        delete.getSequence(),
        delete.hasReadAt() ? new Timestamp(delete.getReadAt()) : null,
        delete.hasFate() ? RowOutcomeCodec.outcome(delete.getFate()) : null,
        delete.hasLockedSince()
            ? confirmed(delete.getLockedSince(), delete.getLockIsExclusive())
            : null);
  }

  static KvProto.Lock.Builder lock(Request.Lock lock) {
    KvProto.Lock.Builder builder = KvProto.Lock.newBuilder().setKey(PartsCodec.bytes(lock.key()));
    set(lock.readAt(), builder::setReadAt);
    setLock(lock.confirms(), builder::setLockedSince, builder::setLockIsExclusive);
    return builder;
  }

  static Request.Lock lock(KvProto.Lock lock) {
    return new Request.Lock(
        PartsCodec.key(lock.getKey()),
        lock.hasReadAt() ? new Timestamp(lock.getReadAt()) : null,
        lock.hasLockedSince() ? confirmed(lock.getLockedSince(), lock.getLockIsExclusive()) : null);
  }

  private static void setLock(
      @Nullable ConfirmedLock lock, LongConsumer since, Consumer<Boolean> exclusive) {
    if (lock != null) {
      since.accept(lock.since().value());
      exclusive.accept(lock.exclusive());
    }
  }

  private static ConfirmedLock confirmed(long since, boolean exclusive) {
    return new ConfirmedLock(new Timestamp(since), exclusive);
  }

  static KvProto.WriteRun.Builder run(Request.WriteRun run) {
    KvProto.WriteRun.Builder builder = KvProto.WriteRun.newBuilder();
    run.writes().forEach(write -> builder.addWrites(RequestCodec.toProto(write)));
    return builder;
  }

  static Request.WriteRun run(KvProto.WriteRun run) {
    List<Request.Write> writes = new ArrayList<>(run.getWritesCount());
    for (KvProto.Request request : run.getWritesList()) {
      if (!(RequestCodec.of(request) instanceof Request.Write write)) {
        throw new IllegalArgumentException(
            "a run holds a request of kind " + request.getKindCase());
      }
      writes.add(write);
    }
    return new Request.WriteRun(writes);
  }

  private static void set(@Nullable Timestamp value, LongConsumer field) {
    if (value != null) {
      field.accept(value.value());
    }
  }
}
