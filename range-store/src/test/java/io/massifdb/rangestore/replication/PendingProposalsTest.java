package io.massifdb.rangestore.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.raft.Entry;
import io.massifdb.raft.EntryType;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PendingProposalsTest {
  private final PendingProposals pending = new PendingProposals();
  private final CompletableFuture<ProposalOutcome> outcome = new CompletableFuture<>();

  private List<PendingProposals.Pending> proposed() {
    pending.add(5, 2, outcome);
    return pending.among(List.of(new Entry(2, 5, EntryType.NORMAL, new byte[] {1})));
  }

  @Test
  void whoProposedIsToldTheResult() {
    PendingProposals.tell(proposed(), List.of(new Applier.Result(5, 2, "done")));
    assertThat(outcome).isCompletedWithValueMatching(ProposalOutcome.Applied.class::isInstance);
  }

  /// A range that is merged applies nothing any more; its store stopped when a proposal waited.
  @Test
  void nothingIsAppliedAfterAMerge() {
    PendingProposals.tell(proposed(), List.of());
    assertThat(outcome).isCompletedWithValueMatching(ProposalOutcome.Ambiguous.class::isInstance);
  }
}
