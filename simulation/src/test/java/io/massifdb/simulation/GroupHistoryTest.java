package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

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
          String between =
              client.query("SELECT massif_cluster_time()").rows().getFirst().getFirst();
          world.sleep(Duration.ofMillis(50));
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
