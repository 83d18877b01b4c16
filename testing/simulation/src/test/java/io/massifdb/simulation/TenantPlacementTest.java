package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.membership.NodeStanding;
import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeId;
import io.massifdb.server.node.NodeSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Ranges split between tenant groups, and the groups spread over the nodes.
@Tag("slow")
class TenantPlacementTest {
  private static final List<String> TABLES = List.of("debit", "credit");

  private ScriptedCluster world;
  private SimulatedClient admin;
  private int tenants;
  private boolean isWorking = true;
  private int working;
  private int commits;

  private void play(int nodes, int groups, Runnable script) {
    tenants = groups;
    world = new ScriptedCluster(nodes, NodeSettings.DEFAULT);
    world.play(() -> {
      admin = world.connect(world.cluster().machines().getFirst(), "admin");
      admin.query("SET CLUSTER SETTING range.split_load = 250");
      TABLES.forEach(this::create);
      script.run();
    });
  }

  private void create(String table) {
    admin.query(
        "CREATE TABLE %s (tenant int, id int, n int, v text, PRIMARY KEY (tenant, id))"
                .formatted(table)
            + " PARTITION BY LIST (tenant) WITH (tenant_group = 'bank')");
    admin.query(
        IntStream.range(0, tenants)
            .mapToObj(it ->
                "CREATE TABLE %1$s_%2$s PARTITION OF %1$s FOR VALUES IN (%2$s)"
                    .formatted(table, it))
            .collect(Collectors.joining("; ")));
    admin.query("INSERT INTO %s SELECT generate_series(0, %d), 0, 0".formatted(table, tenants - 1));
  }

  private void sleep(int seconds) {
    world.sleep(Duration.ofSeconds(seconds));
  }

  /// The client sees every failure, since the server cannot retry a transaction block.
  private void work(int tenant) {
    working++;
    SimulatedClient client = world.connect(world.cluster().machines().get(tenant % 3), "tenant");
    while (isWorking) {
      client.query("BEGIN");
      client.query("UPDATE debit SET n = n - 1 WHERE tenant = $1 AND id = 0", (long) tenant);
      world.sleep(Duration.ofMillis(900));
      client.query("UPDATE credit SET n = n + 1 WHERE tenant = $1 AND id = 0", (long) tenant);
      client.query("COMMIT");
      commits++;
    }
    working--;
  }

  private void stopWork() {
    isWorking = false;
    sleep(2);
    assertThat(working).isZero();
  }

  /// The rows of `massif_ranges_of` for all tables of a tenant.
  private List<List<@Nullable String>> rangesOf(int tenant, String columns) {
    return admin
        .query(
            TABLES.stream()
                .map(
                    it -> "SELECT %s FROM massif_ranges_of('%s_%d')".formatted(columns, it, tenant))
                .collect(Collectors.joining(" UNION ")))
        .rows();
  }

  /// How many tenants each leaseholder has. Each must be in one range.
  private Map<String, Long> tenantsByNode() {
    return IntStream.range(0, tenants)
        .mapToObj(it -> rangesOf(it, "range_id, leaseholder"))
        .map(ranges -> ranges.size() == 1 ? "" + ranges.getFirst().getLast() : "in " + ranges)
        .collect(Collectors.groupingBy(node -> node, Collectors.counting()));
  }

  /// Followers move after the leases, two at a time.
  private void awaitRest() {
    PlacementCheck check = new PlacementCheck(world.cluster());
    String layout = "";
    for (int looks = 0; !layout.equals(check.layout()); looks++) {
      assertThat(looks).as("looks before the placement rests").isLessThan(5);
      layout = check.layout();
      sleep(20);
    }
  }

  private void assertRestFor(int seconds) {
    PlacementCheck check = new PlacementCheck(world.cluster());
    String layout = check.layout();
    sleep(seconds);
    assertThat(check.layout()).isEqualTo(layout);
  }

  private List<Key> boundariesOfGroups() {
    return new PlacementCheck(world.cluster())
        .leases().stream()
            .map(it -> it.descriptor().span().start())
            .filter(GroupKeys.ALL::contains)
            .toList();
  }

  @Test
  void groupsSpreadAndMoveToANewNodeWithoutAFailedTransaction() {
    play(
        4,
        12,
        () -> {
          world.cluster().setStanding(new NodeId(4), NodeStanding.DECOMMISSIONING);
          IntStream.range(0, tenants).forEach(it -> world.spawn("tenant", () -> work(it)));
          sleep(45);
          assertThat(tenantsByNode()).isEqualTo(Map.of("1", 4L, "2", 4L, "3", 4L));

          world.cluster().setStanding(new NodeId(4), NodeStanding.ACTIVE);
          sleep(25);
          // The transactions are so small that the oracle weighs as much as a tenant.
          assertThat(tenantsByNode()).containsOnlyKeys("1", "2", "3", "4").containsEntry("4", 3L);
          awaitRest();

          stopWork();
          assertThat(admin.query("SELECT sum(n) FROM credit").rows().getFirst().getFirst())
              .hasToString(Integer.toString(commits));
        });
  }

  @Test
  @Tag("long")
  void groupsStayApartWhileTheyAreUsedAndMergeAfterwards() {
    play(
        3,
        3,
        () -> {
          admin.query("SET CLUSTER SETTING range.merge_delay = '5s'");
          IntStream.range(0, tenants).forEach(it -> world.spawn("tenant", () -> work(it)));
          sleep(60);
          assertThat(boundariesOfGroups()).hasSize(tenants).allMatch(GroupKeys::isEdge);
          assertRestFor(45);
          stopWork();
          sleep(120);
          assertThat(boundariesOfGroups()).isEmpty();
        });
  }

  /// A dump fills one table after the other. A group has nine tenths of the size of a range.
  @Test
  void aLoadCutsNoGroup() {
    play(
        3,
        3,
        () -> {
          admin.query("SET CLUSTER SETTING allocator.balance_load = 'off'");
          admin.query("SET CLUSTER SETTING range.split_size = '1MiB'");
          sleep(5);
          for (String table : TABLES) {
            for (int tenant = 0; tenant < tenants; tenant++) {
              for (int from = 1; from < 450; from += 50) {
                admin.query(
                    "INSERT INTO %s SELECT %d, g, 0, repeat('x', 1000) FROM generate_series(%d, %d) g"
                        .formatted(table, tenant, from, from + 49));
              }
            }
          }
          sleep(5);
          assertThat(boundariesOfGroups())
              .hasSizeGreaterThanOrEqualTo(2)
              .allMatch(GroupKeys::isEdge);
        });
  }
}
