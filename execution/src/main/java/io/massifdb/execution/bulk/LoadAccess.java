package io.massifdb.execution.bulk;

import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.Journal;
import io.massifdb.execution.usage.TableUsage;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.planner.plan.Locking;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A [DataAccess] that captures the entries inserted by a load and delegates reads to the
/// transaction.
abstract class LoadAccess implements DataAccess {
  final DataAccess transaction;

  LoadAccess(DataAccess transaction) {
    this.transaction = transaction;
  }

  @Override
  public TableUsage usage() {
    return transaction.usage();
  }

  @Override
  public Journal journal() {
    return transaction.journal();
  }

  @Override
  public void touch(Key key) {
    transaction.touch(key);
  }

  @Override
  public void delete(Key key) {
    throw new AssertionError("a bulk load only inserts");
  }

  @Override
  public byte @Nullable [] get(Key key, Locking locking) {
    return transaction.get(key, locking);
  }

  @Override
  public List<byte @Nullable []> getAll(List<Key> keys, Locking locking) {
    return transaction.getAll(keys, locking);
  }

  @Override
  public List<byte @Nullable []> check(List<Key> keys, Locking locking) {
    return transaction.check(keys, locking);
  }

  @Override
  public List<Boolean> arePresent(List<Key> keys) {
    return transaction.arePresent(keys);
  }

  @Override
  public List<@Nullable Page> firstPages(List<PageRead> reads) {
    return transaction.firstPages(reads);
  }

  @Override
  public Chunks scan(
      KeySpans scanned,
      boolean reverse,
      byte @Nullable [] program,
      long rowLimit,
      Locking locking) {
    return transaction.scan(scanned, reverse, program, rowLimit, locking);
  }
}
