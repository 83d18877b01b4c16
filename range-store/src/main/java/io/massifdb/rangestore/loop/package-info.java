/// The multi-Raft loop: one thread steps all Raft groups of a store, and drives the shared log, the
/// apply workers and snapshot transfers.
///
/// The `replica` layer above supplies a [RangeStateMachine] per range through its [ReplicaFactory],
/// and gets a [ReplicaGroup] from the [RaftLoop]. A proposal ends in a [ProposalOutcome].
///
/// In these comments, the core is a group's `RaftNode`, and a turn is one iteration of the loop. A
/// voter's promise is the time after hearing from a leader during which it votes for no other
/// candidate. A stamp is the time at which a leader sent a message, by its own clock.
@NullMarked
package io.massifdb.rangestore.loop;

import org.jspecify.annotations.NullMarked;
