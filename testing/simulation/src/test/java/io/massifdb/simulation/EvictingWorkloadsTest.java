package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.simulation.fault.Fault;
import io.massifdb.simulation.fault.Focus;
import io.massifdb.simulation.workload.WorkloadKind;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The workloads that lock and change tables reach evictions, and their invariants survive them.
@Tag("slow")
class EvictingWorkloadsTest {
  private static final int SEEDS_MAX = 60;
  private static final List<WorkloadKind> WORKLOADS =
      List.of(WorkloadKind.MUTEX, WorkloadKind.MIGRATIONS, WorkloadKind.CATALOG);
  private static final Focus SILENCES =
      Focus.on(Fault.PAUSE, Fault.ORACLE_PAUSE, Fault.ISOLATION)
          .with(Focus.TinyLimit.CATALOG_LEASE);

  /// Seeds change their meaning with the code, so the test takes the first that evicts.
  @Test
  void someSeedEvictsALiveGateway() {
    int evictions = 0;
    for (int seed = 1; seed <= SEEDS_MAX && evictions == 0; seed++) {
      WorkloadKind workload = WORKLOADS.get(seed % WORKLOADS.size());
      Outcome outcome =
          Simulation.run(
              new SimulationSettings(
                  seed,
                  workload,
                  Duration.ofSeconds(5),
                  InjectedBug.NONE,
                  Set.of(),
                  SILENCES,
                  null));
      assertThat(outcome.failure()).as(outcome.report()).isEmpty();
      evictions = outcome.probes().getOrDefault(Probe.EVICTION, 0);
    }
    assertThat(evictions).isPositive();
  }
}
