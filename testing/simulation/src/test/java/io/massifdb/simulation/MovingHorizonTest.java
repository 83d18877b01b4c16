package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.simulation.fault.Focus;
import io.massifdb.testkit.SimulatedNetwork.Link;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The functions that list commits, while garbage collection moves the end of the history that they
/// are reading. Their list gets shorter, but it has no gap and the call does not fail.
@Tag("slow")
class MovingHorizonTest {
  private static final int WRITES = 24;
  private static final Duration BETWEEN_WRITES = Duration.ofMillis(400);

  /// Over slow links, much time passes between the search for the end of the history and the read.
  private static final Link SLOW = new Link(Duration.ofMillis(3), Duration.ofMillis(6), 0, 0);

  private final ScriptedCluster world =
      new ScriptedCluster(Focus.NONE.with(Focus.TinyLimit.VERSIONS, Focus.TinyLimit.CATALOG_LEASE));

  private SimulatedClient client;

  /// The nodes take turns, since one of them may hold all leases.
  private void play(List<String> setup, IntConsumer write, IntConsumer read) {
    world.play(() -> {
      List<SimulatedClient> clients =
          world.cluster().machines().stream().map(it -> world.connect(it, "client")).toList();
      client = clients.getFirst();
      setup.forEach(client::query);
      String role = column("SELECT current_user").getFirst();
      clients.forEach(it -> it.query("SET ROLE " + role));
      world.cluster().network().setUsual(SLOW);
      int calls = 0;
      for (int round = 1; round <= WRITES; round++) {
        write.accept(round);
        long end = world.nanos() + BETWEEN_WRITES.toNanos();
        while (world.nanos() < end) {
          client = clients.get(calls++ % clients.size());
          read.accept(round);
        }
      }
      clients.forEach(SimulatedClient::close);
    });
  }

  private List<String> column(String sql) {
    return client.query(sql).rows().stream().map(List::getFirst).toList();
  }

  private static List<String> downFrom(int first, int count) {
    return IntStream.range(0, count).mapToObj(i -> String.valueOf(first - i)).toList();
  }

  private void versionsHaveNoGap(String... setup) {
    List<String> oldest = new ArrayList<>();
    play(
        List.of(setup),
        round -> client.query("UPDATE t SET v = " + round),
        round -> {
          List<String> values = column("SELECT new_row->>'v' FROM massif_row_versions('t', 1)");
          assertThat(values).isNotEmpty().isEqualTo(downFrom(round, values.size()));
          oldest.add(values.getLast());
        });
    assertThat(oldest).startsWith("0").last().isNotEqualTo("0");
  }

  @Test
  void theVersionsOfARow() {
    versionsHaveNoGap("CREATE TABLE t (id INT PRIMARY KEY, v INT)", "INSERT INTO t VALUES (1, 0)");
  }

  @Test
  void theVersionsOfARowWhoseKeyIsASecondaryIndex() {
    versionsHaveNoGap(
        "CREATE TABLE t (id INT, v INT)",
        "ALTER TABLE t ADD PRIMARY KEY (id)",
        "INSERT INTO t VALUES (1, 0)");
  }

  /// The table keeps its history for longer than the one that its policy reads.
  @Test
  void theVersionsOfARowWhosePolicyCallsARoutine() {
    versionsHaveNoGap(
        "CREATE TABLE t (id INT PRIMARY KEY, v INT)",
        "CREATE TABLE allowed (id INT PRIMARY KEY)",
        "ALTER TABLE t CONFIGURE ZONE USING gc.ttlseconds = 3600",
        "ALTER TABLE allowed SPLIT AT VALUES (0)",
        "INSERT INTO allowed VALUES (1)",
        "INSERT INTO t VALUES (1, 0)",
        "CREATE FUNCTION allows(k INT) RETURNS BOOLEAN STABLE LANGUAGE plpgsql"
            + " AS $$ BEGIN RETURN EXISTS (SELECT FROM allowed WHERE id = k); END $$",
        "CREATE POLICY p ON t USING (allows(id))",
        "ALTER TABLE t ENABLE ROW LEVEL SECURITY",
        "CREATE ROLE reader IN ROLE pg_read_history",
        "GRANT ALL ON t, allowed TO reader",
        "INSERT INTO allowed VALUES (2)",
        "SET ROLE reader");
  }

  /// A commit that one range still has and another has lost must not be counted in part.
  @Test
  void theChangesOfATableInSeveralRanges() {
    String counts =
        "SELECT inserted + updated FROM massif_table_changes('t') WHERE operation = 'WRITE'";
    play(
        List.of(
            "CREATE TABLE t (id INT PRIMARY KEY, v INT)",
            "ALTER TABLE t SPLIT AT VALUES (2), (3), (4)",
            "INSERT INTO t SELECT g, 0 FROM generate_series(1, 4) g"),
        round -> client.query("UPDATE t SET v = " + round),
        _ -> assertThat(column(counts)).containsOnly("4"));
  }

  @Test
  void theChangesOfADefinition() {
    play(
        List.of("CREATE TABLE t (id INT PRIMARY KEY, v INT)"),
        round -> client.query("ALTER TABLE t ALTER v SET DEFAULT " + round),
        _ ->
            assertThat(column("SELECT operation FROM massif_table_changes('t')"))
                .startsWith("DDL")
                .isSubsetOf("DDL", "CREATE"));
  }

  @Test
  void theChangesOfADroppedTable() {
    List<String> oids = new ArrayList<>();
    play(
        List.of(),
        _ -> {
          client.query("CREATE TABLE t (id INT PRIMARY KEY)");
          oids.addAll(column("SELECT 't'::regclass::oid"));
          client.query("DROP TABLE t");
        },
        _ ->
            assertThat(column("SELECT operation FROM massif_table_changes(" + oids.getLast() + ")"))
                .containsExactly("DROP", "CREATE"));
  }
}
