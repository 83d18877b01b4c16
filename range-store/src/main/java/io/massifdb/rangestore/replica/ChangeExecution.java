package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.ChangePage;
import io.massifdb.kvapi.ChangePosition;
import io.massifdb.kvapi.ChangeQuery;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.rangestore.changes.ChangeLog;
import io.massifdb.rangestore.concurrency.ConcurrencyControl.Guard;
import io.massifdb.rangestore.concurrency.LatchSpan;
import io.massifdb.rangestore.lease.LeaseState;
import io.massifdb.rangestore.versions.ChangeScan;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Serves a [Request.Upkeep.ReadChanges] at the leaseholder:
///
/// - Under read latches, it raises the timestamp cache, so that nothing new is written at or below
///   `to`.
/// - Without latches, it resolves the intents at or below `to`, or pushes their transactions above
///   it.
/// - On a snapshot, it reads the versions, of only the logged keys if the change log reaches back
///   far enough.
/// - It checks the lease, the span and the garbage collection threshold again.
///
/// Writers wait only for the first step. Confined to the request's thread.
final class ChangeExecution {
  private static final int LOGGED_KEYS_MAX = 10_000;

  private final Replica replica;
  private final BatchRequest batch;
  private final Request.Upkeep.ReadChanges request;
  private final ChangeQuery query;
  private final Deadline deadline;

  ChangeExecution(
      Replica replica, BatchRequest batch, Request.Upkeep.ReadChanges request, Deadline deadline) {
    this.replica = replica;
    this.batch = batch;
    this.request = request;
    this.query = request.query();
    this.deadline = deadline;
  }

  BatchResult run() throws InterruptedException {
    LeaseState lease = replica.leaseStates().current(deadline.remaining());
    if (lease == null) {
      return replica.notLeaseholder();
    }
    ChangeLog log =
        lease.written().log(query.follows() ? replica.services().history().logs() : null);
    IntentClearance intents = new IntentClearance(replica, query.to(), log, deadline);
    BatchResult refusal = seal(lease);
    if (refusal != null) {
      return refusal;
    }
    KeySpans settled = intents.clear(query.spans());
    if (settled == null) {
      return BatchResult.refused(Answer.Reason.DEADLINE, "a transaction is still committing");
    }
    ChangePage page = continued(read(lease, log, query.over(settled)), settled);
    refusal = unfit(lease);
    if (refusal != null) {
      return refusal;
    }
    return UpkeepLeaseChecks.of(replica, lease, new Answer.Changes(page));
  }

  private @Nullable BatchResult seal(LeaseState lease) throws InterruptedException {
    List<KeySpan> spans = query.spans().atMost(Request.Scan.GUARDED_MAX);
    Guard guard =
        replica
            .concurrency()
            .acquire(spans.stream().map(LatchSpan::read).toList(), deadline.remaining());
    if (guard == null) {
      return BatchResult.refused(
          Answer.Reason.DEADLINE, "the deadline passed while waiting for a latch");
    }
    try {
      spans.forEach(span -> lease.cache().add(span, query.to(), null));
      return unfit(lease);
    } finally {
      guard.release();
    }
  }

  private @Nullable BatchResult unfit(LeaseState lease) {
    BatchResult unfit = UpkeepLeaseChecks.unfit(replica, lease, batch);
    if (unfit != null || !query.oldestNeeded().isBefore(replica.state().gcThreshold())) {
      return unfit;
    }
    return BatchResult.refused(
        Answer.Reason.TOO_OLD,
        "timestamp " + query.oldestNeeded() + " is below the garbage collection threshold");
  }

  private ChangePage read(LeaseState lease, @Nullable ChangeLog log, ChangeQuery part) {
    if (!lease.written().newest().isAfter(part.from())) {
      return new ChangePage(List.of(), null);
    }
    List<Key> keys =
        log == null ? null : log.keysAfter(part.from(), part.spans(), LOGGED_KEYS_MAX + 1);
    if (keys != null && keys.isEmpty()) {
      return new ChangePage(List.of(), null);
    }
    try (Engine.Snapshot snapshot = replica.services().engine().snapshot()) {
      ChangeScan scan =
          new ChangeScan(snapshot, part, request.newestOfFirst(), request.byteLimit());
      ChangePage page = keys == null ? scan.walk() : lookUp(scan, keys);
      replica.services().history().visited().add(scan.visited());
      return page;
    }
  }

  private ChangePage lookUp(ChangeScan scan, List<Key> keys) {
    if (keys.size() <= LOGGED_KEYS_MAX) {
      return scan.lookUp(keys);
    }
    return orResume(scan.lookUp(keys.subList(0, LOGGED_KEYS_MAX)), keys.getLast());
  }

  /// Makes a page that ends with the settled part resume at the rest of the spans.
  private ChangePage continued(ChangePage page, KeySpans settled) {
    Key end = settled.hull().end();
    return end.equals(request.span().end()) ? page : orResume(page, end);
  }

  private ChangePage orResume(ChangePage page, Key next) {
    return page.resume() != null
        ? page
        : new ChangePage(page.changes(), new ChangePosition(next, query.to()));
  }
}
