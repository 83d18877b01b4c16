package io.massifdb.sqlengine.execution.portal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.execution.memory.MemoryPool;
import io.massifdb.expression.SqlException;
import io.massifdb.sqlengine.execution.plan.PreparedStatement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PortalsTest {
  private final MemoryPool memory = new MemoryPool(Long.MAX_VALUE);
  private final Portals portals = new Portals();

  /// Opens a portal of the protocol, a cursor, and a cursor that an earlier commit has held.
  @BeforeEach
  void open() throws IOException {
    portals.put("bound", portal());
    portals.put("cursor", cursor());
    Portal held = cursor().declared(true, true);
    held.holdColumns(List.of());
    portals.put("held", held);
  }

  @Test
  void onlyAHeldCursorOutlivesItsTransaction() {
    portals.closeUnheld();
    assertThat(portals.all()).containsOnlyKeys("held");
  }

  @Test
  void aCursorWithHoldEndsWithATransactionThatDidNotCommit() throws IOException {
    Portal declared = cursor().declared(true, true);
    portals.put("new", declared);
    List<Portal> toRead = new ArrayList<>();
    portals.forEachToHold(toRead::add);
    assertThat(toRead).containsExactly(declared);
    portals.closeUnheld();
    assertThat(portals.find("new")).isNull();
  }

  @Test
  void aCommitInARoutineSparesThePortalOfItsCall() {
    portals.closeCursors();
    assertThat(portals.all()).containsOnlyKeys("bound", "held");
  }

  @Test
  void aRetryRunsAFinishedPortalAgainAndDeclaresItsCursorsAnew() {
    Portal bound = portals.all().get("bound");
    bound.finish();
    portals.rewind();
    assertThat(bound.isFinished()).isFalse();
    assertThat(portals.all()).containsOnlyKeys("bound", "held");
  }

  @Test
  void replacedAndClosedPortalsGiveTheirMemoryBack() {
    assertThat(memory.usedBytes()).isPositive();
    portals.put("cursor", portal());
    portals.closeAll();
    assertThat(memory.usedBytes()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "missing, 34000, does not exist",
    "held, 24000, is held from a previous transaction",
    "cursor, 24000, is not a simply updatable scan"
  })
  void currentOfSaysWhyACursorHasNoRowOfTheTable(String name, String state, String message) {
    assertThatThrownBy(() -> portals.key(name, 20_000, "t"))
        .hasMessageContaining(message)
        .isInstanceOfSatisfying(
            SqlException.class, e -> assertThat(e.state().code()).isEqualTo(state));
  }

  private static Portal portal() {
    return new Portal(
        new PreparedStatement("", null, List.of(), List.of()), List.of(), new short[0]);
  }

  private Portal cursor() throws IOException {
    Portal portal = portal();
    // A session takes nothing from the pool until it holds 64 KiB.
    portal.keep(CursorRowsTest.threeRows(memory).counted(List.of("x".repeat(128 << 10))));
    return portal;
  }
}
