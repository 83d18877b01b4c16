package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.simulation.fault.Fault;
import io.massifdb.simulation.fault.Focus;
import io.massifdb.simulation.workload.WorkloadKind;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// One seed in every build, and two of each workload among the slow tests. Thousands are a matter
/// of `massif simulate`.
class SimulationTest {
  private static final Duration FAULTS = Duration.ofSeconds(5);

  @Test
  void aBankUnderFaultsKeepsItsMoney() {
    keepsItsPromises(1, WorkloadKind.BANK);
  }

  /// Continuous integration takes `massif.seed` from the id of the commit.
  @ParameterizedTest
  @Tag("slow")
  @EnumSource(WorkloadKind.class)
  void theSeedOfThisCommitPasses(WorkloadKind workload) {
    long seed =
        Long.getLong("massif.seed", 155) + Integer.toUnsignedLong(workload.name().hashCode());
    Outcome outcome =
        Simulation.run(
            new SimulationSettings(
                seed,
                workload,
                SimulationSettings.FAULTS,
                InjectedBug.NONE,
                Set.of(),
                Focus.NONE,
                null));
    assertThat(outcome.failure()).as(outcome.report()).isEmpty();
  }

  @ParameterizedTest
  @Tag("slow")
  @EnumSource(WorkloadKind.class)
  void aClusterUnderFaultsKeepsItsPromises(WorkloadKind workload) {
    keepsItsPromises(8, workload);
  }

  private static void keepsItsPromises(long seed, WorkloadKind workload) {
    Outcome outcome =
        Simulation.run(
            new SimulationSettings(
                seed, workload, FAULTS, InjectedBug.NONE, Set.of(), Focus.NONE, null));
    assertThat(outcome.failure()).as(outcome.report()).isEmpty();
    assertThat(outcome.statistics().committed()).isPositive();
    assertThat(outcome.faults()).isNotEmpty();
  }

  @Test
  @Tag("slow")
  void aClusterGoesOnWhileItsAddressesChange() {
    Outcome outcome =
        Simulation.run(
            new SimulationSettings(
                8,
                WorkloadKind.BANK,
                FAULTS,
                InjectedBug.NONE,
                Set.of(),
                Focus.on(Fault.NEW_ADDRESSES),
                null));
    assertThat(outcome.failure()).as(outcome.report()).isEmpty();
    assertThat(outcome.faults()).anyMatch(fault -> fault.contains("NEW_ADDRESSES"));
  }

  @Test
  @Tag("slow")
  void rangesReturnToANodeWithSlowWorkers() {
    Outcome outcome =
        Simulation.run(
            new SimulationSettings(
                8, WorkloadKind.BANK, FAULTS, InjectedBug.NONE, Set.of(), Focus.RETURNS, null));
    assertThat(outcome.failure()).as(outcome.report()).isEmpty();
    assertThat(outcome.probes()).containsKey(Probe.REPLICA_RETURNED);
  }

  @ParameterizedTest
  @Tag("slow")
  @EnumSource(
      names = {
        "BANK_INDEX",
        "QUEUE",
        "REFERENCES",
        "PARCELS",
        "VECTORS",
        "PARTITIONS",
        "CATALOG",
        "MUTEX",
        "MIGRATIONS"
      })
  void readCommittedGivesNoSerializationFailureOnAHealthyCluster(WorkloadKind workload) {
    Outcome outcome =
        Simulation.run(
            new SimulationSettings(
                8, workload, FAULTS, InjectedBug.NONE, Set.of(), Focus.HEALTHY, null));
    assertThat(outcome.failure()).as(outcome.report()).isEmpty();
    assertThat(outcome.statistics().committed()).isPositive();
  }
}
