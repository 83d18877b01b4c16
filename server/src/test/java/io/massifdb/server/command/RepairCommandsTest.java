package io.massifdb.server.command;

import static io.massifdb.testkit.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.cluster.membership.ClusterReply;
import io.massifdb.cluster.membership.NodeStanding;
import io.massifdb.cluster.recovery.RecoveryPlan;
import io.massifdb.cluster.recovery.SurveyFile;
import io.massifdb.kvapi.NodeId;
import io.massifdb.rangestore.engine.EngineFolder;
import io.massifdb.rangestore.engine.Folders;
import io.massifdb.server.embedded.FreePorts;
import io.massifdb.server.node.Node;
import io.massifdb.server.process.NodeProcess;
import io.massifdb.server.recovery.CatalogRecovery;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Corrupt files and a lost majority, with real files under three nodes of this process.
@Tag("long")
@Tag("repair")
@Timeout(90)
class RepairCommandsTest {
  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final String SUM = "SELECT count(*) || '/' || sum(hashtext(v)::int8) FROM t";

  @TempDir Path folder;

  private final Map<Integer, StartedNode> nodes = new TreeMap<>();
  private List<String> rpc;
  private Map<String, String> environment = Map.of();

  @AfterEach
  void stop() {
    nodes.values().parallelStream().forEach(StartedNode::close);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCorruptFileCostsAReplicaAndALostMajorityIsRecovered(boolean encrypted) throws Throwable {
    if (encrypted) {
      massif("node generate-key @key").succeeds();
      environment = Map.of("MASSIF_STORE_KEY_FILE", folder.resolve("key").toString());
    }
    rpc = FreePorts.addresses(3);
    IntStream.rangeClosed(1, 3).forEach(this::start);
    nodes.get(1).process().initialise("");
    ask(1, "CREATE TABLE t (id serial PRIMARY KEY, v text)");
    ask(1, "INSERT INTO t (v) SELECT md5(i::text) FROM generate_series(1, 3000) i");
    String total = ask(1, SUM);
    massif("range check --rpc " + rpc.getFirst()).succeeds();

    corruptUnderALeaseholder(total);
    nodes.values().forEach(node -> node.process().kill());
    stop();
    nodes.clear();
    Files.writeString(
        Files.createDirectory(folder.resolve("3/engine.damaged.1")).resolve("7.sst"), "last copy");
    Path before = recoverNodeThree();

    start(3);
    assertThat(ask(3, SUM)).isEqualTo(total);
    assertThat(Integer.parseInt(ask(3, "INSERT INTO t (v) VALUES ('x') RETURNING id")))
        .isGreaterThan(1_000_000);
    assertThat(nodes.get(3).process().node().status().standings())
        .containsEntry(new NodeId(1), NodeStanding.RETIRED)
        .containsEntry(new NodeId(2), NodeStanding.RETIRED);
    eventually(PATIENCE, () -> assertThat(new EngineFolder(folder.resolve("3")).kept()).isEmpty());
    assertThat(before.resolve("engine.damaged.1/7.sst")).hasContent("last copy");
  }

  private void corruptUnderALeaseholder(String total) throws Throwable {
    nodes.remove(3).close();
    Path largest =
        Folders.list(folder.resolve("3/engine")).stream()
            .filter(file -> file.toString().endsWith(".sst"))
            .max(Comparator.comparingLong(file -> file.toFile().length()))
            .orElseThrow();
    try (RandomAccessFile file = new RandomAccessFile(largest.toFile(), "rw")) {
      file.seek(file.length() / 2);
      file.writeLong(0x0123456789abcdefL);
    }
    start(3);
    NodeProcess damaged = nodes.get(3).process();
    eventually(
        PATIENCE, () -> massif("range transfer-lease 4 --to 3 --rpc " + rpc.getFirst()).succeeds());
    assertThat(ask(1, SUM)).isEqualTo(total);
    assertThat(damaged.awaitFailure()).contains("corrupt");
    assertThat(damaged.wantsRestart()).isTrue();

    nodes.put(3, nodes.get(3).restarted());
    Node repaired = ready(3).node();
    eventually(
        PATIENCE,
        () -> {
          assertThat(new EngineFolder(folder.resolve("3")).kept()).isEmpty();
          assertThat(repaired.repairs().warnings()).isEmpty();
        });
    assertThat(((ClusterReply.RangeChecked) repaired.checkRange(4, null)).outcome())
        .isEqualTo("consistent");
  }

  /// Returns the folder of what was replaced.
  private Path recoverNodeThree() throws IOException {
    assertThat(massif("node recover --data @1 --data @2").succeeds()).contains("just start them");
    assertThat(massif("node recover --data @nowhere").fails(1)).contains("not the data directory");
    byte[] identity = Files.readAllBytes(folder.resolve("3/identity"));
    massif("node recover collect --data @3 --out @survey").succeeds();
    assertThat(massif("node recover plan @survey --out @plan").succeeds())
        .contains(
            "Lost nodes, which can never come back: [n1, n2]",
            "table massif.public.t, rows: all keys",
            "CHECK TABLE public.t;");
    assertThat(massif("node recover apply @plan --data @3").fails(1)).contains("not confirmed");
    assertThat(massif("node recover apply @plan --data @1 --yes").fails(1)).contains("not one of");
    assertThat(massif("node recover apply @3/identity --data @3").fails(1)).contains("is damaged");
    assertThat(folder.resolve("3/identity")).hasBinaryContent(identity);

    // A crash in the middle of the exchange of folders.
    RecoveryPlan plan =
        CatalogRecovery.plan(
            SurveyFile.decode(Files.readAllBytes(folder.resolve("plan"))).orElseThrow());
    try (StoppedNode node =
        new StoppedNode(folder.resolve("3"), new StoreKeyOptions().resolve(environment))) {
      node.prepare(plan);
    }
    Path before =
        Files.createDirectory(
            folder.resolve("3/before-recovery." + plan.newClusterId().substring(0, 8)));
    Files.move(folder.resolve("3/engine"), before.resolve("engine"));
    assertThatThrownBy(() -> start(3)).hasMessageContaining("was cut short");
    assertThat(massif("node recover --data @3 --yes").succeeds()).contains("node 3 is recovered");
    assertThat(massif("node recover apply @plan --data @3 --yes").succeeds())
        .contains("node 3 is recovered");
    return before;
  }

  private Massif massif(String line) {
    return new Massif(folder, environment, line);
  }

  private void start(int node) {
    String options =
        " --insecure --sql 0 --http 0 --rpc %s --join %s"
            .formatted(rpc.get(node - 1), String.join(",", rpc));
    nodes.put(node, massif("start --data @" + node + options).start());
  }

  private NodeProcess ready(int node) throws Exception {
    NodeProcess process = nodes.get(node).process();
    process.ready().get();
    return process;
  }

  private String ask(int node, String sql) throws Exception {
    String url = "jdbc:massif://" + ready(node).sqlAddress() + "/massif?massif.discover=false";
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      return statement.execute(sql) && statement.getResultSet().next()
          ? statement.getResultSet().getString(1)
          : "";
    }
  }
}
