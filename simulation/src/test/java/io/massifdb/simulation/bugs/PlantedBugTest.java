package io.massifdb.simulation.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Each planted bug still finds the code that it breaks.
class PlantedBugTest {
  @ParameterizedTest
  @EnumSource
  void changesTheClassThatItNames(PlantedBug bug) {
    assertThat(Planting.mutated(bug)).isNotEmpty();
  }

  @Test
  void theListHasThemAll() throws IOException {
    assertThat(Files.readAllLines(Path.of("../docs/internals/planted-bugs.md")))
        .filteredOn(line -> line.matches("\\| [A-Z_]+ \\|.*"))
        .extracting(line -> line.split("\\|")[1].strip())
        .containsExactlyInAnyOrderElementsOf(
            Arrays.stream(PlantedBug.values()).map(PlantedBug::name).toList());
  }
}
