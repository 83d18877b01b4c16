package io.massifdb.server;

import static io.massifdb.testkit.Await.await;
import static java.util.Comparator.comparingInt;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.cluster.membership.ClusterMessageCodec;
import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.cluster.version.StoreFormat;
import io.massifdb.kvapi.Keys;
import io.massifdb.rangestore.engine.encrypted.EncryptedEnv;
import io.massifdb.server.configuration.NodeConfiguration;
import io.massifdb.server.process.NodeProcess;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// Data directories that releases wrote, killed in the middle of a transaction, open with this
/// build. `FixtureMaker` in `distribution` makes them.
class FixtureTest {
  private static final Path FIXTURES = Path.of("src/test/resources/fixtures");
  private static final int FIRST_WITH_BACKUPS = 5;
  private static final String QUERY = "> ";

  /// The archives that this platform can open, oldest format first.
  private static List<Path> fixtures() throws IOException {
    try (Stream<Path> files = Files.list(FIXTURES)) {
      return files
          .filter(it -> it.getFileName().toString().startsWith("version-"))
          .filter(
              it -> !it.toString().endsWith("-encrypted.zip") || EncryptedEnv.obstacle().isEmpty())
          .sorted(comparingInt(FixtureTest::version).thenComparing(Path::toString))
          .toList();
    }
  }

  private static int version(Path archive) {
    return Integer.parseInt(archive.getFileName().toString().split("[-.]")[1]);
  }

  @Test
  void theNewestOpens(@TempDir Path directory) throws Exception {
    opensReadsWholeAndWrites(fixtures().getLast(), directory);
  }

