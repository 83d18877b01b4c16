package io.massifdb.sqlengine.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqlfrontend.tree.Utility.TransactionModes;
import io.massifdb.txnlayer.IsolationLevel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BlockStatusTest {
  private final Parts parts = new Parts();
  private final BlockStatus status = parts.status;

  @Test
  void aStatementOpensAnImplicitTransactionWithTheDefaults() {
    parts.settings.set("default_transaction_isolation", "read committed", false);
    assertThat(status.isIdle()).isTrue();

    status.ensure();

    assertThat(status.isImplicit()).isTrue();
    assertThat(status.inBlock()).isFalse();
    assertThat(status.protocolStatus()).isEqualTo('I');
    assertThat(parts.characteristics.isolation()).isEqualTo(IsolationLevel.READ_COMMITTED);
  }

  @Test
  void aLaterStatementKeepsTheBlockAndItsModes() {
    status.beginBlock(new TransactionModes("repeatable read", true, null));

    status.ensure();

    assertThat(status.protocolStatus()).isEqualTo('T');
    assertThat(parts.characteristics.isolation()).isEqualTo(IsolationLevel.REPEATABLE_READ);
    assertThat(parts.characteristics.isReadOnly()).isTrue();
  }

  @Test
  void onlyAnOpenBlockFailsAndItStaysFailedUntilItIsResumed() {
    assertThat(status.failBlock()).isFalse();
    status.ensure();
    assertThat(status.failBlock()).isFalse();
    status.beginBlock(TransactionModes.NONE);
    assertThat(status.failBlock()).isTrue();
    assertThat(status.failBlock()).isFalse();

    status.ensure();
    assertThat(status.protocolStatus()).isEqualTo('E');
    assertThat(status.inBlock()).isTrue();

    status.resumeBlock();
    assertThat(status.protocolStatus()).isEqualTo('T');
  }

  @Test
  void aRoutineRunsInABlockOfWhichTheClientIsNotTold() {
    status.ensure();
    parts.nesting.setNested(true);

    assertThat(status.inBlock()).isTrue();
    assertThat(status.protocolStatus()).isEqualTo('I');
  }

  @Test
  void theHintAppliesOnlyToAnImplicitTransactionThatHasNotBegun() {
    status.ensure();
    status.readOnlyHint();
    assertThat(parts.characteristics.isReadOnly()).isTrue();
    assertThat(parts.settings.get("transaction_read_only")).isEqualTo("off");

    Parts begun = new Parts();
    begun.status.ensure();
    begun.kv.open();
    begun.status.readOnlyHint();
    assertThat(begun.characteristics.isReadOnly()).isFalse();

    Parts block = new Parts();
    block.status.beginBlock(TransactionModes.NONE);
    block.status.readOnlyHint();
    assertThat(block.characteristics.isReadOnly()).isFalse();
  }

  @Test
  void onlyTheEndForgetsTheBlockAndItsTime() {
    status.beginBlock(TransactionModes.NONE);
    assertThat(status.beganMicros(10)).isEqualTo(10);

    status.forgetAttempt();

    assertThat(status.inBlock()).isTrue();
    assertThat(status.beganMicros(20)).isEqualTo(10);

    status.end();
    assertThat(status.beganMicros(30)).isEqualTo(30);
    status.ensure();
    assertThat(status.beganMicros(40)).isEqualTo(40);
  }

  @Test
  void listenersHearOnlyOfTransactionsThatAreOpen() {
    List<Boolean> heard = new ArrayList<>();
    status.onEnd(heard::add);

    status.announceEnd(false);
    status.ensure();
    status.announceEnd(true);

    assertThat(heard).containsExactly(true);
  }
}
