package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.SqlException;
import io.massifdb.kvapi.ChangeQuery;
import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.simulation.fault.Focus;
import io.massifdb.sqlengine.session.services.SqlServices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tables that change their tenant groups, against real garbage collection.
@Tag("slow")
class GroupHistoryTest {
  /// Longer than the history, a catalog lease and some rounds of collection together.
  private static final Duration SWEPT = Duration.ofSeconds(14);

  private final ScriptedCluster world =
      new ScriptedCluster(Focus.NONE.with(Focus.TinyLimit.VERSIONS, Focus.TinyLimit.CATALOG_LEASE));

  @Test
  void onlyThePresentRowsOfGroupsOutliveTheHistory() {
    play(client -> {
      client.query("INSERT INTO t VALUES (1, 'gone'), (2, 'kept')");
      client.query("ALTER TABLE t SET (tenant_group = 'other')");
      client.query("DELETE FROM t WHERE id = 1");
      client.query("ALTER TABLE t SET (tenant_group = 'first')");
      client.query("CREATE DATABASE twin TEMPLATE massif");
      client.query("DROP DATABASE twin");
      world.sleep(SWEPT);

      assertThat(client.query("SELECT v FROM t").rows()).containsExactly(List.of("kept"));
      assertThat(groupedKeys()).hasSize(1);
    });
  }

  @Test
  void aCloneSharesNoGroupWithItsOriginal() {
    play(client -> {
      client.query("INSERT INTO t VALUES (1, 'twice')");
      client.query("CREATE DATABASE twin TEMPLATE massif");

      assertThat(groupedKeys()).map(GroupKeys::group).hasSize(2).doesNotHaveDuplicates();
    });
  }

