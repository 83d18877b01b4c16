package io.massifdb.server.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.massifdb.server.embedded.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Two nodes send their spans to a collector of this test, and give a bundle in any state.
@Isolated("it listens to the log of all nodes of the JVM")
@Timeout(120)
class TelemetryTest {
  private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";

  @TempDir Path folder;

  private final List<StartedNode> nodes = new ArrayList<>();

  /// The bytes of all exports, by their path and header.
  private final Map<String, String> exports = new ConcurrentHashMap<>();

  private final Logger splitLog = Logger.getLogger("io.massifdb.rangestore.SplitQueue");
  private final BlockingQueue<String> splits = new LinkedBlockingQueue<>();

  private HttpServer collector;

  @BeforeEach
  void hearOfSplits() {
    splitLog.setLevel(Level.INFO);
    splitLog.setFilter(entry -> !splits.add(entry.getMessage()));
  }

  @AfterEach
  void stop() {
    nodes.forEach(StartedNode::close);
    collector.stop(0);
    splitLog.setFilter(null);
    splitLog.setLevel(null);
  }

  private String startCollector() throws IOException {
    collector = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    collector.createContext(
        "/",
        exchange -> {
          exports.merge(
              exchange.getRequestURI() + " " + exchange.getRequestHeaders().getFirst("key"),
              new String(exchange.getRequestBody().readAllBytes(), ISO_8859_1),
              String::concat);
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    collector.start();
    return "http://127.0.0.1:" + collector.getAddress().getPort();
  }

  private void start(int node, List<String> rpc, Map<String, String> environment, String options) {
    String line =
        "start --insecure --data @d%d --sql 0 --http 0 --rpc %s --join %s%s"
                .formatted(node, rpc.get(node - 1), String.join(",", rpc), options)
            + " --range-split-bytes 64KiB";
    nodes.add(new Massif(folder, environment, line).start());
  }

  private Map<String, String> bundle(String name, String rpc) throws IOException {
    new Massif(folder, "debug bundle @" + name + " --rpc " + rpc).succeeds();
    Map<String, String> files = new TreeMap<>();
    try (ZipFile zip = new ZipFile(folder.resolve(name).toFile())) {
      for (ZipEntry entry : zip.stream().toList()) {
        files.put(entry.getName(), new String(zip.getInputStream(entry).readAllBytes(), UTF_8));
      }
    }
    return files;
  }

  @Test
  void tracesAndBundles() throws Exception {
    String url = startCollector();
    List<String> rpc = FreePorts.addresses(2);
    start(1, rpc, Map.of(), " --otlp-endpoint " + url + " --trace-sample-ratio 0");
    Map<String, String> early = bundle("early.zip", rpc.get(0));
    assertThat(early.get("node/node.txt")).contains("cluster: none");
    assertThat(early.get("node/log.txt")).contains("WARN StartCommand waiting for a cluster");
    start(
        2,
        rpc,
        Map.of(
            "OTEL_EXPORTER_OTLP_ENDPOINT", url,
            "OTEL_EXPORTER_OTLP_HEADERS", "key=private-key",
            "OTEL_SERVICE_NAME", "second"),
        "");
    nodes.getFirst().process().initialise("");
    for (StartedNode node : nodes) {
      write(node, nodes.indexOf(node));
    }

    String split;
    do {
      split = splits.take();
    } while (!split.startsWith("split by size"));
    assertThat(split).matches("split by size: range=r\\d+ bytes=\\d+");

    Map<String, String> whole = bundle("whole.zip", rpc.get(0));
    assertThat(whole.get("README.txt")).contains("All nodes have answered");
    assertThat(whole.get("node2/metrics.txt")).contains("massif_sql_statements_total");
    assertThat(whole.get("node2/threads.txt")).contains("\"store-repair\" virtual");
    assertThat(whole.get("ranges.txt")).contains("begins=system", "begins=table-");
    assertThat(whole.toString())
        .doesNotContain(
            "not collected", "private", HexFormat.of().formatHex("private".getBytes(UTF_8)));
    assertThat(new Massif(folder, "debug bundle @whole.zip --rpc " + rpc.get(0)).fails(1))
        .contains("exists already");

    nodes.removeLast().close();
    Map<String, String> alone = bundle("alone.zip", rpc.get(0));
    assertThat(alone.get("README.txt")).contains("Missing: node2");
    assertThat(alone.get("node1/replicas.txt")).contains("range=1 begins=system");

    nodes.removeLast().close();
    String trace = new String(HexFormat.of().parseHex(TRACE), ISO_8859_1);
    assertThat(exports).containsOnlyKeys("/v1/traces null", "/v1/traces private-key");
    assertThat(exports.get("/v1/traces null")).contains(trace, "INSERT").doesNotContain("CREATE");
    assertThat(exports.get("/v1/traces private-key")).contains(trace, "second", "CREATE");
    assertThat(exports.values().toString())
        .contains("range send", "range execute", "raft replicate")
        .doesNotContain("private value");
  }

  private static void write(StartedNode node, int number) throws Exception {
    node.process().ready().join();
    String url = "jdbc:postgresql://" + node.process().sqlAddress() + "/massif";
    try (Connection connection = DriverManager.getConnection(url, "massif", "");
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE IF NOT EXISTS private_table (k text PRIMARY KEY)");
      if (number == 0) {
        statement.execute("ALTER TABLE private_table SPLIT AT VALUES ('private')");
        statement.execute(
            "INSERT INTO private_table SELECT lpad(i::text, 500) FROM generate_series(1, 300) i");
      }
      statement.execute(
          "INSERT INTO private_table VALUES ('private value %d') /*traceparent='00-%s-%016x-01'*/"
              .formatted(number, TRACE, 7));
    }
  }
}
