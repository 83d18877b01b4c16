package io.massifdb.cluster.allocator;

import java.util.List;
import java.util.Map;

/**
 * What is to be done next, as a pure function of what is seen and what is under way. At most one
 * thing per range. Placement comes first, then disk use, load and numbers; a later rule never makes
 * a move that an earlier one would undo, so the whole comes to rest.
 */
final class Allocation {
  private Allocation() {}

  /**
   * Decides.
   *
   * @param underWay moves that have not ended, by range
   */
  static List<Move> decide(ClusterView view, AllocatorSettings settings, Map<Long, Move> underWay) {
    Draft draft = new Draft(view, settings, underWay);
    Repair.decide(draft);
    Leases.place(draft);
    DiskBalance.decide(draft);
    LoadBalance.decide(draft);
    Balance.decide(draft);
    Leases.balance(draft);
    return draft.decided();
  }
}
