package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The test of the test: bugs that were put in are found, and can be seen again.
@Tag("slow")
@Tag("redefines-classes")
class InjectedBugTest {
  private record Run(int exitCode, List<String> lines) {
    static Run of(String... arguments) {
      StringWriter output = new StringWriter();
      int exitCode = Simulate.run(new PrintWriter(output, true), arguments);
      return new Run(exitCode, output.toString().lines().toList());
    }
  }

  @Test
  void aForgottenBatchIsFoundAndItsReplayCommandFindsItAgain() {
    // A lost write may be overwritten or replaced by a snapshot, so not every seed shows it.
    String options;
    Run run;
    int seed = 0;
    do {
      options = "--seed " + ++seed + " --workload BANK --bug LOST_BATCH";
      run = Run.of((options + " --no-shrink").split(" "));
    } while (run.exitCode() == 0 && seed < 12);
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.lines().getFirst()).startsWith("seed " + seed + " BANK: FAILED");
    String replay = run.lines().getLast().strip();
    assertThat(replay).isEqualTo("replay: ./massif simulate " + options);
    String[] words = replay.substring("replay: ./massif simulate ".length()).split(" ");
    assertThat(Run.of(words).lines()).startsWith(run.lines().getFirst());
  }

  @Test
  void withoutTheBugTheSeedPasses() {
    Run run = Run.of("--seed", "3");
    assertThat(run.exitCode()).as(run.toString()).isZero();
    assertThat(run.lines()).singleElement().asString().startsWith("seed 3 BANK: passed");
  }

  @Test
  void badUsageIsToldFromAFailure() {
    assertThat(Run.of("--seed", "x").exitCode()).isEqualTo(2);
  }
}
