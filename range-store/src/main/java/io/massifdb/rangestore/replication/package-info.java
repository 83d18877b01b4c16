/// The contract between a replica and the Raft loop, and the bookkeeping of one Raft group that
/// needs nothing of the loop. A replica gives a [RangeStateMachine], made by its [ReplicaFactory],
/// and gets a [ReplicaGroup]. A proposal ends in a [ProposalOutcome].
@NullMarked
package io.massifdb.rangestore.replication;

import org.jspecify.annotations.NullMarked;
