package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.rangestore.concurrency.ConcurrencyControl;
import io.massifdb.rangestore.concurrency.FinishedTransactions;
import io.massifdb.rangestore.evaluation.LatchSpans;

/// Handles a gateway's announcement of a commit. It never waits.
final class CommitAnnouncement {
  private CommitAnnouncement() {}

  /// Any replica of the store can be the addressee.
  static BatchResult receive(Replica addressee, Request.Upkeep.AnnounceCommit commit) {
    // This comes first, so that the woken waiters do not block on the intents again.
    addressee
        .services()
        .intents()
        .announced()
        .add(commit.transaction(), new FinishedTransactions.Outcome(commit.at()));
    boolean all = true;
    for (var part : commit.parts()) {
      Replica replica = addressee.host().replicaOf(part.range()).orElse(null);
      all &= replica != null && unlock(replica, part.spanEpoch(), commit.transaction());
    }
    return BatchResult.of(
        all
            ? new Answer.Done()
            : new Answer.Refused(
                Answer.Reason.LOCK_NOT_AVAILABLE, "some locks may be held elsewhere"));
  }

  /// Drops the transaction's locks. Returns false if a split, merge or lease transfer may have
  /// moved some elsewhere.
  private static boolean unlock(Replica replica, long spanEpoch, TransactionId transaction) {
    ConcurrencyControl.Guard guard =
        replica.concurrency().tryAcquire(LatchSpans.ofLockRelease(replica.range()));
    boolean hasAll =
        guard != null
            && replica.leaseStates().present() != null
            && !replica.state().isFrozen()
            && replica.state().descriptor().epoch().span() == spanEpoch;
    replica.concurrency().committed(transaction);
    if (guard != null) {
      guard.release();
    }
    return hasAll;
  }
}
