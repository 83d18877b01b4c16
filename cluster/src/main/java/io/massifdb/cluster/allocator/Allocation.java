package io.massifdb.cluster.allocator;

import java.util.List;
import java.util.Map;

/// Decides the next moves, at most one per range, as a pure function of the cluster view and the
/// moves in flight. Placement comes first, then a lease's nearest node ([ClusterView#nearest]),
/// disk use, tenant groups, load and counts. A later rule never makes a move that an earlier one
/// would undo, so the cluster converges as long as the view stays the same. The [Decider] sees to
/// that (ADR 0135).
final class Allocation {
  private Allocation() {}

  /// @param underWay moves in flight, by range
  static List<Move> decide(ClusterView view, AllocatorSettings settings, Map<Long, Move> underWay) {
    AllocationDraft draft = new AllocationDraft(view, settings, underWay);
    Repair.decide(draft);
    Leases.place(draft);
    DiskBalance.decide(draft);
    GroupLeases.decide(draft);
    LoadBalance.decide(draft);
    Balance.decide(draft);
    Leases.balance(draft);
    return draft.decided();
  }
}
