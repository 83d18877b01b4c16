package io.massifdb.distribution.soak;

import static io.massifdb.distribution.harness.Interval.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.harness.Faults.Event;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StallsTest {
  private static final Stalls STALLS =
      new Stalls(
          List.of(
              new Event("kill", 1, ofMillis(10_000, 30_000)),
              new Event("pause", 1, ofMillis(50_000, 60_000)),
              new Event(Stalls.FINALIZE, 0, ofMillis(90_000, 91_000)),
              new Event(Stalls.HALVES, 1, ofMillis(100_000, 110_000)),
              new Event("kill", 1, ofMillis(200_000, 220_000)),
              new Event("link", 1, ofMillis(400_000, 410_000))),
          List.of(ofMillis(9_900, 32_000), ofMillis(199_900, 210_000)));

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "before any event, 1000, 6001",
    "behind a migration but beyond the lease, 10000, 26000",
    "behind a migration but after the fault, 31000, 37000",
    "while the releases are mixed but without a migration, 50000, 56000",
    "that outlasts the halves, 100000, 116000",
    "behind a migration after finalizing, 200000, 206000",
    "long after a fault, 300000, 305500",
    "at a cut link, 400000, 406000"
  })
  void aStallWithoutAKnownCauseFails(String name, long from, long to) {
    assertThat(judge(from, to).failures()).singleElement().asString().endsWith("NO KNOWN CAUSE");
  }

  @ParameterizedTest
  @CsvSource({"9500, 24500, a migration waited", "99500, 115000, on the smaller side"})
  void aStallWithAKnownCauseIsOnlyReported(long from, long to, String cause) {
    Verdict verdict = judge(from, to);
    assertThat(verdict.failures()).isEmpty();
    assertThat(verdict.lines()).singleElement().asString().contains(cause);
  }

  @Test
  void aStallOfFiveSecondsNeedsNoCause() {
    assertThat(judge(400_000, 405_000).lines()).isEmpty();
  }

  private static Verdict judge(long from, long to) {
    return STALLS.judge("tpcc", List.of(ofMillis(from, to)));
  }
}
