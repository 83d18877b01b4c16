package io.massifdb.simulation;

import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.rangestore.encoding.LocalKeys;
import io.massifdb.testkit.SeededRandom;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Makes one replica differ from the others behind Raft's back. The damage is a list of left locks
/// that no lease will ever take over: part of the replicated state, but of no client's answer, so
/// every workload can still be judged.
final class ReplicaDamage {
  /// Format 1, a term of -2, no locks.
  private static final byte[] NO_LOCKS = ByteBuffer.allocate(9).put((byte) 1).putLong(-2).array();

  private ReplicaDamage() {}

  static void inflict(SimulatedMachine machine, SeededRandom choice) {
    List<ReplicaStatus> replicas = machine.replicas();
    if (!replicas.isEmpty()) {
      WriteBatch damage = new WriteBatch();
      damage.put(Family.META, key(replicas.get(choice.nextInt(replicas.size()))), NO_LOCKS);
      machine.engine().write(damage);
      machine.engine().flush();
    }
  }

  /// Whether the replicas of each range agree again. Damage that a majority has is the truth.
  static boolean isRepaired(SimulatedCluster cluster) {
    Map<RangeId, Boolean> damaged = new TreeMap<>();
    for (SimulatedMachine machine : cluster.machines()) {
      for (ReplicaStatus replica : machine.replicas()) {
        boolean here = Arrays.equals(machine.engine().get(Family.META, key(replica)), NO_LOCKS);
        if (damaged.computeIfAbsent(replica.descriptor().id(), _ -> here) != here) {
          return false;
        }
      }
    }
    return true;
  }

  private static byte[] key(ReplicaStatus replica) {
    return LocalKeys.leftLocks(replica.descriptor().id()).bytes();
  }
}
