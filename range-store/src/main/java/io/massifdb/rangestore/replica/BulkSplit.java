package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.rangestore.evaluation.WriteEvaluation;
import io.massifdb.rangestore.load.GroupBlocks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/// Splits a table that is being bulk loaded off from neighbours whose short writes would wait
/// behind each of its large commands. It does so only if all those writes are on one side, so that
/// none of them becomes a two-phase commit. A table of a tenant group takes its whole group along.
/// Thread-safe.
final class BulkSplit {
  private static final int BULK_REQUESTS_MIN = 1_000;
  private static final int SHORT_REQUESTS_MAX = 16;

  /// This many short writes during a bulk load justify a split.
  private static final int DELAYED_MIN = 20;

  private static final long WATCH_NANOS = Duration.ofSeconds(10).toNanos();

  /// The number and key span of the short writes since a bulk load was first seen.
  private record Watch(long sinceNanos, int writes, Key first, Key last) {
    Watch with(List<Key> keys) {
      List<Key> all = new ArrayList<>(keys);
      if (writes > 0) {
        all.add(first);
        all.add(last);
      }
      return new Watch(sinceNanos, writes + 1, Collections.min(all), Collections.max(all));
    }
  }

  private final Replica replica;
  private final Map<Key, Watch> byTable = new ConcurrentSkipListMap<>();

  BulkSplit(Replica replica) {
    this.replica = replica;
  }

  /// Called for every transactional batch.
  void note(BatchRequest batch) {
    if (byTable.isEmpty() || batch.requests().size() > SHORT_REQUESTS_MAX) {
      return;
    }
    List<Key> keys =
        batch.requests().stream()
            .filter(BulkSplit::writesRow)
            .map(it -> it.span().start())
            .toList();
    if (!keys.isEmpty()) {
      byTable.replaceAll((_, watch) -> watch.with(keys));
    }
    forgetOld();
  }

  /// After a split the batch has the wrong epoch, and its sender retries.
  void before(BatchRequest batch, Deadline deadline) throws InterruptedException {
    Request first = batch.requests().getFirst();
    boolean isBulk =
        first instanceof Request.Upkeep.Ingest ingest
            ? ingest.asFile()
            : batch.requests().size() >= BULK_REQUESTS_MIN && writesRow(first);
    if (!isBulk
        || first.span().start().compareTo(Keys.TABLES_START) < 0
        || !replica.isLeaseholder()) {
      return;
    }
    forgetOld();
    Key table = Keys.tablePrefix(first.span().start());
    Watch watch = byTable.putIfAbsent(table, new Watch(now(), 0, table, table));
    Key splitPoint =
        watch == null || watch.writes < DELAYED_MIN
            ? null
            : splitPoint(GroupBlocks.groupOrTable(table), watch);
    if (splitPoint != null && byTable.remove(table) != null) {
      replica.delayMerges();
      var _ = new SplitExecution(replica, new Request.Split(splitPoint, false), deadline).run();
    }
  }

  private static @Nullable Key splitPoint(KeySpan table, Watch watch) {
    if (watch.last.compareTo(table.start()) < 0) {
      return table.start();
    }
    return watch.first.compareTo(table.end()) >= 0 ? table.end() : null;
  }

  private static boolean writesRow(Request request) {
    return WriteEvaluation.isWrite(request) || request instanceof Request.PointWrite;
  }

  private void forgetOld() {
    long now = now();
    byTable.values().removeIf(watch -> now - watch.sinceNanos > WATCH_NANOS);
  }

  private long now() {
    return replica.services().clock().monotonicNanos();
  }
}
