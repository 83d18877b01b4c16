package io.massifdb.simulation.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Each planted bug still finds the code that it breaks, and something is known to find the bug.
class PlantedBugTest {
  private static final Path FINDERS = Path.of("src/test/resources/planted-bugs.txt");

  @ParameterizedTest
  @EnumSource
  void changesTheClassThatItNames(PlantedBug bug) {
    assertThat(Planting.mutated(bug)).isNotEmpty();
  }

  /// The list keeps a bug from being added without a hunt, or dropped unnoticed.
  @Test
  void everyBugHasAFinder() throws IOException {
    List<String> lines =
        Files.readAllLines(FINDERS).stream().filter(line -> !line.startsWith("#")).toList();
    for (PlantedBug bug : PlantedBug.values()) {
      if (bug.test() == null) {
        assertThat(lines).contains(bug.name() + " seeds");
      } else {
        assertThat(lines).containsAnyOf(bug.name() + " test", bug.name() + " both");
      }
    }
    assertThat(lines).as("one line for each bug").hasSize(PlantedBug.values().length);
  }
}
