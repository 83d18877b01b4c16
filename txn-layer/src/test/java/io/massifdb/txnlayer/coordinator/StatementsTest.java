package io.massifdb.txnlayer.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.kvapi.Timestamp;
import org.junit.jupiter.api.Test;

/// The views of statements that run one after another, or one within another.
class StatementsTest {
  private static final Timestamp SNAPSHOT = new Timestamp(7);

  private final Statements statements = new Statements(new Steps(), new Lifecycle());

  @Test
  void aStatementIsFirstUntilAnEarlierOneHasReadOrWritten() {
    statements.begin(0, false);
    statements.begin(0, false);
    statements.noteRead();
    assertThat(statements.isFirst()).isTrue();
    statements.begin(0, false);
    assertThat(statements.isFirst()).isFalse();

    Statements writer = new Statements(new Steps(), new Lifecycle());
    writer.begin(1, true);
    assertThat(writer.isFirst()).isFalse();
  }

  @Test
  void aSuspendedStatementReadsInItsOwnViewAndCannotRestart() {
    statements.begin(3, true);
    ReadView cursor = statements.restartable(() -> true, () -> statements.suspend(SNAPSHOT, false));
    statements.begin(8, true);
    ReadView running = statements.view();

    ReadView seen = statements.resume(cursor, statements::view);
    assertThat(seen.position()).isEqualTo(3);
    assertThat(seen.snapshot()).isEqualTo(SNAPSHOT);
    assertThat(seen.mayRestart().getAsBoolean()).isFalse();
    assertThat(statements.view()).isEqualTo(running);
  }

  @Test
  void aFailedReadGivesTheRunningStatementItsViewBack() {
    ReadView cursor = statements.suspend(SNAPSHOT, false);
    statements.begin(8, true);
    ReadView running = statements.view();
    assertThatThrownBy(() ->
            statements.resume(
                cursor,
                () -> {
                  throw new IllegalStateException();
                }))
        .isInstanceOf(IllegalStateException.class);
    assertThat(statements.view()).isEqualTo(running);
  }

  @Test
  void onlyAPeekAtLaterWritesLeavesThemHidden() {
    statements.begin(3, true);
    ReadView later = statements.view().at(8);
    assertThat(statements.peek(later, statements::view)).isEqualTo(later);
    assertThat(statements.view().position()).isEqualTo(3);
    assertThat(statements.resume(later, statements::view)).isEqualTo(later);
    assertThat(statements.view().position()).isEqualTo(8);
  }

  @Test
  void anEnclosingStatementContinuesAsItWas() {
    statements.begin(0, false);
    statements.lockExplicitly();
    statements.noteRead();
    ReadView outer = statements.view();
    try (var _ = statements.enclose(SNAPSHOT)) {
      statements.begin(5, true);
      assertThat(statements.view().locksExplicitly()).isFalse();
      assertThat(statements.livePositions()).containsExactly(0, 5);
    }
    assertThat(statements.view()).isEqualTo(outer.keeping(SNAPSHOT));
    assertThat(statements.isFirst()).isTrue();
    assertThat(statements.runningHasRead()).isTrue();
    assertThat(statements.areAnySuspended()).isFalse();
  }

  @Test
  void aRollbackDropsLaterSavepointsButNoSuspendedStatement() {
    statements.mark(2);
    statements.mark(4);
    statements.begin(6, true);
    ReadView cursor = statements.suspend(null, false);
    statements.begin(9, true);
    statements.unmarkAfter(2);
    assertThat(statements.livePositions()).containsExactly(2, 6, 9);
    statements.release(cursor);
    assertThat(statements.livePositions()).containsExactly(2, 9);
  }
}
