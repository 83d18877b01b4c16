package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.rangestore.lease.Tenure;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The checks of an upkeep request that answers from what it read, without a command (R7). */
final class Confirmation {
  private Confirmation() {}

  /** Null while this lease serves the batch's keys. */
  static @Nullable BatchResult unfit(Replica replica, Tenure tenure, BatchRequest batch) {
    if (!replica.tenures().holds(tenure)) {
      return replica.notLeaseholder();
    }
    return replica.state().isFrozen()
        ? new BatchResult.Unavailable("the range is being merged")
        : replica.mismatch(batch);
  }

  /** The answer, if the replica still leads in the tenure's term. */
  static BatchResult of(Replica replica, Tenure tenure, Answer answer) throws InterruptedException {
    CompletableFuture<Boolean> leads = replica.group().confirmLeadership(tenure.term());
    boolean known =
        leads.isDone()
            || replica.services().clock().await(leads, replica.settings().proposalWait());
    return known && leads.join() ? BatchResult.of(answer) : replica.notLeaseholder();
  }
}
