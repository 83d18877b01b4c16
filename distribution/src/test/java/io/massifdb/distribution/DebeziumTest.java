package io.massifdb.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Debezium's embedded engine, in a process of its own, follows a cluster under load while nodes
/// are killed. It is then killed itself in the middle of a large transaction.
@Tag("long")
@Tag("streams")
@Timeout(600)
class DebeziumTest {
  private static final Path SOURCES = Path.of("src/test/debezium").toAbsolutePath();
  private static final int LARGE_ROWS = 20_000;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  private final NavigableMap<Long, String> accounts = new ConcurrentSkipListMap<>();
  private final NavigableMap<Long, String> ledger = new ConcurrentSkipListMap<>();
  private final AtomicInteger largeEvents = new AtomicInteger();
  private final AtomicBoolean crashDue = new AtomicBoolean(true);

  @Test
  void theEventsAddUpToTheRowsOfTheSource() throws Exception {
    String classPath = classPath();
    try (StreamedBank bank = new StreamedBank(directory);
        ServerSocket balancer = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      Thread.ofVirtual().start(() -> balance(balancer, bank));
      Files.writeString(
          directory.resolve("connector.properties"),
          Files.readString(SOURCES.resolve("connector.properties"))
              .replace("PORT", Integer.toString(balancer.getLocalPort())));
      Process engine = start(classPath);
      try {
        bank.await("the snapshot is read", () -> accounts.size() == StreamedBank.ACCOUNTS);
        long later = Long.parseLong(bank.rows("SELECT max(id) FROM ledger").getFirst());
        bank.await("changes come", () -> !ledger.isEmpty() && ledger.lastKey() > later);
        bank.injectFaults(2, ledger::lastKey);
        bank.run(
            "INSERT INTO ledger SELECT -g, 'large' FROM generate_series(1, " + LARGE_ROWS + ") g");
        bank.await("the engine is killed", () -> !crashDue.get());
        engine.waitFor();
        assertThat(largeEvents).hasValueLessThan(LARGE_ROWS);
        engine = start(classPath);
        bank.stopLoad();
        List<String> balances = bank.rows("SELECT id || ' ' || balance FROM accounts ORDER BY id");
        List<String> notes = bank.rows("SELECT id || ' ' || note FROM ledger ORDER BY id");
        bank.run("INSERT INTO ledger VALUES (" + Long.MAX_VALUE + ", 'last')");
        bank.await("the last row comes", () -> ledger.remove(Long.MAX_VALUE) != null);
        assertSame(accounts, balances);
        assertSame(ledger, notes);
        System.out.printf(
            "%d rows are equal after %d transfers; %d events for the %d rows of the large one%n",
            balances.size() + notes.size(), bank.commits(), largeEvents.get(), LARGE_ROWS);
      } catch (AssertionError e) {
        String log = Files.readString(directory.resolve("debezium.log"));
        throw new AssertionError(log.substring(Math.max(0, log.length() - 8000)), e);
      } finally {
        engine.destroyForcibly().waitFor();
      }
    }
  }

  /// From `-Dmassif.debezium=FILE`, or else resolved by Maven.
  private String classPath() throws Exception {
    String given = System.getProperty("massif.debezium");
    return given == null
        ? MavenClassPath.resolve(SOURCES.resolve("class-path.xml"), directory)
        : Files.readString(Path.of(given)).strip();
  }

  private Process start(String classPath) throws IOException {
    Process engine =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-Dorg.slf4j.simpleLogger.showDateTime=true",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath,
                "--source",
                "25",
                SOURCES.resolve("print-changes").toString(),
                "connector.properties")
            .directory(directory.toFile())
            .redirectError(
                ProcessBuilder.Redirect.appendTo(directory.resolve("debezium.log").toFile()))
            .start();
    Thread.ofPlatform().daemon().start(() -> apply(engine));
    return engine;
  }

  /// Reads all that the engine has printed, also after its death: it may have stored that offset.
  private void apply(Process engine) {
    ObjectMapper json = new ObjectMapper();
    try (BufferedReader lines = engine.inputReader(UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        JsonNode event = json.readTree(line);
        boolean ofAccounts = event.at("/source/table").asText().equals("accounts");
        Map<Long, String> table = ofAccounts ? accounts : ledger;
        if (event.path("after").isObject()) {
          String value = event.at(ofAccounts ? "/after/balance" : "/after/note").asText();
          table.put(event.at("/after/id").asLong(), value);
          if (value.equals("large") && largeEvents.incrementAndGet() == LARGE_ROWS / 2) {
            engine.toHandle().destroyForcibly(); // leaves the pipe open
            crashDue.set(false);
          }
        } else if (event.path("before").isObject()) {
          table.remove(event.at("/before/id").asLong());
        }
      }
    } catch (IOException _) {
      // The engine was killed in the middle of a line.
    }
  }

  private static void assertSame(Map<Long, String> table, List<String> source) {
    Set<String> surplus = new TreeSet<>();
    table.forEach((id, value) -> surplus.add(id + " " + value));
    List<String> missing = source.stream().filter(row -> !surplus.remove(row)).toList();
    assertThat(missing.stream().limit(20)).as("of %d missing rows", missing.size()).isEmpty();
    assertThat(surplus.stream().limit(20)).as("of %d surplus rows", surplus.size()).isEmpty();
  }

  /// Gives each connection to the first node that is up, so that the kills hit the stream.
  private static void balance(ServerSocket balancer, StreamedBank bank) {
    try {
      while (true) {
        Socket client = balancer.accept();
        Socket node = firstReachable(bank);
        Thread.ofVirtual().start(() -> forward(client, node));
        Thread.ofVirtual().start(() -> forward(node, client));
      }
    } catch (IOException _) {
      // The test has closed the balancer.
    }
  }

  private static Socket firstReachable(StreamedBank bank) throws IOException {
    for (int node = 1; ; node++) {
      try {
        return new Socket(InetAddress.getLoopbackAddress(), bank.sqlPort(node));
      } catch (IOException e) {
        if (node == StreamedBank.NODES) {
          throw e;
        }
      }
    }
  }

  private static void forward(Socket from, Socket to) {
    try (from;
        to) {
      to.setTcpNoDelay(true);
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException _) {
      // The other direction has closed both sockets.
    }
  }
}
