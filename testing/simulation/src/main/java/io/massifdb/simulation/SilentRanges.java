package io.massifdb.simulation;

import io.massifdb.kvapi.RangeId;
import io.massifdb.rangestore.ReplicaStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Which ranges nobody serves, for the reader of a run that did not go on.
final class SilentRanges {
  private SilentRanges() {}

  /// A line for each range without a leaseholder, with what its replicas say; empty if none.
  static String describe(SimulatedCluster cluster) {
    Map<RangeId, List<String>> replicas = new TreeMap<>();
    List<RangeId> served = new ArrayList<>();
    for (SimulatedMachine machine : cluster.machines()) {
      for (ReplicaStatus status : machine.replicas()) {
        RangeId range = status.descriptor().id();
        if (status.isLeaseholder()) {
          served.add(range);
        }
        replicas.computeIfAbsent(range, _ -> new ArrayList<>()).add(describe(machine, status));
      }
    }
    StringBuilder text = new StringBuilder();
    replicas.forEach((range, states) -> {
      if (!served.contains(range)) {
        text.append("\n  ").append(range).append(" has no leaseholder: ");
        text.append(String.join("; ", states));
      }
    });
    return text.toString();
  }

  private static String describe(SimulatedMachine machine, ReplicaStatus status) {
    return "%s (replica %d of %s) follows %s in term %d, applied %d"
        .formatted(
            machine.id(),
            status.replicaId(),
            status.descriptor().replicas().stream()
                .map(each -> each.node() + (each.learner() ? "?" : ""))
                .toList(),
            status.leader(),
            status.term(),
            status.appliedIndex());
  }
}
