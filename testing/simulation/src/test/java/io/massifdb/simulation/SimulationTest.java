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
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.EnumSource;

/// One seed in every build, and two of each workload among the slow tests. Thousands are a matter
/// of `massif simulate`.
class SimulationTest {
  private static final Duration FAULTS = Duration.ofSeconds(5);

  @Test
  void aBankUnderFaultsKeepsItsMoney() {
    keepsItsPromises(1, WorkloadKind.BANK);
  }

  /// The seed is fixed, so that only a change of the code can fail this. The long parts of the
  /// checks pass a fresh one in `massif.seed`.
  @ParameterizedTest
  @Tag("slow")
  @EnumSource(WorkloadKind.class)
  void aRunOfFullLengthPasses(WorkloadKind workload) {
    passes(
        Long.getLong("massif.seed", 155) + Integer.toUnsignedLong(workload.name().hashCode()),
        workload);
  }

  @ParameterizedTest
  @Tag("slow")
  @CsvFileSource(resources = "/failed-seeds.csv")
  void aSeedThatOnceFailedPasses(long seed, WorkloadKind workload) {
    passes(seed, workload);
  }

  private static void passes(long seed, WorkloadKind workload) {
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

  /// Each run fills its disks and frees them, if need be after the faults.
  @Test
  @Tag("slow")
  void disksFillUpUnderFaultsAndDeletesFreeThem() {
    int refusals = 0;
    for (long seed = 1; seed <= 5; seed++) {
      Outcome outcome =
          Simulation.run(
              new SimulationSettings(
                  seed,
                  WorkloadKind.FULL_DISKS,
                  SimulationSettings.FAULTS,
                  InjectedBug.NONE,
                  Set.of(),
                  Focus.NONE,
                  null));
      assertThat(outcome.failure()).as(outcome.report()).isEmpty();
      refusals += outcome.probes().getOrDefault(Probe.DISK_FULL, 0);
    }
    assertThat(refusals).isPositive();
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
