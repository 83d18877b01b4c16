package io.massifdb.benchmarks.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.benchmarks.sweep.Script.Purpose;
import io.massifdb.benchmarks.sweep.Script.Section;
import io.massifdb.benchmarks.sweep.Script.Trait;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SweepTest {
  @Test
  void theBuiltInScriptsHaveDistinctNames() throws IOException {
    assertThat(Scripts.builtIn().stream().map(Script::name))
        .hasSizeGreaterThanOrEqualTo(120)
        .doesNotHaveDuplicates();
  }

  @Test
  void aStatementEndsWhereTheNextLineIsNotIndented() {
    String text =
        """
        -- script: a, b; size 7; batch; driver
        DO $$ x;
          y $$;

        -- timed, each
        P;
        Q;\
        """
            .replace("\n", "\r\n");
    assertThat(Scripts.parse("\uFEFF" + text))
        .containsExactly(
            new Script(
                "a, b",
                7,
                Set.of(Trait.BATCH, Trait.DRIVER),
                List.of(
                    new Section(Purpose.SET_UP, false, List.of("DO $$ x;\n  y $$;")),
                    new Section(Purpose.TIMED, true, List.of("P;", "Q;")))));
  }

  @Test
  void aLineOutOfPlaceIsNamed() {
    assertThatThrownBy(() -> Scripts.parse("-- script: a; size 1\n-- timde\nP;"))
        .hasMessageContaining("-- timde");
    assertThatThrownBy(() -> Scripts.parse("\n")).hasMessageContaining("no script");
    assertThatThrownBy(() -> Scripts.parse("SELECT 1;")).hasMessageContaining("SELECT 1;");
    assertThatThrownBy(() -> Scripts.parse("-- script: a; size 1\nP;"))
        .hasMessageContaining("times nothing");
  }

  @Test
  void theReportLeadsWithTheWorstAndNamesWhatIsSlowGrowsOrDiffers() {
    String report =
        Report.of(
            List.of(
                result("even", pair(10, 10, 0), pair(100, 100, 0)),
                result("wrong", pair(10, 20, 1), pair(100, 200, 0)),
                result("square", pair(10, 20, 0), pair(100, 3200, 0))));
    assertThat(report)
        .containsSubsequence("| square |", "| wrong |", "| even |")
        .contains("6 shares of 3 scripts: 0.40.")
        .contains("50 ms or more: 1 (square).")
        .contains("unlike PostgreSQL: 1 (square).")
        .contains("different: 1 (wrong).");
  }

  @Test
  void severalRunsGiveEachServersMedianAndHideNoFault() {
    assertThat(Result.Pair.median(List.of(pair(1, 90, 0), pair(2, 10, 0), pair(9, 20, 0))))
        .isEqualTo(pair(2, 20, 0));
    assertThat(Result.Pair.median(List.of(pair(1, 1, 0), pair(2, 2, 0), pair(3, 3, 1))).fault())
        .contains("answers differ");
  }

  private static Result result(String name, Result.Pair usual, Result.Pair large) {
    return new Result(new Script(name, 1, Set.of(), List.of()), usual, large);
  }

  private static Result.Pair pair(double postgres, double massif, long massifAnswers) {
    return new Result.Pair(
        new Outcome.Timed(postgres, 0), new Outcome.Timed(massif, massifAnswers));
  }
}
