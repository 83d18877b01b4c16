package io.massifdb.sqlengine.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.SqlException;
import io.massifdb.sqlfrontend.tree.Utility.TransactionModes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SavepointsTest {
  private final Parts parts = new Parts();
  private final List<String> events = new ArrayList<>();
  private final Savepoints savepoints =
      new Savepoints(parts.status, List.of(this::mark, parts.characteristics::mark));
  private int marks;
  private boolean rollBackFails;

  /// Marks are numbered from 1, in the order in which they are made.
  private Savepoints.Mark mark() {
    int number = ++marks;
    return new Savepoints.Mark() {
      @Override
      public void rollBack() {
        if (rollBackFails) {
          throw new IllegalStateException("no rollback");
        }
        events.add("roll back " + number);
      }

      @Override
      public void release() {
        events.add("release " + number);
      }

      @Override
      public void unlock() {
        events.add("unlock " + number);
      }
    };
  }

  @BeforeEach
  void begin() {
    parts.status.beginBlock(TransactionModes.NONE);
  }

  private void assertIsGone(String name) {
    assertThatThrownBy(() -> savepoints.rollbackTo(name))
        .isInstanceOf(SqlException.class)
        .hasMessage("savepoint \"%s\" does not exist", name);
  }

  @Test
  void aRollbackKeepsItsSavepointAndDropsTheLaterOnes() {
    savepoints.create("a", () -> {});
    savepoints.create("b", () -> {});

    savepoints.rollbackTo("a");
    savepoints.rollbackTo("a");

    assertIsGone("b");
    assertThat(events).containsExactly("roll back 1", "roll back 1");
  }

  @Test
  void aReleaseDropsItsSavepointAndTheLaterOnes() {
    savepoints.create("a", () -> {});
    savepoints.create("b", () -> {});

    savepoints.release("a");

    assertThat(savepoints.isEmpty()).isTrue();
    assertThat(events).containsExactly("release 1");
  }

  @Test
  void aRepeatedNameHidesTheOlderSavepointUntilItIsReleased() {
    savepoints.create("a", () -> {});
    savepoints.create("a", () -> {});

    savepoints.rollbackTo("a");
    savepoints.release("a");
    savepoints.rollbackTo("a");

    assertThat(events).containsExactly("roll back 2", "release 2", "roll back 1");
  }

  @Test
  void onlyARollbackToAKnownSavepointEndsTheFailedState() {
    savepoints.create("a", () -> {});
    savepoints.create("b", () -> {});
    assertThat(parts.status.failBlock()).isTrue();
    savepoints.unlockSinceNewest();

    assertIsGone("c");
    assertThat(parts.status.isFailed()).isTrue();

    savepoints.rollbackTo("a");
    assertThat(parts.status.isFailed()).isFalse();
    assertThat(events).containsExactly("unlock 2", "roll back 1");
  }

  @Test
  void aRollbackRestoresTheAccessMode() {
    savepoints.create("a", () -> {});
    parts.characteristics.setModes(new TransactionModes(null, true, null));

    savepoints.rollbackTo("a");

    assertThat(parts.characteristics.isReadOnly()).isFalse();
  }

  @Test
  void subtransactionsNest() {
    savepoints.beginSubtransaction();
    savepoints.beginSubtransaction();
    savepoints.endSubtransaction(false);
    savepoints.endSubtransaction(true);

    assertThat(events).containsExactly("roll back 2", "release 2", "release 1");
    assertThat(savepoints.isEmpty()).isTrue();
  }

  @Test
  void aSubtransactionEndsAlsoIfItsRollbackFails() {
    savepoints.beginSubtransaction();
    rollBackFails = true;

    assertThatThrownBy(() -> savepoints.endSubtransaction(false)).hasMessage("no rollback");

    assertThat(savepoints.isEmpty()).isTrue();
  }
}
