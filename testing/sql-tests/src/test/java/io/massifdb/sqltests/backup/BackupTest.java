package io.massifdb.sqltests.backup;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.backup.archive.DataEntry;
import io.massifdb.backup.archive.DataFile;
import io.massifdb.backup.archive.DataFileReader;
import io.massifdb.backup.archive.Seal;
import io.massifdb.backup.manifest.BackupChain;
import io.massifdb.backup.manifest.BackupCollection;
import io.massifdb.backup.manifest.Manifest;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.store.CatalogKeys;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.archive.StoredFile;
import io.massifdb.server.seam.archive.NodeDestinations;
import io.massifdb.sqlengine.session.services.SqlServices;
import io.massifdb.sqltests.TestCluster;
import io.massifdb.testkit.SimulatedDestinations;
import io.massifdb.testkit.SimulatedDestinations.Operation;
import io.massifdb.txnlayer.ScanChunk;
import io.massifdb.txnlayer.ScanCursor;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.Transaction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// What backups hold, read from their files, and how their statements and jobs behave.
@Timeout(30)
@Tag("slow")
class BackupTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(3);

  private final SimulatedDestinations storage = new SimulatedDestinations();
  private NodeDestinations.Mount mount;
  private Connection admin;

  @BeforeEach
  void connect() throws SQLException {
    mount = NodeDestinations.mount("backuptest", storage);
    admin = CLUSTER.connect(0);
  }

  @AfterEach
  void disconnect() throws SQLException {
    admin.close();
    mount.close();
  }

  @Test
  void everyMomentHasItsCatalogAndRows() throws SQLException {
    run(admin, "CREATE DATABASE moments", "SET CLUSTER SETTING backup.file_size = '40KiB'");
    String uri = "backuptest://moments";
    String more = "BACKUP DATABASE moments INTO LATEST IN '" + uri + "'";
    List<Timestamp> moments = new ArrayList<>();
    try (Connection user = CLUSTER.connect(1, "massif", "moments");
        Connection loader = CLUSTER.connect(2, "massif", "moments")) {
      run(
          user,
          "CREATE TEMP TABLE scratch (id int)",
          "CREATE TABLE t (id serial PRIMARY KEY, v int, pad text)",
          "INSERT INTO t (v, pad) SELECT g, repeat('x', 300) FROM generate_series(1, 1000) g",
          "ALTER TABLE t SPLIT AT VALUES (300)",
          "SELECT lo_from_bytea(0, 'large')");
      // Its rows are ingested below the end of the full backup, and committed after it.
      run(
          loader,
          "BEGIN",
          "CREATE TABLE loaded AS SELECT g, repeat('y', 300) FROM generate_series(1, 1000) g");
      run(admin, "BACKUP DATABASE moments INTO '" + uri + "'");
      run(loader, "COMMIT");
      for (String sql :
          List.of(
              "UPDATE t SET v = -v WHERE id % 50 = 0",
              "DELETE FROM t WHERE id % 100 = 0",
              "CREATE INDEX by_pad ON t (pad, v)",
              more,
              "ALTER TABLE t ALTER COLUMN v TYPE text",
              "UPDATE t SET pad = 'short' WHERE id < 5",
              "CREATE TABLE brief AS SELECT 1 AS one",
              "DROP TABLE brief",
              "TRUNCATE loaded",
              "INSERT INTO loaded VALUES (1, 'again')",
              "DROP INDEX by_pad",
              more)) {
        moments.add(now());
        run(user, sql);
      }
    } finally {
      run(admin, "RESET CLUSTER SETTING backup.file_size");
    }
    BackupChain chain = chain(uri);
    assertThat(chain.manifests()).hasSize(3);
    moments.addAll(List.of(chain.from(), chain.to()));
    for (Timestamp moment : moments) {
      assertHolds(uri, moment, "moments");
    }
    assertThat(chain.manifests().getFirst().catalog().descriptors())
        .extracting(Descriptor::name)
        .contains("t", "massif")
        .doesNotContain("scratch");
    assertThat(chain.last().systemEntries())
        .extracting(KeyValue::key)
        .contains(
            CatalogKeys.sequence(
                chain.last().catalog().descriptors().stream()
                    .filter(it -> it.name().equals("t_id_seq"))
                    .findFirst()
                    .orElseThrow()
                    .id()));
    assertThat(rows(admin, "SHOW BACKUP FROM LATEST IN '" + uri + "' WITH check_files"))
        .anyMatch(
            row -> row.matches("moments\\|public\\|t\\|table\\|full\\|null\\|.*\\|1000\\|f\\|f"))
        .anyMatch(row -> row.startsWith("moments|public|brief|table|incremental|"));
    assertThat(rows(admin, "SHOW BACKUPS IN '" + uri + "'"))
        .singleElement()
        .asString()
        .startsWith(chain.name() + "|2|");
  }

  @Test
  void withoutRevisionsOnlyTheEndIsCovered() throws SQLException {
    String uri = "backuptest://ends";
    run(admin, "CREATE TABLE ends AS SELECT 1 AS v", "BACKUP TABLE ends INTO '" + uri + "'");
    run(admin, "UPDATE ends SET v = 2");
    Timestamp between = now();
    run(admin, "UPDATE ends SET v = 3");
    String more = "BACKUP TABLE ends INTO LATEST IN '" + uri + "' WITH revision_history = false";
    assertThat(rows(admin, more).getFirst()).contains("|succeeded|1|1|");
    assertHolds(uri, chain(uri).to(), "massif");
    assertThatThrownBy(() -> chain(uri).upTo(between)).hasMessageContaining("does not cover");
  }

  @Test
  void aPausedJobGoesOnWhereItStopped() throws Exception {
    String uri = "backuptest://paused";
    Gate gate = gatedTable("paused");
    long job = detach("BACKUP TABLE paused INTO '" + uri + "' WITH detached");
    gate.reached.await();
    awaitJob(job, "rows_done", "90");
    try (Connection other = CLUSTER.connect(1)) {
      run(other, "PAUSE JOB " + job);
    }
    gate.open.countDown();
    assertThat(rows(admin, "SHOW JOBS")).anyMatch(row -> row.contains("|paused|90|"));
    assertThat(rows(admin, "SHOW BACKUPS IN '" + uri + "'")).isEmpty();
    List<String> before = dataFiles(uri);
    run(admin, "RESUME JOB " + job);
    awaitJob(job, "status", "succeeded");
    List<String> files = chain(uri).last().files().stream().map(DataFile::name).toList();
    assertThat(files).hasSize(10).filteredOn(before::contains).hasSizeGreaterThanOrEqualTo(9);
    assertThat(dataFiles(uri)).containsExactlyInAnyOrderElementsOf(files);
    assertHolds(uri, chain(uri).to(), "massif");
    refused("CANCEL JOB " + job, "55000", "succeeded");
  }

  @Test
  void aCancelledJobLeavesNothing() throws Exception {
    String uri = "backuptest://cancelled";
    Gate gate = gatedTable("cancelled");
    long job = detach("BACKUP TABLE cancelled INTO '" + uri + "' WITH detached");
    gate.reached.await();
    run(admin, "CANCEL JOB " + job);
    gate.open.countDown();
    awaitJob(job, "status", "canceled");
    assertThat(storage.open(uri).list("")).isEmpty();
    assertThat(services().history().holds().all()).noneMatch(it -> it.name().endsWith("-" + job));
  }

  @Test
  void twoBackupsAtOnceLeaveAGoodChain() throws Exception {
    String uri = "backuptest://both";
    run(admin, "CREATE TABLE two AS SELECT 1 AS v", "BACKUP TABLE two INTO '" + uri + "'");
    CountDownLatch open = new CountDownLatch(1);
    storage.beforeEach((operation, name) -> {
      if (operation == Operation.PUT && name.endsWith("manifest.mbk")) {
        pass(open);
      }
    });
    String more = "BACKUP TABLE two INTO LATEST IN '" + uri + "' WITH detached";
    run(admin, "UPDATE two SET v = 2");
    Timestamp between = now();
    long first = detach(more);
    run(admin, "UPDATE two SET v = 3");
    long second = detach(more);
    open.countDown();
    awaitJob(first, "status", "succeeded");
    awaitJob(second, "status", "succeeded");
    assertThat(chain(uri).manifests()).hasSize(2);
    assertHolds(uri, between, "massif");
    assertHolds(uri, chain(uri).to(), "massif");
  }

  @Test
  void damageIsNamed(@TempDir Path folder) throws Exception {
    run(admin, "CREATE TABLE damaged AS SELECT 1 AS v");
    String path =
        rows(admin, "BACKUP TABLE damaged INTO '" + folder + "'").getFirst().split("\\|", -1)[5];
    Path own = folder.resolve(path).resolve(path);
    Path data;
    try (Stream<Path> files = Files.list(own)) {
      data = files.filter(it -> !it.endsWith("manifest.mbk")).findFirst().orElseThrow();
    }
    byte[] bytes = Files.readAllBytes(data);
    bytes[bytes.length / 2] ^= 1;
    Files.write(data, bytes);
    String show = "SHOW BACKUP FROM '%s' IN '%s'".formatted(path, folder);
    assertThat(rows(admin, show)).hasSize(1);
    refused(show + " WITH check_files", "XX001", data.getFileName().toString());
    Files.delete(own.resolve("manifest.mbk"));
    refused(show, "58P01", "manifest.mbk");
    refused("BACKUP TABLE damaged INTO LATEST IN '" + folder + "'", "58P01", "manifest.mbk");
  }

  @Test
  void secretsAreShownNowhere() throws SQLException {
    String uri = "backuptest://secret?AWS_SECRET_ACCESS_KEY=hunter2";
    run(admin, "CREATE ROLE keeper PASSWORD 'x'", "CREATE TABLE secret AS SELECT 1 AS v");
    String full = "BACKUP TABLE secret INTO '" + uri + "' WITH encryption_passphrase = 'hunter2'";
    try (Connection simple = CLUSTER.connect(1, "massif", "massif?preferQueryMode=simple");
        Connection extended = CLUSTER.connect(2)) {
      run(simple, "/* nightly */ " + full);
      run(extended, "/* c */ SHOW /* d */ BACKUPS IN '" + uri + "'");
      assertThat(rows(admin, "SELECT query FROM pg_stat_activity"))
          .contains("BACKUP TABLE secret INTO '***' WITH encryption_passphrase = '***'")
          .noneMatch(it -> it.contains("hunter2"));
    }
    String more =
        "BACKUP TABLE secret INTO LATEST IN ? AS OF SYSTEM TIME ? WITH encryption_passphrase = ?";
    try (PreparedStatement bound = admin.prepareStatement(more)) {
      Timestamp end = now();
      bound.setString(1, uri);
      bound.setString(2, Instant.ofEpochMilli(end.millis()).toString());
      bound.setString(3, "hunter2");
      try (ResultSet result = bound.executeQuery()) {
        assertThat(result.next()).isTrue();
        assertThat(result.getTimestamp("end_time").getTime()).isEqualTo(end.millis());
      }
    }
    refused("SHOW BACKUP FROM LATEST IN '" + uri + "'", "28P01", "passphrase");
    refused("BACKUP INTO 'x' WITH encryption_passphrase 'hunter2'", "42601", "syntax error");
    refused("SHOW BACKUP FROM '" + uri + "' IN '" + uri + "'", "58P01", "no complete backup");
    for (String view :
        List.of(
            "SHOW JOBS",
            "TABLE massif_internal.massif_statements",
            "TABLE massif_internal.massif_jobs")) {
      assertThat(rows(admin, view))
          .anyMatch(it -> it.contains("BACKUP"))
          .noneMatch(it -> it.contains("hunter2"));
    }
    BackupCollection collection = new BackupCollection(storage.open(uri));
    String name = collection.resolve(null);
    BackupChain chain = collection.load(name, collection.seal(name, "hunter2"));
    assertThat(chain.catalogAt(chain.to()).role("keeper").orElseThrow().scramVerifier()).isNull();

    run(admin, "BACKUP INTO 'backuptest://all'");
    chain = chain("backuptest://all");
    assertThat(chain.catalogAt(chain.to()).role("keeper").orElseThrow().scramVerifier())
        .isNotNull();
  }

  @Test
  void whatCannotWorkIsRefused() throws SQLException {
    String uri = "'backuptest://refused'";
    run(
        admin,
        "CREATE TABLE one (v int)",
        "CREATE TABLE other (v int)",
        "CREATE TEMP TABLE tmp ()");
    refused("BACKUP TABLE one INTO LATEST IN " + uri, "58P01", "no complete backup in");
    refused("BACKUP TABLE nothing INTO " + uri, "42P01", "nothing");
    refused("BACKUP DATABASE nothing INTO " + uri, "3D000", "nothing");
    refused("BACKUP TABLE tmp INTO " + uri, "0A000", "temporary");
    refused("BACKUP INTO " + uri + " WITH kms = 'x'", "0A000", "kms");
    refused("BACKUP INTO " + uri + " WITH encryption_passphrase", "42601", "requires a value");
    refused("BACKUP INTO " + uri + " AS OF SYSTEM TIME '2200-01-01'", "22023", "future");
    refused("BACKUP INTO 'relative'", "22023", "absolute");
    refused("PAUSE JOB 1", "42704", "does not exist");
    Timestamp early = now();
    run(admin, "BACKUP TABLE massif.public.one, massif.other INTO " + uri);
    refused("BACKUP TABLE one INTO LATEST IN " + uri, "55000", "\"other\"");
    refused("BACKUP DATABASE massif INTO LATEST IN " + uri, "55000", "backup of tables");
    refused(
        "BACKUP TABLE public.* INTO LATEST IN %s AS OF SYSTEM TIME %d"
            .formatted(uri, early.millis() * 1_000_000),
        "55000",
        "already covers");
    run(admin, "BEGIN");
    refused("BACKUP INTO " + uri, "25001", "transaction block");
    run(admin, "ROLLBACK", "CREATE ROLE plain", "SET ROLE plain");
    for (String sql :
        List.of(
            "BACKUP INTO " + uri,
            "RESTORE FROM LATEST IN " + uri,
            "SHOW BACKUPS IN " + uri,
            "SHOW BACKUP FROM LATEST IN " + uri,
            "CANCEL JOB 1")) {
      refused(sql, "42501", "must be superuser");
    }
    assertThat(rows(admin, "SHOW JOBS")).isEmpty();
    assertThat(rows(admin, "TABLE massif_internal.massif_jobs")).isEmpty();
  }

  private record Gate(CountDownLatch reached, CountDownLatch open) {}

  /// A table of ten ranges, the last of whose files waits for the gate.
  private Gate gatedTable(String name) throws SQLException {
    run(
        admin,
        "CREATE TABLE " + name + " (id int PRIMARY KEY)",
        "INSERT INTO " + name + " SELECT generate_series(0, 99)",
        "ALTER TABLE "
            + name
            + " SPLIT AT VALUES (10), (20), (30), (40), (50), (60), (70), (80), (90)");
    Gate gate = new Gate(new CountDownLatch(1), new CountDownLatch(1));
    AtomicInteger files = new AtomicInteger();
    storage.beforeEach((operation, _) -> {
      // The first file is the one that all nodes look for.
      if (operation == Operation.PUT && files.incrementAndGet() == 11) {
        gate.reached.countDown();
        pass(gate.open);
      }
    });
    return gate;
  }

  private static void pass(CountDownLatch gate) {
    try (var _ = Work.waiting()) {
      gate.await();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private List<String> dataFiles(String uri) {
    return storage.open(uri).list("").stream()
        .map(StoredFile::name)
        .filter(name -> !name.startsWith("index/") && !name.endsWith("manifest.mbk"))
        .toList();
  }

  private long detach(String sql) throws SQLException {
    return Long.parseLong(rows(admin, sql).getFirst().split("\\|", -1)[0]);
  }

  private void awaitJob(long job, String column, String value) throws Exception {
    String sql =
        "SELECT " + column + ", error FROM massif_internal.massif_jobs WHERE job_id = " + job;
    String row =
        await("the job's " + column + " is " + value)
            .until(
                () -> rows(admin, sql).getFirst(),
                it -> it.equals(value + "|null") || !it.endsWith("|null"));
    assertThat(row).isEqualTo(value + "|null");
  }

  private void refused(String sql, String state, String text) {
    assertThatThrownBy(() -> run(admin, sql))
        .as(sql)
        .hasMessageContaining(text)
        .hasMessageNotContaining("hunter2")
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(state));
  }

  private Timestamp now() throws SQLException {
    String sql = "SELECT (extract(epoch FROM massif_cluster_time()) * 1000)::bigint";
    return Timestamp.endOfMillis(Long.parseLong(rows(admin, sql).getFirst()));
  }

  private static SqlServices services() {
    return CLUSTER.running().nodes().getFirst().node().services();
  }

  private BackupChain chain(String uri) {
    BackupCollection collection = new BackupCollection(storage.open(uri));
    return collection.load(collection.resolve(null), Seal.NONE);
  }

  /// The backup has the tables and entries that a transaction at the moment finds.
  private void assertHolds(String uri, Timestamp moment, String database) {
    BackupChain chain = chain(uri);
    NavigableMap<Key, DataEntry> newest = new TreeMap<>();
    for (Manifest manifest : chain.upTo(moment)) {
      for (DataFile file : manifest.files()) {
        DataFileReader reader = DataFileReader.open(storage.open(uri), file, Seal.NONE);
        for (DataEntry entry = reader.next(); entry != null; entry = reader.next()) {
          if (!entry.timestamp().isAfter(moment)) {
            newest.merge(
                entry.key(), entry, (a, b) -> a.timestamp().isAfter(b.timestamp()) ? a : b);
          }
        }
      }
    }
    newest.values().removeIf(DataEntry::isDeletion);
    Transaction past = services().transactions().beginAsOf(moment.millis());
    try {
      CatalogSnapshot catalog = services().catalog().read(past);
      DatabaseDescriptor owner = catalog.database(database).orElseThrow();
      List<byte[]> prefixes = new ArrayList<>();
      if (chain.last().scope().holds(owner)) {
        prefixes.add(KeyCodec.tablePrefix(StorageId.ungrouped(owner.id())));
      }
      for (TableDescriptor table : catalog.tables(owner.id())) {
        if (chain.last().scope().holds(table) && !table.name().equals("scratch")) {
          assertThat(chain.catalogAt(moment).table(table.id())).contains(table);
          table
              .allIndexes()
              .forEach(it -> prefixes.add(KeyCodec.indexPrefix(table.storageId(), it.id())));
        }
      }
      assertThat(prefixes).isNotEmpty();
      for (byte[] prefix : prefixes) {
        KeySpan span = KeySpan.prefix(new Key(prefix));
        assertThat(
                newest.subMap(span.start(), span.end()).values().stream()
                    .map(it -> text(it.key(), it.value()))
                    .toList())
            .as("%s at %s", span, moment)
            .isEqualTo(scan(past, span));
      }
    } finally {
      past.rollback();
    }
  }

  private static List<String> scan(Transaction reader, KeySpan span) {
    List<String> entries = new ArrayList<>();
    try (ScanCursor cursor = reader.reads().scan(ScanSpec.all(span))) {
      for (ScanChunk chunk = cursor.next(); chunk != null; chunk = cursor.next()) {
        ((ScanChunk.Pairs) chunk).pairs().forEach(it -> entries.add(text(it.key(), it.value())));
      }
    }
    return entries;
  }

  private static String text(Key key, byte[] value) {
    return key.hashCode() + "=" + Arrays.hashCode(value);
  }
}
