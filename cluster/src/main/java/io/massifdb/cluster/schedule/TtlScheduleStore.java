package io.massifdb.cluster.schedule;

import io.massifdb.cluster.job.JobTransactions;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.txnlayer.FoundRows;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.Transaction;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// The schedules of TTLs as one transaction sees them. They lie in the catalog's area: `4C` + table
/// id: a [TtlSchedule], `4D`: the last job id.
public record TtlScheduleStore(Transaction transaction) {
  private static final Key SCHEDULES = Key.of(0x03, 0x4C);
  private static final Key LAST_JOB_ID = Key.of(0x03, 0x4D);

  /// Other jobs draw their ids from the counter of oids, which frequent jobs of many tables would
  /// use up. These ids lie above all oids.
  private static final long JOB_IDS_ABOVE = 5_000_000_000L;

  /// Returns the schedules by table id.
  public SortedMap<Long, TtlSchedule> all() {
    SortedMap<Long, TtlSchedule> all = new TreeMap<>();
    for (KeyValue pair :
        JobTransactions.scan(transaction, ScanSpec.all(KeySpan.prefix(SCHEDULES)))) {
      TtlSchedule schedule = TtlCodec.schedule(Objects.requireNonNull(pair.value()));
      all.put(schedule.tableId(), schedule);
    }
    return all;
  }

  /// Changes the newest schedule of a table under a lock, and returns the result.
  public TtlSchedule update(long tableId, UnaryOperator<TtlSchedule> change) {
    FoundRows stored =
        transaction.reads().read(List.of(key(tableId)), ReadSpec.newest(LockStrength.EXCLUSIVE));
    byte[] bytes = stored.value();
    TtlSchedule before = bytes == null ? TtlSchedule.idle(tableId) : TtlCodec.schedule(bytes);
    TtlSchedule after = change.apply(before);
    if (!after.equals(before)) {
      transaction.writes().put(key(tableId), TtlCodec.encode(after), stored.readAt());
    }
    return after;
  }

  public void remove(long tableId) {
    transaction.writes().delete(key(tableId), null);
  }

  /// May be called once in a transaction.
  public long newJobId() {
    FoundRows stored =
        transaction.reads().read(List.of(LAST_JOB_ID), ReadSpec.newest(LockStrength.EXCLUSIVE));
    byte[] last = stored.value();
    long id = (last == null ? JOB_IDS_ABOVE : ByteBuffer.wrap(last).getLong()) + 1;
    transaction.writes().put(LAST_JOB_ID, bytes(id), stored.readAt());
    return id;
  }

  private static Key key(long tableId) {
    return Keys.append(SCHEDULES, bytes(tableId));
  }

  private static byte[] bytes(long number) {
    return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
  }
}
