package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.rangestore.replication.ProposalOutcome;
import java.util.concurrent.CompletableFuture;

/// Waits for the outcome of an administrative command and turns it into a batch result.
final class AdministrativeOutcome {
  private AdministrativeOutcome() {}

  static BatchResult await(
      Replica replica, CompletableFuture<ProposalOutcome> proposal, Deadline deadline)
      throws InterruptedException {
    if (!replica
        .services()
        .clock()
        .await(proposal, deadline.remainingAtLeast(replica.settings().proposalWait()))) {
      return new BatchResult.Ambiguous("the change was not applied in time");
    }
    return switch (proposal.join()) {
      case ProposalOutcome.Applied applied ->
          applied.result() == null
              ? BatchResult.done()
              : new BatchResult.Unavailable("not changed: " + applied.result());
      case ProposalOutcome.Dropped dropped ->
          new BatchResult.Unavailable("not changed: " + dropped.reason());
      case ProposalOutcome.Superseded _ ->
          new BatchResult.Unavailable("not changed: leadership moved");
      case ProposalOutcome.Ambiguous ambiguous -> new BatchResult.Ambiguous(ambiguous.reason());
    };
  }
}
