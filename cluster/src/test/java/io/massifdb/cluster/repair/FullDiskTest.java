package io.massifdb.cluster.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeEpoch;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.txnlayer.DiskFullException;
import io.massifdb.txnlayer.routing.WriteGate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// When a disk counts as full, and what its node does then.
class FullDiskTest {
  private static final long MIB = 1 << 20;
  private static final long GIB = 1 << 30;
  private static final NodeId ONE = new NodeId(1);
  private static final NodeId TWO = new NodeId(2);
  private static final NodeId THREE = new NodeId(3);
  private static final KeySpan TABLES = new KeySpan(Keys.TABLES_START, Key.MAX);

  private final ClusterSettings settings = ClusterSettings.standalone();

  @Test
  void theReserveSuitsSmallAndHugeDisks() {
    assertThat(level(DiskLevel.ROOM, 500 * GIB, 10 * GIB)).isEqualTo(DiskLevel.ROOM);
    assertThat(level(DiskLevel.ROOM, 500 * GIB, 2500 * MIB)).isEqualTo(DiskLevel.SCARCE);
    assertThat(level(DiskLevel.LOW, 500 * GIB, 2500 * MIB)).isEqualTo(DiskLevel.SCARCE);
    assertThat(level(DiskLevel.ROOM, 500 * GIB, 200 * MIB)).isEqualTo(DiskLevel.EXHAUSTED);
    assertThat(level(DiskLevel.EXHAUSTED, 400 * MIB, 105 * MIB)).isEqualTo(DiskLevel.FULL);
    assertThat(level(DiskLevel.ROOM, 500 * GIB, 1500 * MIB)).isEqualTo(DiskLevel.LOW);
    assertThat(level(DiskLevel.ROOM, 500 * GIB, 1000 * MIB)).isEqualTo(DiskLevel.FULL);
    assertThat(level(DiskLevel.ROOM, 400 * MIB, 300 * MIB)).isEqualTo(DiskLevel.ROOM);
    assertThat(level(DiskLevel.ROOM, 400 * MIB, 105 * MIB)).isEqualTo(DiskLevel.LOW);
    assertThat(level(DiskLevel.FULL, 400 * MIB, 105 * MIB)).isEqualTo(DiskLevel.FULL);
    settings.override(RepairSettings.RESERVE_PERCENT, 0L);
    assertThat(level(DiskLevel.FULL, 400 * MIB, 0)).isEqualTo(DiskLevel.ROOM);
  }

  private DiskLevel level(DiskLevel before, long capacity, long available) {
    return before.next(new Disk.Space(capacity, available), settings);
  }

  @Test
  void aFullNodeStepsAsideOnlyWhileAMajorityHasRoom() {
    FullDiskPlan follower = plan(Set.of(THREE), List.of(), ONE, 50 * MIB);
    assertThat(follower).isEqualTo(new FullDiskPlan(List.of(), Set.of(new RangeId(4)), List.of()));
    assertThat(plan(Set.of(THREE), List.of(), THREE, 50 * MIB).leases())
        .containsExactly(new Request.TransferLease(TABLES.start(), ONE));
    assertThat(plan(Set.of(THREE), List.of(), ONE, 5 * MIB).paused()).as("after a DROP").isEmpty();

    FullDiskPlan needed = new FullDiskPlan(List.of(TABLES), Set.of(), List.of());
    assertThat(plan(Set.of(TWO, THREE), List.of(), ONE, 50 * MIB)).isEqualTo(needed);
    assertThat(plan(Set.of(THREE), List.of(TWO), ONE, 50 * MIB)).isEqualTo(needed);
  }

  /// Of node 3, whose replica has 20 MiB.
  private static FullDiskPlan plan(
      Set<NodeId> full, List<NodeId> down, NodeId leaseholder, long bytes) {
    List<NodeId> all = List.of(ONE, TWO, THREE);
    List<RangeReport> ranges =
        List.of(
            new RangeReport(3, Key.MIN, TABLES.start(), all, List.of(), ONE, bytes, 0, null, null),
            new RangeReport(
                4,
                TABLES.start(),
                TABLES.end(),
                all,
                List.of(),
                leaseholder,
                bytes,
                0,
                null,
                null));
    RangeDescriptor range =
        new RangeDescriptor(new RangeId(4), TABLES, List.of(), 4, new RangeEpoch(1, 1));
    ReplicaStatus own =
        new ReplicaStatus(range, 3, leaseholder, false, 1, 1, 20 * MIB, 0, 0, null, null);
    return FullDiskPlan.of(
        THREE, full, new StatusReport(List.of(), ranges, down, Map.of(), List.of()), List.of(own));
  }

  @Test
  void theGateRefusesExactlyTheClosedSpans() {
    WriteGate gate = new WriteGate();
    gate.close(
        List.of(new KeySpan(Key.of(5), Key.of(9)), new KeySpan(Key.of(6), Key.of(7))),
        List.of(),
        "full");
    assertThat(IntStream.range(4, 11).filter(it -> !gate.isOpen(Key.of(it))))
        .containsExactly(5, 6, 7, 8);
    assertThatThrownBy(() -> gate.requireOpen(Key.of(8))).isInstanceOf(DiskFullException.class);
    gate.close(List.of(), List.of(), "");
    assertThat(gate.isOpen(Key.of(8))).isTrue();
  }

  @Test
  void anExhaustedSpanTakesOnlyFewDeletions() {
    WriteGate gate = new WriteGate();
    List<KeySpan> exhausted = List.of(KeySpan.prefix(Key.of(5)));
    gate.close(List.of(TABLES), exhausted, "full");
    for (int i = 0; i < MIB; i++) {
      gate.requireRoomToDelete(Key.of(5));
      gate.requireRoomToDelete(Key.of(6));
    }
    gate.close(List.of(TABLES), exhausted, "full");
    assertThatThrownBy(() -> gate.requireRoomToDelete(Key.of(5)))
        .isInstanceOf(DiskFullException.class);
    gate.requireRoomToDelete(Key.of(6));

    gate.close(List.of(TABLES), List.of(), "full");
    gate.close(List.of(TABLES), exhausted, "full");
    gate.requireRoomToDelete(Key.of(5));
  }
}
