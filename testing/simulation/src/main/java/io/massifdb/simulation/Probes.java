package io.massifdb.simulation;

import io.massifdb.cluster.rangecall.CallCodec;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.MergeStep;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.txnlayer.leader.MessageCodec;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Counts rare situations from outside: by what goes over the network or into an engine, and by
/// looking at the replicas now and then. Calls within a node are not seen; over a campaign that
/// does not matter.
final class Probes {
  private final Map<Probe, Integer> counts = new EnumMap<>(Probe.class);
  private final Map<RangeId, Long> terms = new TreeMap<>();
  private final Map<RangeId, Key> ends = new TreeMap<>();
  private final Map<RangeId, Long> configurations = new TreeMap<>();

  /// A gateway commits its own record with the same request as a recovery, but asks nobody before.
  private final Set<TransactionId> queried = new HashSet<>();

  private final Set<RangeId> first = new HashSet<>();
  private final Set<SentRun> runs = new HashSet<>();

  private final Map<Place, Long> replicaIds = new HashMap<>();

  private record Place(RangeId range, NodeId node) {}

  private record SentRun(TransactionId transaction, int firstSequence) {}

  Map<Probe, Integer> counts() {
    return counts;
  }

  void count(Probe probe, int times) {
    if (times > 0) {
      counts.merge(probe, times, Integer::sum);
    }
  }

  /// A message arrived.
  void received(Channel channel, byte[] payload) {
    switch (channel) {
      case KV -> {
        BatchRequest batch = CallCodec.batch(payload);
        batch.requests().forEach(this::received);
        TransactionHeader header = batch.transaction();
        count(Probe.RANGE_SNAPSHOT, header != null && header.needsSnapshot() ? 1 : 0);
        for (Request request : batch.requests()) {
          if (request instanceof Request.WriteRun run && isResent(batch, run)) {
            count(Probe.RUN_RESENT, 1);
          }
        }
      }
      case SNAPSHOT -> count(Probe.SNAPSHOT, 1);
      case RELAY_KV -> count(Probe.RELAYED_CALL, 1);
      case ORACLE ->
          count(Probe.COMBINED_DRAW, MessageCodec.drawRequest(payload).pace() == null ? 0 : 1);
      case WAITS -> count(Probe.WAIT, 1);
      case TRANSACTION_STATUS -> count(Probe.STATUS_INQUIRY, 1);
      default -> {}
    }
  }

  /// A transaction never uses a sequence twice, so that of a put tells its run from all others.
  private boolean isResent(BatchRequest batch, Request.WriteRun run) {
    TransactionHeader header = batch.transaction();
    return header != null
        && run.writes().getFirst() instanceof Request.Put put
        && !runs.add(new SentRun(header.id(), put.sequence()));
  }

  private void received(Request request) {
    if (request instanceof Request.Upkeep.Merging merging) {
      if (merging.step() == MergeStep.FREEZE) {
        count(Probe.MERGE_FROZEN, 1);
      } else if (merging.step() == MergeStep.THAW) {
        count(Probe.MERGE_TAKEN_BACK, 1);
      }
    } else if (request instanceof Request.Scan scan) {
      boolean isAhead = scan.lock() == LockStrength.NONE && scan.waitPolicy() == WaitPolicy.NO_WAIT;
      count(Probe.DISTANT_READ_AHEAD, isAhead ? 1 : 0);
    } else if (request instanceof Request.PushTransaction) {
      count(Probe.PUSH, 1);
    } else if (request instanceof Request.RecoverTransaction recover) {
      count(
          Probe.RECOVERY, queried.contains(recover.transaction()) || !recover.allInPlace() ? 1 : 0);
    } else if (request instanceof Request.Upkeep.AnnounceCommit) {
      count(Probe.ANNOUNCEMENT, 1);
    } else if (request instanceof Request.Upkeep.DelegatedCommit) {
      count(Probe.STAGED_COMMIT, 1);
      count(Probe.DELEGATED_COMMIT, 1);
    } else if (request instanceof Request.QueryIntent query) {
      queried.add(query.transaction());
      count(Probe.QUERY_INTENT, 1);
    } else if (request instanceof Request.ReopenTransaction reopen) {
      count(Probe.REOPENING, reopen.lacksWrite() ? 1 : 0);
    } else if (request instanceof Request.LockPredicate) {
      count(Probe.PREDICATE_LOCK, 1);
    } else if (request instanceof Request.PrepareLock) {
      count(Probe.PREPARED_LOCK, 1);
    } else if (request instanceof Request.DecidePrepared decide) {
      count(Probe.DECISION, decide.isReadOnly() ? 0 : 1);
    } else if (request instanceof Request.Refresh) {
      count(Probe.REFRESH, 1);
    } else if (request instanceof Request.HeartbeatTransaction) {
      count(Probe.HEARTBEAT, 1);
    } else if (request instanceof Request.EndTransaction end) {
      if (end.form() instanceof CommitForm.Stage) {
        count(Probe.STAGED_COMMIT, 1);
      } else if (end.form() instanceof CommitForm.OnePhase) {
        count(Probe.ONE_PHASE_COMMIT, 1);
      }
    }
  }

  /// Looks at terms and ranges.
  void look(SimulatedCluster cluster) {
    boolean begun = !first.isEmpty();
    for (SimulatedMachine machine : cluster.machines()) {
      for (ReplicaStatus status : machine.replicas()) {
        RangeId range = status.descriptor().id();
        Long term = terms.get(range);
        if (term != null && status.term() > term) {
          count(Probe.LEADER_CHANGE, 1);
        }
        terms.merge(range, status.term(), Math::max);
        long configuration = status.descriptor().epoch().configuration();
        Long before = configurations.get(range);
        if (before != null && before < configuration) {
          count(Probe.MEMBERS, 1);
        }
        configurations.merge(range, configuration, Math::max);
        Long earlier = replicaIds.put(new Place(range, machine.id()), status.replicaId());
        if (earlier != null && earlier < status.replicaId()) {
          count(Probe.REPLICA_RETURNED, 1);
        }
        Key end = status.descriptor().span().end();
        Key known = ends.put(range, end);
        if (known != null && known.compareTo(end) < 0) {
          count(Probe.MERGE, 1);
        }
        if (first.add(range) && begun) {
          count(Probe.SPLIT, 1);
        }
      }
    }
  }
}
