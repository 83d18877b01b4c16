package io.massifdb.rangestore.evaluation;

import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.WaitPolicy;
import org.jspecify.annotations.Nullable;

/// Rejects malformed batches before they touch anything, since a peer may send any bytes.
public final class BatchCheck {
  private BatchCheck() {}

  public static @Nullable String malformed(BatchRequest batch) {
    if (batch.requests().isEmpty()) {
      return "empty batch";
    }
    TransactionHeader header = batch.transaction();
    if (header != null && header.isBeginning() && !mayBegin(batch)) {
      return "only a read can begin a transaction at a range";
    }
    int ends = 0;
    boolean rewrites = false;
    for (Request request : batch.requests()) {
      if (request instanceof Request.Split
          || request instanceof Request.Merge
          || request instanceof Request.TransferLease
          || request instanceof Request.Upkeep) {
        if (batch.requests().size() > 1) {
          return "administrative request in a batch with others";
        }
      }
      if (request instanceof Request.EndTransaction) {
        ends++;
      }
      rewrites |= request instanceof Request.PointWrite;
      if (needsTransaction(request) && header == null) {
        return "transactional request without a transaction";
      }
      if (request instanceof Request.PrepareLock lock
          && lock.strength().compareTo(LockStrength.KEY_SHARED) < 0) {
        return "prepared lock without a strength";
      }
      if ((WriteEvaluation.isWrite(request)
              || request instanceof Request.PrepareLock
              || request instanceof Request.Upkeep.Erase)
          && (header == null || header.anchor() == null)) {
        return "write without an anchor";
      }
    }
    if (ends > 1) {
      return "a transaction ends once";
    }
    return rewrites && !isWholeTransaction(batch)
        ? "a write program is the whole of its transaction"
        : null;
  }

  /// Whether the batch may begin a transaction: it has only plain reads, or one locking Get that
  /// waits.
  private static boolean mayBegin(BatchRequest batch) {
    if (batch.requests().size() == 1 && batch.requests().getFirst() instanceof Request.Scan scan) {
      return scan.lock() == LockStrength.NONE;
    }
    return batch.requests().stream()
        .allMatch(it ->
            it instanceof Request.Get get
                && (get.lock() == LockStrength.NONE
                    || (get.waitPolicy() == WaitPolicy.WAIT && batch.requests().size() == 1)));
  }

  private static boolean isWholeTransaction(BatchRequest batch) {
    return batch.requests().size() == 2
        && batch.requests().getFirst() instanceof Request.PointWrite
        && batch.requests().getLast()
            instanceof Request.EndTransaction(Key _, CommitForm.OnePhase form)
        && form.reads().isEmpty()
        && !form.readsElsewhere();
  }

  private static boolean needsTransaction(Request request) {
    return switch (request) {
      case Request.Get _,
          Request.Scan _,
          Request.Refresh _,
          Request.PrepareLock _,
          Request.LockPredicate _,
          Request.Put _,
          Request.ConditionalPut _,
          Request.Delete _,
          Request.Lock _,
          Request.WriteRun _,
          Request.PointWrite _,
          Request.EndTransaction _,
          Request.TrimIntents _,
          Request.ReleaseLocks _ ->
          true;
      case Request.PushTransaction _,
          Request.QueryIntent _,
          Request.RecoverTransaction _,
          Request.HeartbeatTransaction _,
          Request.ResolveIntent _,
          Request.RemoveRecord _,
          Request.DecidePrepared _,
          Request.ReopenTransaction _,
          Request.MetaGet _,
          Request.MetaScan _ ->
          false;
      case Request.MetaPut _,
          Request.Split _,
          Request.Merge _,
          Request.TransferLease _,
          Request.Upkeep _ ->
          false;
    };
  }
}
