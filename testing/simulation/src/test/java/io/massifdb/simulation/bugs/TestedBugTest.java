package io.massifdb.simulation.bugs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;
import static org.junit.platform.launcher.EngineFilter.includeEngines;

import java.io.IOException;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/// A bug that seeds hardly ever meet has a test that plays the one situation, and that finds it.
@Tag("slow")
@Tag("redefines-classes")
class TestedBugTest {
  static Stream<PlantedBug> tested() {
    return Arrays.stream(PlantedBug.values()).filter(bug -> bug.test() != null);
  }

  @ParameterizedTest
  @MethodSource("tested")
  void itsTestFailsWithTheBugAndWithNothingElse(PlantedBug bug)
      throws IOException, InterruptedException {
    Planting planting = new Planting(Redefinition.instrumentation());
    assertThat(run(bug).getTestsSucceededCount()).as("without the bug").isEqualTo(1);
    planting.plant(bug);
    try {
      assertThat(run(bug).getTestsFailedCount()).as("with the bug").isEqualTo(1);
    } finally {
      planting.remove(bug);
    }
  }

  private static TestExecutionSummary run(PlantedBug bug) {
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selectMethod("io.massifdb." + bug.test()))
                .filters(includeEngines("junit-jupiter"))
                .build(),
            listener);
    return listener.getSummary();
  }
}
