package io.massifdb.cluster.allocator;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class VerdictTest {
  private final Verdict<String> verdict = new Verdict<>("a");
  private long seconds;

  /// Proposes the value once a second, and returns what holds then.
  private String propose(String value, boolean isClear, int times) {
    for (int i = 0; i < times; i++) {
      var _ = verdict.weigh(value, isClear, Duration.ofSeconds(5), ++seconds * 1_000_000_000);
    }
    return verdict.value();
  }

  @Test
  void withoutEarlierDoubtTheLeastPatienceIsEnough() {
    propose("a", true, 100);
    assertThat(propose("b", false, 5)).isEqualTo("a");
    assertThat(propose("b", false, 1)).isEqualTo("b");
  }

  @Test
  void aProposalMustLastAsLongAsTheDoubtBeforeIt() {
    propose("a", false, 40);
    assertThat(propose("b", false, 40)).isEqualTo("a");
    assertThat(propose("b", false, 1)).isEqualTo("b");
  }

  @Test
  void longDoubtCostsTwoMinutesAndTwiceThatAfterAChange() {
    propose("a", false, 1_000);
    assertThat(propose("b", false, 121)).isEqualTo("b");
    assertThat(propose("a", false, 240)).isEqualTo("b");
    assertThat(propose("a", false, 1)).isEqualTo("a");
  }

  @Test
  void aLongProposalThatWasWithdrawnRaisesTheBar() {
    propose("a", false, 1_000);
    propose("b", false, 101);
    propose("a", false, 1);
    assertThat(propose("b", false, 500)).isEqualTo("a");
    assertThat(propose("b", false, 1)).isEqualTo("b");
  }

  @Test
  void calmEndsDoubt() {
    propose("a", false, 1_000);
    propose("a", true, 61);
    assertThat(propose("b", false, 6)).isEqualTo("b");
  }

  @Test
  void clearEvidenceNeedsOnlyASecondRound() {
    propose("a", false, 1_000);
    assertThat(propose("b", true, 1)).isEqualTo("a");
    assertThat(propose("b", true, 1)).isEqualTo("b");
  }
}
