/// The consensus core: one member of one Raft group as a pure state machine, without IO, clock,
/// thread or randomness of its own, on the JDK alone. It behaves like etcd's raft with asynchronous
/// storage writes, whose public interaction scripts are its acceptance test.
///
/// [io.massifdb.raft.RaftNode] is the whole interface. This text is the manual for a host, that is,
/// for the program that drives it.
///
/// # What is here
///
/// - Elections with pre-vote and check-quorum, leaders that are not disturbed while they are heard,
///   [io.massifdb.raft.RaftNode#forgetLeader] and [io.massifdb.raft.RaftNode#transferLeadership].
/// - Replication that probes where logs meet, then streams within a window of messages and bytes,
///   then falls back to a snapshot ([io.massifdb.raft.PeerProgress]).
/// - Limits: bytes per message, per window, not yet committed, and handed out for application.
/// - Linearizable reads, by a round of heartbeats or by a lease ([io.massifdb.raft.ReadOnlyMode]).
/// - Learners, and changes of any number of members through a joint configuration, left by the
///   leader or explicitly ([io.massifdb.raft.ConfigurationChange]).
/// - Writes of the log and application that go on in the background, with the messages that depend
///   on them attached.
///
/// # A host in short
///
/// ```
/// RaftNode node = new RaftNode(
///     RaftConfiguration.builder(id, random::nextInt)
///         .electionTicks(10).heartbeatTicks(1).preVote(true).checkQuorum(true)
///         .applied(machine.durableIndex()).build(),
///     storage);                                // a LogStorage: reads only
/// // on each timer tick:  node.tick();
/// // on each message:     node.step(message);
/// // for a client:        node.propose(bytes);
/// while (node.hasReady()) {                    // after any of them
///   Ready ready = node.ready();
///   log.write(ready.snapshot(), ready.entries(), ready.hardState());
///   if (ready.mustSync() || ready.snapshot() != null) log.sync();
///   ready.messages().forEach(network::send);
///   machine.apply(ready.committedEntries());   // and node.applyConfigurationChange
///   node.advance();
/// }
/// ```
///
/// # The order of things
///
/// 1. **Store.** Snapshot, entries, hard state, in this order or as one atomic write. Entries
///    before the hard state, because its commit index may speak of them; a snapshot first into the
///    state machine, durably, then into the log: a host that finds its state machine beyond its log
///    after a crash begins the log anew there. Term and vote are one atomic write.
/// 2. **Sync** before anything that depends on it: messages that promise something, the leader's
///    acknowledgement to itself. What makes entries durable must make durable what was written
///    before them; a commit index needs no sync of its own.
/// 3. **Send.** Messages between nodes may be lost, doubled, delayed, and reordered. To this node
///    itself: exactly once, in order, and never across a restart.
/// 4. **Apply** in the order of the log. What is applied counts as durable only when the host says
///    so at the next start ([io.massifdb.raft.RaftConfiguration#applied]), together with the
///    configuration that [io.massifdb.raft.RaftNode#applyConfigurationChange] returned, both in one
///    atomic write with the data.
/// 5. **Compact** the log at what is durably applied, never beyond.
///
/// A failed write or sync stops the member: there is no way to tell the node that something it
/// takes for stored is not. A member whose disk was lost or is damaged must not come back under its
/// id; it is replaced by a change of the members. [java.lang.AssertionError] means that the host or
/// the disk broke this contract; the member must stop, its state is not to be trusted.
///
/// # Messages
///
/// Between nodes (all are [io.massifdb.raft.Message.PeerMessage]):
///
/// | message | from, to | leaves | means |
/// | --- | --- | --- | --- |
/// | AppendEntries | leader, any | at once | entries after a known one |
/// | AppendResponse | any, leader | when durable | my log equals yours up to here; or where they may meet |
/// | Heartbeat, HeartbeatResponse | leader, any | at once (response with leases: when durable) | I lead, commit up to; which reads are confirmed |
/// | InstallSnapshot | leader, any | at once; tell how it went by [io.massifdb.raft.RaftNode#reportSnapshot] | begin your log here |
/// | PreVoteRequest, PreVoteResponse | candidate, voter | response when durable | would you vote for me? |
/// | VoteRequest, VoteResponse | candidate, voter | when durable | vote for me |
/// | TimeoutNow | leader, voter | at once | take over |
/// | TransferLeadership | any, leader | at once | let me take over |
/// | Proposal | any, leader | at once | append this |
/// | ReadIndexRequest, ReadIndexResponse | any, leader | at once | at which index may I read? |
///
/// To the own threads, with asynchronous storage writes: StorageAppend and StorageApply, answered
/// by StorageAppended and StorageApplied, which are among their responses already.
///
/// # Inside
///
/// `Consensus` compares terms and changes roles; the rest depends on the role (`FollowerRole`,
/// `CandidateRole`, `LeaderRole`). All classes but the records are confined to the thread that
/// drives the node. [io.massifdb.raft.check] has the invariants for anybody who tests a whole
/// group; docs/internals/raft.md tells how this code is tested.
@NullMarked
package io.massifdb.raft;

import org.jspecify.annotations.NullMarked;
