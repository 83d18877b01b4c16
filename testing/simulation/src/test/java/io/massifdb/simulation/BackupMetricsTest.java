package io.massifdb.simulation;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.backup.export.BackupServices;
import io.massifdb.backup.schedule.Schedule;
import io.massifdb.backup.schedule.ScheduleState;
import io.massifdb.backup.schedule.ScheduleStore;
import io.massifdb.cluster.job.JobDefinition;
import io.massifdb.cluster.job.JobKind;
import io.massifdb.server.node.Node;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Every node reports the same about backups and schedules, and one node counts the slots, whoever
/// leads and whoever has restarted. A node without a quorum reports only the last backup.
@Tag("slow")
class BackupMetricsTest {
  private static final String LAST = "massif_backup_last_success_timestamp_seconds";
  private static final String EVER = "massif_backup_ever_succeeded";
  private static final Duration READING = Duration.ofSeconds(12);

  private final ScriptedCluster world = new ScriptedCluster();
  private final SimulatedCluster cluster = world.cluster();

  @Test
  void throughRestartsAndTheLossOfTheQuorum() {
    world.play(() -> {
      SimulatedClient client = world.connect(cluster.oracle(), "operator");
      client.query("CREATE TABLE t (id int PRIMARY KEY)");
      world.sleep(READING);
      assertThat(everywhere(EVER)).containsOnly(0.0);
      assertThat(everywhere(LAST)).allMatch(it -> it.isNaN());

      client.query("BACKUP TABLE t INTO 'sim://by-hand'");
      String ended = "SELECT floor(extract(epoch FROM finished)) FROM massif_internal.massif_jobs";
      double last = Double.parseDouble(client.query(ended).rows().getFirst().getFirst());
      makeTrouble(client);
      world.sleep(READING.multipliedBy(2));
      assertEveryNodeTells(last);

      SimulatedMachine leader = cluster.oracle();
      leader.crash();
      world.sleep(READING);
      assertEveryNodeTells(last);

      running().forEach(SimulatedMachine::crash);
      cluster.machines().forEach(it -> it.start(false));
      world.sleep(READING.multipliedBy(2));
      assertEveryNodeTells(last);

      running().stream().skip(1).forEach(SimulatedMachine::crash);
      world.sleep(Duration.ofSeconds(50));
      assertThat(everywhere(LAST)).containsExactly(last);
      assertThat(everywhere("massif_backup_schedules_failing")).containsExactly(Double.NaN);
    });
  }

  private void makeTrouble(SimulatedClient client) {
    for (String name : List.of("failing", "overdue", "paused")) {
      client.query(
          "CREATE SCHEDULE " + name + " FOR BACKUP TABLE t INTO 'sim://s' RECURRING '@yearly'");
    }
    client.query("PAUSE SCHEDULE paused");
    client.query("DROP TABLE t");
    BackupServices services = node(cluster.oracle()).backups();
    ScheduleStore store = new ScheduleStore(services.transactions());
    List<Schedule> all = store.all();
    var _ = store.update(all.get(0).id(), (_, state) -> state.withTimes(1, 1));
    // A paused job keeps the next run from starting.
    JobDefinition stuck = new JobDefinition(999_999, JobKind.BACKUP, "", "massif", new byte[1]);
    var _ =
        store.update(
            all.get(1).id(),
            (transaction, state) -> {
              services.jobs().create(transaction, stuck);
              return state.started(new ScheduleState.Run(stuck.id(), "a", "a")).withTimes(1, 1);
            });
    services.jobs().pause(stuck.id());

    client.query("SET CLUSTER SETTING replication.max_slot_lag = '1s'");
    client.query("CREATE PUBLICATION p");
    client.query("SELECT pg_create_logical_replication_slot('lost', 'pgoutput')");
    world.sleep(Duration.ofSeconds(6));
    client.query("SET CLUSTER SETTING replication.max_slot_lag = '1000s'");
    client.query("SELECT pg_create_logical_replication_slot('idle', 'pgoutput')");
  }

  private void assertEveryNodeTells(double lastBackup) {
    assertThat(everywhere(LAST)).containsOnly(lastBackup);
    assertThat(everywhere(EVER)).containsOnly(1.0);
    assertThat(everywhere("massif_backup_schedules")).containsOnly(3.0);
    assertThat(everywhere("massif_backup_schedules_failing")).containsOnly(1.0);
    assertThat(everywhere("massif_backup_schedules_overdue")).containsOnly(1.0);
    assertThat(everywhere("massif_backup_schedules_paused")).containsOnly(1.0);
    assertThat(inSum("massif_replication_slots")).isEqualTo(2.0);
    assertThat(inSum("massif_replication_slots_lost")).isEqualTo(1.0);
    assertThat(inSum("massif_replication_slots_inactive")).isEqualTo(1.0);
    assertThat(inSum("massif_replication_slot_lag_ratio")).isStrictlyBetween(0.01, 0.1);
  }

  private double inSum(String metric) {
    return everywhere(metric).stream().mapToDouble(it -> it).sum();
  }

  private List<Double> everywhere(String metric) {
    return running().stream()
        .map(it -> node(it).services().metrics().values(metric).sum(metric))
        .toList();
  }

  private List<SimulatedMachine> running() {
    return cluster.machines().stream().filter(SimulatedMachine::isRunning).toList();
  }

  private static Node node(SimulatedMachine machine) {
    return requireNonNull(requireNonNull(machine.sql()).node());
  }
}
