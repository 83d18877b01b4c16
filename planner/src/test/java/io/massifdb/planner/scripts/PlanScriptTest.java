package io.massifdb.planner.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.planner.phase.Phases;
import io.massifdb.testkit.script.Script;
import io.massifdb.testkit.script.ScriptRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Statements and their plans, one script for each topic; [PlanInterpreter] has the directives.
/// `-Dmassif.record=true` writes today's plans into the scripts.
///
/// A recorded plan is what the planner does, not always what it should do: a comment that begins
/// with `POOR` says what would be better, and goes when the plan is mended.
final class PlanScriptTest {
  private static final Path FOLDER = Path.of("src/test/resources/plans");

  /// The script runner's own switch for recording.
  private static final String REWRITE = "rewrite";

  static List<String> scripts() throws IOException {
    try (Stream<Path> files = Files.walk(FOLDER)) {
      return files
          .map(file -> FOLDER.relativize(file).toString())
          .filter(name -> name.endsWith(".txt") && !name.startsWith("schemas"))
          .sorted()
          .toList();
    }
  }

  @Test
  void everyRuleHasAScriptInWhichItFires() {
    for (String rule : Phases.ruleNames()) {
      Script script = Script.read(FOLDER.resolve("rules").resolve(rule + ".txt"));
      assertThat(script.directives())
          .as(rule)
          .anyMatch(it -> it.expected().contains(": " + rule + "\n"));
    }
  }

  @ParameterizedTest
  @MethodSource("scripts")
  void plansAsRecorded(String script) {
    boolean before = Boolean.getBoolean(REWRITE);
    System.setProperty(REWRITE, String.valueOf(before || Boolean.getBoolean("massif.record")));
    try {
      ScriptRunner.run(FOLDER.resolve(script), new PlanInterpreter(FOLDER)::interpret);
    } finally {
      System.setProperty(REWRITE, String.valueOf(before));
    }
  }
}
