package io.massifdb.rangestore;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.port.ScanEvaluator;
import io.massifdb.rangestore.replica.Replica;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;

/// Adds to the answer of an index scan the table rows that its entries point to, if this store
/// holds their leases. Each row is read by an ordinary [Request.Get] of the scan's transaction,
/// after the scan has released its latches. Rows that are not available at once are left to the
/// gateway. Thread-safe.
final class LocalRows {
  /// Limits the size of the added rows, because the gateway may need few of their columns.
  private static final long BYTES_MAX = 256 << 10;

  /// How long a read may wait for a latch, or for a lease that is just starting.
  private static final long BUDGET_MILLIS = 100;

  private final ScanEvaluator programs;

  /// Replicas that have held a lease, by start key, which no split or merge changes. It may be
  /// stale.
  private final ConcurrentSkipListMap<Key, Replica> byStart = new ConcurrentSkipListMap<>();

  LocalRows(ScanEvaluator programs) {
    this.programs = programs;
  }

  /// Called when the replica gets the lease or its span changes.
  void leads(Replica replica) {
    replica
        .descriptor()
        .map(RangeDescriptor::span)
        .ifPresent(span -> {
          byStart.put(span.start(), replica);
          byStart.subMap(span.start(), false, span.end(), false).clear();
        });
  }

  void destroyed(Replica replica) {
    replica.descriptor().ifPresent(range -> byStart.remove(range.span().start(), replica));
  }

  BatchResult addTo(BatchResult result, BatchRequest batch) {
    TransactionHeader header = batch.transaction();
    if (header == null
        || batch.requests().size() != 1
        || !(batch.requests().getFirst() instanceof Request.Scan scan)
        || !(result instanceof BatchResult.Answers answers)
        || !(answers.answers().getFirst() instanceof Answer.Output entries)) {
      return result;
    }
    byte[] program = scan.rowKeys();
    if (program == null || entries.rows() == 0 || entries.rows() > Request.Scan.ROW_KEYS_MAX) {
      return result;
    }
    Timestamp begin = answers.begin();
    List<KeyValue> rows =
        read(
            begin == null ? header : header.begunAt(begin),
            new TreeSet<>(programs.rowKeys(program, entries.output())));
    return new BatchResult.Answers(
        List.of(entries.withRowsBehind(rows)), begin, answers.waits(), answers.contention());
  }

  private List<KeyValue> read(TransactionHeader header, NavigableSet<Key> keys) {
    List<KeyValue> rows = new ArrayList<>(keys.size());
    long bytes = 0;
    while (!keys.isEmpty()) {
      Map.Entry<Key, Replica> floor = byStart.floorEntry(keys.first());
      RangeDescriptor range = floor == null ? null : floor.getValue().descriptor().orElse(null);
      if (floor == null || range == null || !range.span().contains(keys.first())) {
        keys.pollFirst();
        continue;
      }
      List<Request> gets = takeGets(keys, range.span());
      BatchRequest batch = new BatchRequest(range.id(), range.epoch(), header, gets, BUDGET_MILLIS);
      List<Answer> answers = floor.getValue().readUnlessHeldUp(batch);
      for (int i = 0; i < answers.size(); i++) {
        if (answers.get(i) instanceof Answer.Value(byte[] value, Timestamp _) && value != null) {
          bytes += value.length;
          if (bytes > BYTES_MAX) {
            return rows;
          }
          rows.add(new KeyValue(((Request.Get) gets.get(i)).key(), value));
        }
      }
    }
    return rows;
  }

  private static List<Request> takeGets(NavigableSet<Key> keys, KeySpan span) {
    List<Request> gets = new ArrayList<>(keys.size());
    while (!keys.isEmpty() && span.contains(keys.first())) {
      gets.add(new Request.Get(keys.removeFirst()));
    }
    return gets;
  }
}
