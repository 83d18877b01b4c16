package io.massifdb.simulation;

/// Situations that a campaign must have met: one in which a probe never fired has not tested what
/// it claims.
public enum Probe {
  RESTART("a node came back after a crash"),
  LEADER_CHANGE("a range got another leader or term"),
  SPLIT("a range was split"),
  MERGE("a range took its right neighbour over"),
  MERGE_FROZEN("the right side of a merge was frozen"),
  MERGE_TAKEN_BACK("a merge was taken back"),
  MEMBERS("a range got other members"),
  REPLICA_RETURNED("a range came back to a node that it had left"),
  SNAPSHOT("a replica was brought up by a snapshot"),
  DISTANT_READ_AHEAD("a scan with a limit or with locks read ahead in a distant range"),
  PUSH("a transaction was pushed by another one"),
  RECOVERY("a staged transaction was recovered by somebody else"),
  QUERY_INTENT("a staged write was looked for"),
  REFRESH("reads were moved to a later timestamp"),
  STAGED_COMMIT("a transaction committed in parallel over several ranges"),
  ANNOUNCEMENT("a commit was announced to another node"),
  DELEGATED_COMMIT("a commit over several ranges was handed to another node"),
  ONE_PHASE_COMMIT("a transaction committed in one phase from another node"),
  RANGE_SNAPSHOT("a gateway far from the oracle let a range draw its snapshot"),
  HEARTBEAT("a coordinator sent a heartbeat"),
  PREDICATE_LOCK("a transaction that had claimed work locked its reads"),
  PREPARED_LOCK("a transaction stored a lock in order to be prepared"),
  REOPENING("a staged commit that was waiting became pending again"),
  DECISION("a prepared transaction was committed or rolled back"),
  WAIT("a wait was reported to the deadlock detector"),
  STATUS_INQUIRY("the gateway of a lock's holder was asked"),
  RELAYED_CALL("the lane of requests took a detour through a third node"),
  EVICTION("a gateway learned that it was evicted, and rejoined"),
  COMBINED_DRAW("a node asked another one to draw timestamps for it"),
  MIRROR_LOADED("a gateway loaded its mirror of a table"),
  MIRROR_READ("a gateway answered a read from its mirror of a table"),
  LEASE_TRANSFER("a lease was handed over on request"),
  RUN_WRITTEN("a replica stored a new run of intents"),
  RUN_SHADOWED("a single intent was written over a key of a run"),
  RUN_REWRITTEN("later writes rewrote a run"),
  RUN_TRIMMED("a rollback to a savepoint rewrote a run"),
  RUN_CUT("a split cut a run"),
  RUN_RESENT("a run of writes arrived a second time"),
  RUN_RESOLVED("a replica resolved a run by reference"),
  ERASURE_WRITTEN("a replica stored an erasure as an intent"),
  ERASURE_REWRITTEN("later writes, a rollback or a split turned an erasure into a run"),
  ERASURE_COMMITTED("a replica stored a committed erasure"),
  ERASURE_COLLECTED("garbage collection removed an erasure"),
  DELTA_READ("a scan merged newer versions into a cached block"),
  DELTA_FOLDED("a cached block was folded with its delta"),
  HISTORY_MOVED("a replica stored dead versions in its history"),
  ITERATOR_GAVE_UP("an iterator gave up at a stretch of tombstones"),
  CHECKSUMS_AGREED("the checksums of a range's replicas agreed (with --checks or --damage)"),
  REPLICA_REPLACED("a replica that differed was replaced (with --damage)"),
  DISK_FULL("a client's write was refused because disks were full"),
  ABORTED("a client's transaction was refused"),
  UNKNOWN_OUTCOME("a client never learned how its transaction ended");

  private final String meaning;

  Probe(String meaning) {
    this.meaning = meaning;
  }

  public String meaning() {
    return meaning;
  }
}
