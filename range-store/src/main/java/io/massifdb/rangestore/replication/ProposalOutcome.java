package io.massifdb.rangestore.replication;

import org.jspecify.annotations.Nullable;

/// The outcome of a proposed command. All but [Ambiguous] are certain and final.
public sealed interface ProposalOutcome {
  /// Committed and applied by this replica; the engine holds its effects.
  ///
  /// @param result what the state machine answered
  record Applied(long index, @Nullable Object result) implements ProposalOutcome {}

  /// The command never entered a log: this replica does not lead that term, is transferring
  /// leadership, or has a full queue.
  record Dropped(String reason) implements ProposalOutcome {}

  /// Another leader's entry took its place in the log: it is not applied and never will be.
  record Superseded() implements ProposalOutcome {}

  /// Leadership was lost, or the replica went away, before the outcome was known.
  record Ambiguous(String reason) implements ProposalOutcome {}
}
