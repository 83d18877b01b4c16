package io.massifdb.txnlayer.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import org.junit.jupiter.api.Test;

/// What a gateway says of a holder whose begin timestamp may be on its way to it.
class PendingBeginsTest {
  private final TransactionRegistry registry = new TransactionRegistry();

  private static TransactionId id(int millis) {
    return new TransactionId(Timestamp.ofMillis(millis));
  }

  private TransactionId begin(int millis) {
    registry.register(id(millis), id(millis).begin(), null);
    return id(millis);
  }

  @Test
  void anUnknownYoungHolderIsAliveUntilTheAnswerIsThere() {
    begin(1);
    assertThat(registry.isAlive(id(3))).isFalse();
    PendingBegins.InFlight first = registry.beginning();
    assertThat(registry.isAlive(id(3))).isTrue();
    begin(3);
    first.close();
    assertThat(registry.isAlive(id(3))).isTrue();
    registry.deregister(id(3));
    assertThat(registry.isAlive(id(3))).isFalse();
  }

  @Test
  void whatEndedBeforeOrMeanwhileIsNotTakenForIt() {
    registry.deregister(begin(5));
    PendingBegins.InFlight first = registry.beginning();
    assertThat(registry.isAlive(id(4))).isFalse();
    assertThat(registry.isAlive(id(5))).isFalse();
    registry.deregister(begin(7));
    assertThat(registry.isAlive(id(6))).isTrue();
    assertThat(registry.isAlive(id(7))).isFalse();
    first.close();
  }

  /// Its lock would stay for as long as the gateway has work.
  @Test
  void aLostOneHasEndedWhenThoseSentBeforeHaveArrived() {
    PendingBegins.InFlight lost = registry.beginning();
    PendingBegins.InFlight second = registry.beginning();
    begin(9);
    PendingBegins.InFlight third = registry.beginning();
    lost.close();
    assertThat(registry.isAlive(id(8))).isTrue();
    second.close();
    assertThat(registry.isAlive(id(8))).isFalse();
    assertThat(registry.isAlive(id(10))).isTrue();
    third.close();
    assertThat(registry.isAlive(id(10))).isFalse();
  }
}