  /// A restarted cluster mostly waits for elections and for old leases to expire, so three clusters
  /// run at a time.
  @TestFactory
  @Tag("slow")
  List<DynamicTest> theOlderOnesOpen(@TempDir Path directory) throws IOException {
    List<Path> archives = fixtures();
    List<DynamicTest> results = new ArrayList<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(3)) {
      for (Path archive : archives.subList(0, archives.size() - 1)) {
        String name = archive.getFileName().toString();
        Path own = Files.createDirectory(directory.resolve(name));
        Future<?> run =
            threads.submit(() -> {
              opensReadsWholeAndWrites(archive, own);
              return null;
            });
        results.add(dynamicTest(name, run::get));
      }
    }
    return results;
  }

  private static void opensReadsWholeAndWrites(Path archive, Path directory) throws Exception {
    Fixtures.unpack(archive, directory);
    List<String> recorded = corrected(Files.readAllLines(directory.resolve("answers")));
    assertThat(recorded).hasSizeGreaterThan(500);
    try (TestNodes cluster = Fixtures.start(directory)) {
      assertAllDefinitionsAreConverted(cluster);
      // Node 3 was behind when the others were killed.
      try (Connection session = cluster.connect(3, "massif")) {
        assertThat(answers(session, recorded)).containsExactlyElementsOf(recorded);
      }
      try (Connection session = cluster.connect(2, "other")) {
        assertThat(rows(session, "TABLE elsewhere")).containsExactly("1|in another database");
      }
      if (version(archive) >= 16) {
        try (Connection session = cluster.connect(2, "german")) {
          assertThat(rows(session, "SELECT word FROM words WHERE word < 'c' ORDER BY word"))
              .containsExactly("Äpfel", "birne");
        }
      }
      if (version(archive) >= FIRST_WITH_BACKUPS) {
        restore(cluster, directory.resolve("backups"));
        assertAllDefinitionsAreConverted(cluster);
      }
      try (Connection session = cluster.connect(1, "massif")) {
        if (version(archive) >= 15) {
          finishPreparedTransactions(session);
        }
        write(session);
        checkConstraints(session);
        if (version(archive) >= 15) {
          writeWithinAbandonedRuns(session);
        }
      }
      // Only a cluster of version 1 finalizes by itself.
      if (version(archive) > 1) {
        assertThat(storedVersion(cluster.process(1)))
            .isEqualTo(Math.max(version(archive), StoreFormat.LEAST_WRITTEN));
        assertThat(Main.run("node", "finalize", "--rpc", cluster.process(1).rpcAddress())).isZero();
      }
      awaitActiveVersion(cluster.process(1));
    }
    try (TestNodes cluster = Fixtures.start(directory);
        Connection session = cluster.connect(2, "massif")) {
      checkWritten(session);
      checkDefinitions(session);
      checkOwner(session);
    }
    Path data = directory.resolve("node1");
    assertThat(data.resolve("format")).hasContent(Integer.toString(StoreFormat.CURRENT));
    // This is how a build of version 1 reads the identity, before any other file.
    byte[] identity = Files.readAllBytes(data.resolve("identity"));
    assertThatThrownBy(() -> ClusterMessageCodec.decodeReply(identity))
        .isInstanceOf(IllegalArgumentException.class);
  }

  private static void assertAllDefinitionsAreConverted(TestNodes cluster) {
    CatalogSnapshot catalog = cluster.node(1).services().catalog().loadNewest();
    assertThat(catalog.databases()).flatMap(it -> catalog.unresolved(it.id())).isEmpty();
  }

  private static int storedVersion(NodeProcess process) {
    MetaEntries entries = Objects.requireNonNull(process.node()).services().catalog().entries();
    byte[] stored = entries.get(Keys.ACTIVE_VERSION);
    return stored == null ? 1 : ByteBuffer.wrap(stored).getInt();
  }

  private static void awaitActiveVersion(NodeProcess process) {
    await("the newest version").until(() -> storedVersion(process) == StoreFormat.CURRENT);
    assertThat(Main.run("node", "status", "--rpc", process.rpcAddress())).isZero();
  }

  /// The backup holds what the cluster's own history has for the time of the backup.
  private static void restore(TestNodes cluster, Path backups) throws SQLException {
    String place = " IN '" + backups.toUri() + "'";
    try (Connection live = cluster.connect(1, "massif");
        Statement statement = live.createStatement();
        ResultSet chain = statement.executeQuery("SHOW BACKUPS" + place)) {
      assertThat(chain.next()).isTrue();
      String then = " AS OF SYSTEM TIME '" + chain.getString("end_time") + "'";
      statement.execute("RESTORE DATABASE massif FROM LATEST" + place + " WITH new_db_name = 'b'");
      try (Connection restored = cluster.connect(2, "b")) {
        for (String table : List.of("every_type", "accounts", "shop.orders", "jobs", "keyless")) {
          assertThat(rows(restored, "TABLE " + table))
              .isNotEmpty()
              .containsExactlyInAnyOrderElementsOf(rows(live, "TABLE " + table + then));
          assertThat(rows(restored, "CHECK TABLE " + table)).isEmpty();
        }
      }
    }
  }

  /// Among the rows are those on which the killed transaction left intents. The transactions of
  /// `prepared.sql` must still hold each kind of lock.
  private static void finishPreparedTransactions(Connection session) throws SQLException {
    assertThat(rows(session, "SELECT gid FROM pg_prepared_xacts"))
        .containsExactly("to commit", "to roll back");
    assertThat(rows(session, "SELECT pg_try_advisory_xact_lock(161)")).containsExactly("f");
    List<String> blocked =
        List.of(
            "UPDATE prepared_rows SET id = 4 WHERE id = 2",
            "INSERT INTO prepared_rows VALUES (15, 'read')",
            "INSERT INTO prepared_gate VALUES (1)",
            "ALTER TABLE prepared_rows ADD extra int");
    try (Statement statement = session.createStatement()) {
      statement.execute("SET lock_timeout = '200ms'");
      for (String sql : blocked) {
        assertThatThrownBy(() -> statement.execute(sql))
            .as(sql)
            .hasMessageContaining("lock timeout");
      }
      statement.execute("RESET lock_timeout");
      statement.execute("COMMIT PREPARED 'to commit'");
      statement.execute("ROLLBACK PREPARED 'to roll back'");
      for (String sql : blocked) {
        statement.execute(sql);
      }
    }
    assertThat(rows(session, "SELECT id, note FROM prepared_rows ORDER BY id"))
        .containsExactly("1|committed", "3|three", "4|two", "15|read", "30|thirty");
  }

  private static void write(Connection session) throws SQLException {
    try (Statement statement = session.createStatement()) {
      for (String sql :
          List.of(
              "UPDATE accounts SET balance = 123456 WHERE id IN (5, 150, 300)",
              "INSERT INTO documents SELECT g, 'written' FROM generate_series(950, 1149) g",
              "INSERT INTO jobs VALUES (8, 'written'), (9, 'written')",
              "DELETE FROM accounts WHERE id = 10",
              "INSERT INTO shop.orders (account, item) VALUES (5, 'written')",
              "INSERT INTO keyless VALUES ('written', 3)",
              "INSERT INTO every_type (id, a_enum) VALUES (4, 'happy')",
              "CREATE INDEX jobs_state ON jobs (state)",
              "ALTER TABLE late ALTER COLUMN id TYPE bigint",
              "CREATE TABLE written AS SELECT id FROM rich WHERE balance = 123456",
              "CREATE ROLE heir",
              "ALTER TABLE keyless OWNER TO heir",
              "REFRESH MATERIALIZED VIEW totals")) {
        statement.execute(sql);
      }
    }
  }

  private static void writeWithinAbandonedRuns(Connection session) throws SQLException {
    assertThat(rows(session, "UPDATE packed SET n = n + 10 WHERE id IN (14101, 15502) RETURNING n"))
        .containsExactly("11", "12");
    assertThat(rows(session, "SELECT count(*), min(n) FROM packed WHERE id >= 14000"))
        .containsExactly("2001|0");
  }

  private static void checkConstraints(Connection session) {
    Map.of(
            "INSERT INTO accounts (id, owner) VALUES (1000, 'owner 42')", "23505",
            "UPDATE accounts SET balance = -1 WHERE id = 1", "23514",
            "INSERT INTO shop.orders (account) VALUES (99)", "23503",
            "INSERT INTO every_type (id, a_domain) VALUES (5, 0)", "23514")
        .forEach((sql, state) ->
            assertThatThrownBy(() -> rows(session, sql))
                .isInstanceOfSatisfying(
                    SQLException.class, e -> assertThat(e.getSQLState()).as(sql).isEqualTo(state)));
  }

  /// The first DDL has resolved what the release kept as written.
  private static void checkDefinitions(Connection session) throws SQLException {
    try (Statement statement = session.createStatement()) {
      statement.execute("ALTER TABLE accounts RENAME balance TO cents");
      statement.execute("ALTER SEQUENCE shop.orders_number_seq RENAME TO numbers");
      statement.execute("ALTER TABLE accounts RENAME TO ledger");
      assertThatThrownBy(() -> statement.execute("ALTER TABLE ledger DROP cents"))
          .hasMessageContainingAll("view rich", "materialized view totals", "column doubled");
    }
    assertThat(rows(session, "SELECT count(*) FROM rich WHERE balance = 123456"))
        .containsExactly("3");
    assertThat(rows(session, "UPDATE ledger SET cents = 4 WHERE id = 5 RETURNING doubled"))
        .containsExactly("8");
    assertThat(rows(session, "INSERT INTO shop.orders (account) VALUES (5) RETURNING number > 1"))
        .containsExactly("t");
  }

  /// The table follows its owner through renames, though the release may have stored names.
  private static void checkOwner(Connection session) throws SQLException {
    try (Statement statement = session.createStatement()) {
      statement.execute("ALTER ROLE heir RENAME TO second");
      statement.execute("ALTER ROLE second RENAME TO third");
      statement.execute("CREATE ROLE heir");
    }
    assertThat(rows(session, "SELECT tableowner FROM pg_tables WHERE tablename = 'keyless'"))
        .containsExactly("third");
  }

  private static void checkWritten(Connection session) throws SQLException {
    assertThat(rows(session, "SELECT id, doubled FROM accounts WHERE balance = 123456 ORDER BY 1"))
        .containsExactly("5|246912", "150|246912", "300|246912");
    assertThat(rows(session, "SELECT id FROM written ORDER BY 1"))
        .containsExactly("5", "150", "300");
    assertThat(rows(session, "SELECT count(*) FROM documents WHERE body = 'written'"))
        .containsExactly("200");
    assertThat(rows(session, "SELECT id FROM jobs WHERE state = 'written' ORDER BY 1"))
        .containsExactly("8", "9");
    assertThat(rows(session, "SELECT count(*) FROM shop.orders WHERE account = 10"))
        .containsExactly("0");
    assertThat(rows(session, "SELECT item FROM shop.orders ORDER BY id DESC LIMIT 1"))
        .containsExactly("written");
    assertThat(rows(session, "SELECT count(*) FROM keyless")).containsExactly("4");
    assertThat(rows(session, "SELECT count(*) FROM late")).containsExactly("18");
    assertThat(rows(session, "SELECT a_domain FROM every_type WHERE id = 4")).containsExactly("1");
    assertThat(rows(session, "SELECT sum(total) FROM totals"))
        .isEqualTo(rows(session, "SELECT sum(balance) FROM accounts"));
    assertThat(rows(session, "SELECT nextval('tickets') > 100")).containsExactly("t");
  }

  @Test
  void aNewerDirectoryIsRefusedAndNotChanged(@TempDir Path directory) throws IOException {
    Fixtures.unpack(FIXTURES.resolve("version-1.zip"), directory);
    Path data = directory.resolve("node1");
    int newer = StoreFormat.CURRENT + 1;
    Files.writeString(data.resolve("format"), newer + "\n");
    Map<Path, Integer> before = contents(data);
    NodeConfiguration configuration = Fixtures.stopped(directory).configuration(1);

    assertThatThrownBy(() -> NodeProcess.start(configuration))
        .hasMessageContaining("has format version " + newer);
    assertThat(Main.run("debug", "raft-log", data.toString())).isEqualTo(2);
    assertThat(contents(data)).isEqualTo(before);

    Files.writeString(data.resolve("format"), "");
    assertThatThrownBy(() -> NodeProcess.start(configuration))
        .hasMessageContaining("holds no format version");
  }

  static Map<Path, Integer> contents(Path directory) throws IOException {
    Map<Path, Integer> hashes = new TreeMap<>();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.toList()) {
        hashes.put(file, Files.isDirectory(file) ? 0 : Arrays.hashCode(Files.readAllBytes(file)));
      }
    }
    return hashes;
  }

  /// The build that wrote format 7 listed a domain's check once more for each domain over it. Those
  /// up to format 12 listed materialized views in `information_schema`, and called the type of a
  /// composite column `record`. PostgreSQL does none of this, and the archives stay as they were
  /// written.
  private static List<String> corrected(List<String> recorded) {
    List<String> lines = new ArrayList<>(recorded);
    String check = "base_amount_check|CHECK ((VALUE > 0))";
    if (lines.indexOf(check) != lines.lastIndexOf(check)) {
      lines.remove(check);
    }
    lines.removeIf(line -> line.matches("totals\\|(region\\|text|total\\|numeric)\\|YES\\|.*"));
    lines.replaceAll(line -> line.replace("|a_composite|record|", "|a_composite|USER-DEFINED|"));
    // The ctid of format 15 showed the row's key. It is no stored data, and has another form now.
    int places = lines.indexOf("1|(0,1)|3218082696|(4295081936,2952)");
    if (places > 0) {
      lines.set(places - 1, lines.get(places - 1).replace("address::text", "address IS NOT NULL"));
      lines.subList(places, places + 2).replaceAll(line -> line.replaceFirst("[^|]+$", "t"));
    }
    return lines;
  }

  /// The recorded queries again, each followed by its rows.
  private static List<String> answers(Connection session, List<String> recorded)
      throws SQLException {
    List<String> lines = new ArrayList<>();
    for (String line : recorded) {
      if (line.startsWith(QUERY)) {
        lines.add(line);
        for (String row : rows(session, line.substring(QUERY.length()))) {
          lines.addAll(List.of(row.split("\n", -1)));
        }
      }
    }
    return lines;
  }

  private static List<String> rows(Connection session, String query) throws SQLException {
    List<String> lines = new ArrayList<>();
    try (Statement statement = session.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      while (rows.next()) {
        StringJoiner line = new StringJoiner("|");
        for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
          line.add(Objects.requireNonNullElse(rows.getString(column), "<null>"));
        }
        lines.add(line.toString());
      }
    }
    return lines;
  }
}
