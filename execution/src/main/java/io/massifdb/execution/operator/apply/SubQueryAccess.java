package io.massifdb.execution.operator.apply;

import io.massifdb.execution.access.DataAccess;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.planner.plan.Locking;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A sub-query only reads: it neither writes nor checks constraints.
abstract class SubQueryAccess implements DataAccess {
  @Override
  public byte @Nullable [] get(Key key, Locking locking) {
    return getAll(List.of(key), locking).getFirst();
  }

  @Override
  public final List<byte @Nullable []> check(List<Key> keys, Locking locking) {
    throw onlyReads();
  }

  @Override
  public final List<Boolean> arePresent(List<Key> keys) {
    throw onlyReads();
  }

  @Override
  public final void put(Key key, byte[] value) {
    throw onlyReads();
  }

  @Override
  public final @Nullable Key insert(List<KeyValue> entries) {
    throw onlyReads();
  }

  @Override
  public final void delete(Key key) {
    throw onlyReads();
  }

  private static AssertionError onlyReads() {
    return new AssertionError("a sub-query only reads");
  }
}
