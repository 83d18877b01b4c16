package io.massifdb.sqllocks.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.NodeId;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LockQueueTest {
  private final Claim reader = claim(1, 1, LockMode.ACCESS_SHARE);
  private final Claim migration = claim(2, 2, LockMode.ACCESS_EXCLUSIVE);
  private final Claim laterReader = claim(3, 3, LockMode.ACCESS_SHARE);

  @Test
  void compatibleClaimsAreGrantedTogether() {
    assertThat(granted(queue(reader, laterReader))).containsExactly(reader.id(), laterReader.id());
  }

  @Test
  void aWaiterIsNotStarvedByLaterClaimsThatTheHolderWouldAdmit() {
    LockQueue queue = queue(reader, migration, laterReader);
    assertThat(granted(queue)).containsExactly(reader.id());
    queue = queue.without(reader.id());
    assertThat(granted(queue)).containsExactly(migration.id());
    assertThat(granted(queue.without(migration.id()))).containsExactly(laterReader.id());
  }

  @Test
  void aHolderPassesTheWaiterThatWaitsForIt() {
    Claim upgrade = claim(4, reader.owner(), LockMode.ROW_EXCLUSIVE);
    assertThat(granted(queue(reader, migration).with(upgrade, Set.of(reader.mode()))))
        .containsExactly(reader.id(), upgrade.id());
  }

  @Test
  void anOwnerNeverWaitsForItself() {
    Claim upgrade = claim(4, reader.owner(), LockMode.ACCESS_EXCLUSIVE);
    assertThat(granted(queue(reader, upgrade))).containsExactly(reader.id(), upgrade.id());
  }

  @Test
  void aDrainingClaimBlocksOthersAndIsGrantedOnlyOnceDrained() {
    LockQueue queue = queue(migration.in(Claim.State.DRAINING), laterReader);
    assertThat(granted(queue)).isEmpty();
    assertThat(granted(queue.drained(migration.id()))).containsExactly(migration.id());
  }

  @Test
  void aClaimThatMayNotWaitLeavesNoTrace() {
    LockQueue queue = queue(reader);
    assertThat(queue.withIfFree(migration, Set.of())).isEqualTo(queue);
    assertThat(granted(queue.withIfFree(laterReader, Set.of()))).contains(laterReader.id());
  }

  @Test
  void aChangeWhoseReplyWasLostCanBeRepeated() {
    LockQueue queue = queue(migration, reader);
    assertThat(queue.with(reader, Set.of())).isEqualTo(queue);
    assertThat(queue.drained(migration.id())).isEqualTo(queue);
  }

  private static Claim claim(int number, int owner, LockMode mode) {
    return new Claim(new Claim.Id(1, number), new NodeId(1), owner, mode, Claim.State.WAITING);
  }

  private static LockQueue queue(Claim... claims) {
    LockQueue queue = LockQueue.EMPTY;
    for (Claim claim : claims) {
      queue = queue.with(claim, Set.of());
    }
    return queue;
  }

  private static List<Claim.Id> granted(LockQueue queue) {
    return queue.claims().stream().filter(Claim::isGranted).map(Claim::id).toList();
  }
}
