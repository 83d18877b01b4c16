package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.cluster.membership.KnownCluster;
import io.massifdb.cluster.membership.KnownClusterFile;
import io.massifdb.cluster.recovery.RecoveryPlan;
import io.massifdb.cluster.recovery.Survey;
import io.massifdb.cluster.recovery.SurveyFile;
import io.massifdb.cluster.version.StoreFormat;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.KeyColumn;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.Store;
import io.massifdb.rangestore.log.LogSettings;
import io.massifdb.rangestore.log.RaftLogStore;
import io.massifdb.rangestore.recovery.RangePlan;
import io.massifdb.rangestore.recovery.StoppedStore;
import io.massifdb.server.recovery.CatalogRecovery;
import io.massifdb.server.recovery.LossReport;
import io.massifdb.server.recovery.SystemRangeRepair;
import io.massifdb.simulation.fault.Focus;
import io.massifdb.testkit.MemoryEngine;
import io.massifdb.testkit.SeededRandom;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// All nodes lose their power amid writes, splits, merges and moves, and some never come back. The
/// rest is recovered. `-Dmassif.recovery.seeds=N` runs more seeds.
@Tag("slow")
class LostMajorityTest {
  private static final int ROWS = 60;

  private ScriptedCluster world;
  private SeededRandom random;
  private final Set<Integer> acknowledged = new TreeSet<>();
  private boolean over;

