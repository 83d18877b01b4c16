package io.massifdb.txnlayer.coordinator;

import static io.massifdb.txnlayer.IsolationLevel.READ_COMMITTED;
import static io.massifdb.txnlayer.IsolationLevel.REPEATABLE_READ;
import static io.massifdb.txnlayer.IsolationLevel.SERIALIZABLE;
import static io.massifdb.txnlayer.coordinator.World.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.footprint.ReadSpans.ReadSpan;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Which reads a transaction validates.
@ExtendWith(InWorld.class)
class ReadSetTest implements InWorld.Inhabited {
  private static final KeySpan PLAIN = KeySpan.of(key("plain"));
  private static final KeySpan GUARD = KeySpan.of(key("guard"));
  private static final Key PARENT = key("parent");

  private final World world = new World(5);

  @Override
  public World world() {
    return world;
  }

  private static List<KeySpan> validated(Owners owners) {
    return owners.reads.validatedSpans().stream().map(ReadSpan::span).toList();
  }

  private Owners afterReads(IsolationLevel isolation) {
    Owners owners = new Owners(world, isolation);
    owners.reads.noteRead(PLAIN, false);
    owners.reads.noteRead(GUARD, true);
    owners.reads.notePresent(PARENT);
    return owners;
  }

  @Test
  void onlySerializableValidatesPlainReads() {
    assertThat(validated(afterReads(SERIALIZABLE))).containsExactlyInAnyOrder(PLAIN, GUARD);
    assertThat(validated(afterReads(REPEATABLE_READ))).containsExactly(GUARD);
    assertThat(validated(afterReads(READ_COMMITTED))).containsExactly(GUARD);
  }

  @Test
  void aGuardIsValidatedEvenWhereValidationIsOff() {
    Owners owners = new Owners(world, SERIALIZABLE);
    List<KeySpan> validated =
        owners.reads.withoutValidation(() -> {
          owners.reads.noteRead(PLAIN, false);
          owners.reads.noteRead(GUARD, true);
          return validated(owners);
        });
    assertThat(validated).containsExactly(GUARD);
  }

  @Test
  void onlySerializableKeepsTheGuardsOfUndoneWork() {
    for (IsolationLevel isolation : IsolationLevel.values()) {
      Owners owners = afterReads(isolation);
      owners.reads.forgetGuardsSince(0);
      assertThat(validated(owners).contains(GUARD)).isEqualTo(isolation == SERIALIZABLE);
      assertThat(owners.reads.parents().containsKey(PARENT)).isEqualTo(isolation == SERIALIZABLE);
    }
  }

  @Test
  void theGuardsOfASuspendedStatementAreNotUndone() {
    Owners owners = afterReads(READ_COMMITTED);
    var _ = owners.statements.suspend(null, true);
    owners.reads.forgetGuardsSince(0);
    assertThat(validated(owners)).containsExactly(GUARD);
    assertThat(owners.reads.parents()).containsOnlyKeys(PARENT);
  }

  /// A reread ignores the transaction's intents, and would miss the row.
  @Test
  void aParentThatMayBeAnOwnIntentIsRefreshedAndNotReread() {
    Owners owners = new Owners(world, SERIALIZABLE);
    owners.flush("parent");
    owners.reads.notePresent(PARENT);
    assertThat(owners.reads.parents()).isEmpty();
    assertThat(validated(owners)).containsExactly(KeySpan.of(PARENT));
  }

  @Test
  void onlyAFirstStatementMayForgetItsReads() {
    Owners first = afterReads(SERIALIZABLE);
    first.reads.forgetAll();
    assertThat(validated(first)).isEmpty();
    assertThat(first.reads.parents()).isEmpty();

    Owners second = afterReads(SERIALIZABLE);
    second.beginStatement();
    assertThatThrownBy(second.reads::forgetAll).isInstanceOf(AssertionError.class);
  }
}
