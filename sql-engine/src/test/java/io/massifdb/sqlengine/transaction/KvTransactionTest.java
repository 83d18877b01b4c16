package io.massifdb.sqlengine.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.catalog.CatalogSnapshot;
import org.junit.jupiter.api.Test;

class KvTransactionTest {
  private final Parts parts = new Parts();
  private final KvTransaction kv = parts.kv;

  @Test
  void onlyOpeningBeginsTheTransactionAndOnlyOnce() {
    kv.applyLockTimeout();
    kv.cancel();
    kv.commit();
    kv.rollback();
    assertThat(parts.calls).isEmpty();

    kv.open();
    kv.open();
    assertThat(parts.calls)
        .containsExactly("present begins", "present watch", "present setLockTimeout");
  }

  @Test
  void aRestartStaysInThePastAndTheNextTransactionDoesNot() {
    kv.readPast(() -> parts.begin("past"), null);
    kv.open();
    kv.forgetAttempt();
    kv.open();
    kv.forgetAttempt();
    kv.end();
    kv.open();

    assertThat(parts.calls)
        .filteredOn(call -> call.endsWith("begins"))
        .containsExactly("past begins", "past begins", "present begins");
  }

  @Test
  void aReadOfThePastTakesThePlaceOfTheTransactionOnlyWhileItRuns() {
    kv.open();
    var snapshot = new PastSnapshot(parts.begin("reader"), CatalogSnapshot.empty(), "role", false);
    parts.calls.clear();

    assertThatThrownBy(() ->
            kv.inPast(
                snapshot,
                () -> {
                  assertThat(kv.readsChosenPast()).isTrue();
                  assertThat(parts.characteristics.isReadOnly()).isTrue();
                  kv.cancel();
                  throw new IllegalStateException("cancelled");
                }))
        .hasMessage("cancelled");
    kv.cancel();

    assertThat(parts.calls).containsExactly("reader cancel", "present cancel");
    assertThat(kv.readsPast()).isFalse();
    assertThat(parts.characteristics.isReadOnly()).isFalse();
  }
}