  static LongStream seeds() {
    // In 22 a range has no survivor, and gateways look it up before it is listed anew.
    long count = Long.getLong("massif.recovery.seeds", 0);
    return count == 0 ? LongStream.of(22) : LongStream.rangeClosed(1, count);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void survivorsServeEveryKeyAndLoseOnlyWhatThePlanSays(long seed) {
    world = new ScriptedCluster(Focus.NONE, seed);
    random = new SeededRandom(seed);
    world.play(() -> {
      disturb();
      List<SimulatedMachine> survivors = new ArrayList<>(world.cluster().machines());
      survivors.forEach(SimulatedMachine::crash);
      for (int lost = survivors.size() == 3 ? 2 : 2 + random.nextInt(2); lost > 0; lost--) {
        survivors.remove(random.nextInt(survivors.size()));
      }
      List<Survey> surveys = survivors.stream().map(this::survey).toList();
      if (surveys.stream().allMatch(survey -> survey.catalog().isEmpty())) {
        assertThatThrownBy(() -> CatalogRecovery.plan(surveys))
            .hasMessageContaining("restore a backup");
        return;
      }
      RecoveryPlan plan =
          CatalogRecovery.plan(SurveyFile.decode(SurveyFile.encode(surveys)).orElseThrow());
      if (plan.ranges().changesSomething()) {
        assertThat(LossReport.of(plan)).contains("Surviving nodes: " + plan.survivors());
        survivors.forEach(machine -> rewrite(machine, plan));
      }
      survivors.forEach(machine -> machine.start(false));
      verify(survivors, plan);
    });
  }

  private void disturb() {
    SimulatedCluster cluster = world.cluster();
    SimulatedClient admin = world.connect(cluster.machines().getFirst(), "admin");
    admin.query("CREATE TABLE t (id int PRIMARY KEY, n serial)");
    admin.query("INSERT INTO t (id) SELECT 1000 * i FROM generate_series(0, " + (ROWS - 1) + ") i");
    world.sleep(Duration.ofSeconds(2));
    repeat(
        "writer",
        (client, turn) -> {
          int id = 1000 * random.nextInt(ROWS) + 1 + turn % 999;
          client.query("INSERT INTO t (id) VALUES (" + id + ")");
          acknowledged.add(id);
        });
    repeat(
        "splitter",
        (client, _) -> {
          client.query("ALTER TABLE t SPLIT AT VALUES (" + 1000 * random.nextInt(ROWS) + ")");
          switch (random.nextInt(3)) {
            case 0 -> cluster.mergeSome(random);
            case 1 -> cluster.moveSome(random);
            default -> {}
          }
        });
    world.sleep(Duration.ofMillis(200 + random.nextInt(1500)));
    cluster.mergeSome(random);
    cluster.moveSome(random);
    world.sleep(Duration.ofNanos(random.nextInt(6_000_000)));
    over = true;
  }

  private void repeat(String name, BiConsumer<SimulatedClient, Integer> work) {
    SimulatedClient client = world.connect(world.cluster().machines().get(random.nextInt(3)), name);
    world.spawn(
        name,
        () -> {
          for (int turn = 0; !over; turn++) {
            try {
              work.accept(client, turn);
            } catch (SqlException _) {
              // Not acknowledged.
            }
            world.sleep(Duration.ofMillis(random.nextInt(40)));
          }
        });
  }

  private Survey survey(SimulatedMachine machine) {
    MemoryEngine copy = new MemoryEngine();
    WriteBatch all = new WriteBatch();
    for (Family family : Family.values()) {
      try (EngineIterator it =
          machine.engine().iterator(family, Key.MIN.bytes(), Key.MAX.bytes())) {
        for (it.seekToFirst(); it.isValid(); it.next()) {
          all.put(family, it.key(), it.value());
        }
      }
    }
    copy.write(all);
    KnownCluster known = new KnownClusterFile(machine.disk()).read();
    return withStore(
        machine,
        copy,
        store ->
            CatalogRecovery.survey(
                machine.identity(), known, StoreFormat.CURRENT, world.clock().wallMillis(), store));
  }

  private void rewrite(SimulatedMachine machine, RecoveryPlan plan) {
    withStore(
        machine,
        machine.engine(),
        store -> {
          assertThat(store.isAsSurveyed(plan.survey(machine.id()).replicas())).isTrue();
          store.rewrite(plan.ranges());
          return store;
        });
    SystemRangeRepair.apply(plan, machine.id(), machine.engine());
    machine.engine().flush();
    new KnownClusterFile(machine.disk()).write(plan.known());
  }

  private <T> T withStore(SimulatedMachine machine, Engine engine, Function<StoppedStore, T> work) {
    machine.disk().beforeSync(() -> {});
    try (RaftLogStore log =
        RaftLogStore.open(
            machine.disk(),
            Store.LOG_DIRECTORY,
            LogSettings.DEFAULT,
            world.scheduler(),
            (message, cause) -> {
              throw new AssertionError(message, cause);
            })) {
      return work.apply(new StoppedStore(machine.id(), engine, log, machine.disk(), world.clock()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void verify(List<SimulatedMachine> survivors, RecoveryPlan plan) {
    for (int i = 0; i < 20 && !survivors.getLast().sql().isServing(); i++) {
      world.sleep(Duration.ofSeconds(1));
    }
    assertThat(world.cluster().trouble()).isNull();
    assertThat(survivors.getLast().sql().isServing()).isTrue();

    SimulatedClient client = world.connect(survivors.getLast(), "reader");
    long table =
        Long.parseLong(client.query("SELECT 't'::regclass::oid").rows().getFirst().getFirst());
    Set<Integer> found = new TreeSet<>();
    client
        .query("SELECT id FROM t")
        .rows()
        .forEach(row -> found.add(Integer.valueOf(row.getFirst())));
    for (int i = 0; i < ROWS; i++) {
      if (part(plan, table, 1000 * i).source() != null) {
        assertThat(found).as("written long before").contains(1000 * i);
      }
    }
    for (int id : acknowledged) {
      if (part(plan, table, id).complete()) {
        assertThat(found).as("in a range that the plan calls complete").contains(id);
      }
    }
    client.query("DELETE FROM t");
    client.query(
        "INSERT INTO t (id) SELECT 1000 * i FROM generate_series(0, " + (ROWS - 1) + ") i");
    client.query("ALTER TABLE t SPLIT AT VALUES (500)");
    assertThat(client.query("SELECT count(*) FROM t").rows()).containsExactly(List.of("" + ROWS));
    world.sleep(Duration.ofSeconds(12));
    assertThat(world.cluster().trouble()).isNull();
    assertThat(ReplicaComparison.difference(world.cluster())).isNull();
  }

  private static RangePlan.Part part(RecoveryPlan plan, long table, int id) {
    Key key =
        new Key(
            KeyCodec.encode(
                StorageId.ungrouped(table),
                1,
                List.of(new KeyColumn(SqlType.INT4, false, false)),
                List.of((long) id)));
    return plan.ranges().parts().stream()
        .filter(it -> it.span().contains(key))
        .findFirst()
        .orElseThrow();
  }
}
