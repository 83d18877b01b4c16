package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.backup.archive.DataFile;
import io.massifdb.backup.archive.Seal;
import io.massifdb.backup.manifest.BackupChain;
import io.massifdb.backup.manifest.BackupCollection;
import io.massifdb.simulation.fault.Focus;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedDestinations;
import io.massifdb.testkit.SimulatedDestinations.Operation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Backups whose nodes die, stand still or do not share their storage, and backups far apart.
@Tag("slow")
class BackupJobTest {
  private static final String BACKUP = "BACKUP TABLE t INTO 'sim://b'";
  private static final String MORE = "BACKUP TABLE t INTO LATEST IN 'sim://b'";
  private static final int RANGES = 12;

  private final ScriptedCluster world =
      new ScriptedCluster(Focus.NONE.with(Focus.TinyLimit.VERSIONS));
  private final SimulatedDestinations storage = world.cluster().destinations();

  /// The node that has stored each file.
  private final Map<String, String> writers = new TreeMap<>();

  @Test
  void anotherNodeFinishesWhatADeadOneBegan() {
    world.play(() -> takeOver(SimulatedMachine::crash, _ -> {}));
  }

  @Test
  void aNodeThatStoodStillChangesNothingAfterwards() {
    world.play(() -> takeOver(SimulatedMachine::pause, SimulatedMachine::resume));
  }

  private void takeOver(Consumer<SimulatedMachine> stop, Consumer<SimulatedMachine> afterwards) {
    SimulatedMachine leader = world.cluster().oracle();
    SimulatedMachine first = other(leader);
    SimulatedClient witness = table(leader);
    storage.setLatency(Duration.ofMillis(400));
    witness.query("SET CLUSTER SETTING backup.node_concurrency = 1");
    world.connect(first, "operator").query(BACKUP + " WITH detached");
    while (Long.parseLong(job(witness, "rows_done")) < 30) {
      world.sleep(Duration.ofMillis(10));
    }
    stop.accept(first);
    long finished = Long.parseLong(job(witness, "rows_done")) / 10;
    assertThat(finished).isLessThan(RANGES);
    Set<String> before = Set.copyOf(writers.keySet());
    while (!job(witness, "finished IS NOT NULL").equals("t")) {
      world.sleep(Duration.ofMillis(200));
    }
    afterwards.accept(first);
    world.sleep(Duration.ofSeconds(3));

    assertThat(job(witness, "status || ' ' || rows_done")).isEqualTo("succeeded " + RANGES * 10);
    assertThat(job(witness, "node_id")).isNotEqualTo(String.valueOf(first.id().value()));
    assertThat(files()).filteredOn(before::contains).hasSizeGreaterThanOrEqualTo((int) finished);
    assertThat(
            witness
                .query("SHOW BACKUP FROM LATEST IN 'sim://b' WITH check_files")
                .rows()
                .getFirst())
        .contains(String.valueOf(RANGES * 10));
  }

  @Test
  void leaseholdersWriteTheFiles() {
    world.play(() -> {
      SimulatedClient client = table(world.cluster().oracle());
      world.cluster().transferSome(new SeededRandom(1));
      world.sleep(Duration.ofSeconds(1));
      client.query(BACKUP);
      Set<String> leaseholders = new TreeSet<>();
      client
          .query("SELECT leaseholder FROM massif_internal.massif_ranges WHERE table_name LIKE '%t'")
          .rows()
          .forEach(row -> leaseholders.add("n" + row.getFirst()));
      assertThat(leaseholders).hasSizeGreaterThan(1);
      assertThat(files().stream().map(writers::get).distinct())
          .containsExactlyInAnyOrderElementsOf(leaseholders);
    });
  }

  @Test
  void storageThatIsNotSharedIsRefused() {
    SimulatedMachine apart = world.cluster().machines().get(1);
    apart.setDestinations(new SimulatedDestinations());
    world.play(() -> {
      SimulatedClient client = table(world.cluster().machines().getFirst());
      assertThatThrownBy(() -> client.query(BACKUP))
          .hasMessageContaining("node 2: sim://b is not the same place on all nodes");
      assertThat(storage.open("sim://b").list("")).isEmpty();
      assertThat(
              client
                  .query(
                      "SELECT sum(value) FROM massif_internal.massif_metrics"
                          + " WHERE name = 'massif_jobs_failed_total'")
                  .rows())
          .containsExactly(List.of("1"));
    });
  }

  @Test
  void historyIsHeldForTheNextBackupButNotForEver() {
    world.play(() -> {
      SimulatedClient client = table(world.cluster().oracle());
      client.query("SET CLUSTER SETTING backup.history_retention = '20s'");
      client.query(BACKUP);
      change(client, 15);
      assertThat(
              client
                  .query(
                      "SELECT value FROM massif_internal.massif_metrics WHERE name ="
                          + " 'massif_backup_last_success_timestamp_seconds'")
                  .rows())
          .isNotEmpty();
      assertThat(client.query(MORE).rows().getFirst().get(3)).isEqualTo("15");
      assertThat(client.query("TABLE massif_internal.massif_history_holds").rows()).hasSize(1);
      change(client, 35);
      assertThatThrownBy(() -> client.query(MORE)).hasMessageContaining("no longer kept");
    });
  }

  private void change(SimulatedClient client, int seconds) {
    for (int i = 0; i < seconds; i++) {
      client.query("UPDATE t SET v = v + 1 WHERE id = 1");
      world.sleep(Duration.ofSeconds(1));
    }
  }

  private SimulatedMachine other(SimulatedMachine machine) {
    return world.cluster().machines().stream()
        .filter(it -> it != machine)
        .findFirst()
        .orElseThrow();
  }

  /// Creates a table of ten rows in each range.
  private SimulatedClient table(SimulatedMachine gateway) {
    storage.beforeEach((operation, name) -> {
      if (operation == Operation.PUT) {
        writers.put(name, Thread.currentThread().getName().replaceFirst("\\..*", ""));
      }
    });
    SimulatedClient client = world.connect(gateway, "witness");
    client.query("CREATE TABLE t (id int PRIMARY KEY, v int)");
    client.query(
        "INSERT INTO t SELECT g, 0 FROM generate_series(0, %d) g".formatted(RANGES * 10 - 1));
    for (int i = 1; i < RANGES; i++) {
      client.query("ALTER TABLE t SPLIT AT VALUES (%d)".formatted(i * 10));
    }
    return client;
  }

  private List<String> files() {
    BackupCollection collection = new BackupCollection(storage.open("sim://b"));
    BackupChain chain = collection.load(collection.resolve(null), Seal.NONE);
    return chain.last().files().stream().map(DataFile::name).toList();
  }

  private static String job(SimulatedClient client, String expression) {
    String sql = "SELECT " + expression + " FROM massif_internal.massif_jobs";
    return client.query(sql).rows().getFirst().getFirst();
  }
}