  @Test
  void aBackupHoldsTheHistoryOfATableThatJoinsAGroupLater() {
    // The database has no groups yet when the chain begins.
    play(
        "",
        client -> {
          client.query("CREATE TABLE lone (LIKE t INCLUDING ALL)");
          client.query("INSERT INTO lone VALUES (3, 'old')");
          // Without a range of its own, the history of the group would be held along with the
          // table's.
          client.query("ALTER TABLE lone SPLIT AT VALUES (0), (9)");
          client.query("CREATE TABLE border (id int PRIMARY KEY)");
          client.query("ALTER TABLE border SPLIT AT VALUES (0)");
          client.query("BACKUP TABLE lone INTO 'sim://lone'");
          client.query("ALTER TABLE t SET (tenant_group = 'first')");
          client.query("ALTER TABLE t ATTACH PARTITION lone FOR VALUES IN (3)");
          client.query("UPDATE lone SET v = 'between'");
          String between = now(client);
          client.query("UPDATE lone SET v = 'new'");
          client.query("ALTER TABLE t SET (tenant_group = 'other')");
          world.sleep(SWEPT);

          client.query("BACKUP TABLE lone INTO LATEST IN 'sim://lone'");
          client.query(
              "RESTORE TABLE lone FROM LATEST IN 'sim://lone' AS OF SYSTEM TIME '%s' WITH new_table_name = 'back'"
                  .formatted(between));
          assertThat(client.query("SELECT v FROM back").rows()).containsExactly(List.of("between"));
        });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DROP TABLE t",
        "TRUNCATE t",
        "ALTER TABLE t ALTER v TYPE varchar(9) USING v || '!'",
        "ALTER TABLE t SET (tenant_group = 'other')",
        "ALTER TABLE t RESET (tenant_group)",
        "ALTER TABLE t DETACH PARTITION t1; ALTER TABLE t1 RESET (tenant_group)"
      })
  void rowsThatLeaveAGroupKeepTheRetentionOfTheirDatabase(String change) {
    play(client -> {
      client.query("ALTER DATABASE massif CONFIGURE ZONE USING gc.ttlseconds = 600");
      addBriefNeighbour(client);
      assertOutlivesSweep(client, change);
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " WITH (tenant_group = 'first')"})
  void aTableThatChangesItsGroupKeepsItsOwnRetention(String parameters) {
    play(
        parameters,
        client -> {
          client.query("ALTER TABLE t CONFIGURE ZONE USING gc.ttlseconds = 600");
          assertOutlivesSweep(client, "ALTER TABLE t SET (tenant_group = 'other')");
        });
  }

  @Test
  void aDroppedTableDoesNotTakeTheRetentionOfAnotherInItsGroup() {
    play(client -> {
      client.query("ALTER DATABASE massif CONFIGURE ZONE USING gc.ttlseconds = 600");
      client.query("CREATE TABLE u (LIKE t) PARTITION BY LIST (id) WITH (tenant_group = 'first')");
      client.query("CREATE TABLE u1 PARTITION OF u FOR VALUES IN (1, 2)");
      client.query("ALTER TABLE u CONFIGURE ZONE USING gc.ttlseconds = 1");
      assertOutlivesSweep(client, "DROP TABLE t");
    });
  }

  @Test
  void theGroupsOfADroppedDatabaseKeepTheRetentionOfTheCluster() {
    play(client -> {
      client.query("ALTER RANGE default CONFIGURE ZONE USING gc.ttlseconds = 600");
      client.query("INSERT INTO t VALUES (1, 'old')");
      client.query("CREATE DATABASE gone TEMPLATE massif");
      client.query("ALTER DATABASE massif CONFIGURE ZONE USING gc.ttlseconds = 1");
      String before = now(client);
      client.query("DROP DATABASE gone");
      world.sleep(SWEPT);

      client.query("RESTORE DATABASE gone AS OF SYSTEM TIME '%s'".formatted(before));
      assertThat(groupedKeys()).as("the original, the dropped and the restored row").hasSize(3);
    });
  }

  @Test
  void theLongerRetentionEndsWithTheDroppedRows() {
    play(client -> {
      client.query("ALTER RANGE default CONFIGURE ZONE USING gc.ttlseconds = 10");
      client.query("CREATE DATABASE gone TEMPLATE massif");
      client.query("ALTER DATABASE massif CONFIGURE ZONE USING gc.ttlseconds = 1");
      client.query("DROP DATABASE gone");
      world.sleep(SWEPT.plusSeconds(10));
      String before = now(client);
      client.query("INSERT INTO t VALUES (1, 'new')");
      world.sleep(Duration.ofSeconds(8));

      assertThatThrownBy(
              () -> client.query("SELECT v FROM t AS OF SYSTEM TIME '%s'".formatted(before)))
          .isInstanceOfSatisfying(
              SqlException.class, e -> assertThat(e.state().code()).isEqualTo("72000"));
    });
  }

  /// Gives another database a group, and the shortest retention.
  private static void addBriefNeighbour(SimulatedClient client) {
    client.query("CREATE DATABASE brief TEMPLATE massif");
    client.query("ALTER DATABASE brief CONFIGURE ZONE USING gc.ttlseconds = 1");
  }

  private void assertOutlivesSweep(SimulatedClient client, String change) {
    client.query("INSERT INTO t VALUES (1, 'old')");
    String before = now(client);
    client.query("UPDATE t SET v = 'new'");
    client.query(change);
    world.sleep(SWEPT);

    assertThat(client.query("SELECT v FROM t AS OF SYSTEM TIME '%s'".formatted(before)).rows())
        .containsExactly(List.of("old"));
  }

  private String now(SimulatedClient client) {
    String now = client.query("SELECT massif_cluster_time()").rows().getFirst().getFirst();
    world.sleep(Duration.ofMillis(50));
    return Objects.requireNonNull(now);
  }

  private void play(Consumer<SimulatedClient> script) {
    play(" WITH (tenant_group = 'first')", script);
  }

  private void play(String parameters, Consumer<SimulatedClient> script) {
    world.play(() -> {
      try (SimulatedClient client =
          world.connect(world.cluster().machines().getFirst(), "client")) {
        client.query(
            "CREATE TABLE t (id int PRIMARY KEY, v text) PARTITION BY LIST (id)" + parameters);
        client.query("CREATE TABLE t1 PARTITION OF t FOR VALUES IN (1, 2)");
        script.accept(client);
      }
    });
  }

  private List<Key> groupedKeys() {
    SqlServices node =
        Objects.requireNonNull(
                Objects.requireNonNull(world.cluster().machines().getFirst().sql()).node())
            .services();
    List<Key> keys = new ArrayList<>();
    node.history()
        .changes()
        .forEach(
            ChangeQuery.live(GroupKeys.ALL, node.transactions().now()),
            Duration.ofSeconds(10),
            entry -> keys.add(entry.key()));
    return keys;
  }
}
