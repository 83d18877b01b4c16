package io.massifdb.simulation.workload;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class SequenceHistoryTest {
  private final SequenceHistory history = new SequenceHistory("s");

  @Test
  void callsThatOverlapMayTakeEffectInAnyOrder() {
    long first = history.moves(true, 1);
    long second = history.moves(false, 2);
    history.taken(second + 1, 3, 5);
    history.taken(second, 4, 6);
    history.moved(second, 7);
    history.taken(first + 1, 8, 9);
    assertThatCode(history::judge).doesNotThrowAnyException();
  }

  @Test
  void aValueIsGivenOnce() {
    history.taken(1, 1, 3);
    assertThatThrownBy(() -> history.taken(1, 2, 4)).hasMessageContaining("twice");
  }

  @Test
  void theValueOfASetvalCountsAsGiven() {
    long target = history.moves(true, 1);
    assertThatThrownBy(() -> history.taken(target, 2, 3)).hasMessageContaining("given already");
  }

  @Test
  void nothingOldIsGivenAfterAnAcknowledgedSetval() {
    history.moved(history.moves(true, 1), 2);
    history.taken(1, 3, 4);
    assertThatThrownBy(history::judge).hasMessageContaining("was in the values from 1 ");
  }

  @Test
  void anUnansweredSetvalHoldsOnceItWasSeen() {
    history.taken(history.moves(false, 1), 2, 3);
    history.taken(1, 4, 5);
    assertThatThrownBy(history::judge).hasMessageContaining("was in the values from 1 ");
  }

  @Test
  void lastValueMayFallButNotBelowWhatWasGiven() {
    history.read(9, 1, 2);
    history.taken(5, 3, 4);
    assertThatCode(history::judge).doesNotThrowAnyException();
    history.read(4, 5, 6);
    assertThatThrownBy(history::judge).hasMessageContaining("went back");
  }
}
