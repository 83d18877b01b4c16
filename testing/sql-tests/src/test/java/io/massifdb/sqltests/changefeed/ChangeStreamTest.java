package io.massifdb.sqltests.changefeed;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static io.massifdb.testkit.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.changefeed.slot.Lsn;
import io.massifdb.changefeed.slot.SlotLease;
import io.massifdb.changefeed.slot.Slots;
import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.execution.journal.JournalEntry;
import io.massifdb.execution.journal.JournalStep;
import io.massifdb.execution.journal.RowChange;
import io.massifdb.kvapi.Key;
import io.massifdb.server.node.Node;
import io.massifdb.sqltests.TestCluster;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.Transaction;
import java.io.StringReader;
import java.io.StringWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.postgresql.PGConnection;
import org.postgresql.replication.LogSequenceNumber;
import org.postgresql.replication.PGReplicationStream;

/// Replication connections and slots, through PgJDBC's replication API.
@Timeout(30)
@Tag("slow")
class ChangeStreamTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(3);

  private Connection admin;

  private record Message(long lsn, String text) {}

  /// A stream of publication `p` from slot `s`.
  private static final class Reader implements AutoCloseable {
    private final Connection connection;
    private final PGReplicationStream stream;
    private final PgOutputText text = new PgOutputText();

    Reader(int node, long lsn) throws SQLException {
      connection = replication(node, "massif");
      try {
        stream =
            connection
                .unwrap(PGConnection.class)
                .getReplicationAPI()
                .replicationStream()
                .logical()
                .withSlotName("s")
                .withStartPosition(LogSequenceNumber.valueOf(lsn))
                .withSlotOption("proto_version", 1)
                .withSlotOption("publication_names", "p")
                .withAutomaticFlush(false)
                .start();
      } catch (SQLException e) {
        connection.close();
        throw e;
      }
    }

    /// Up to the next commit, without descriptions of tables.
    List<Message> transaction() throws SQLException {
      List<Message> messages = new ArrayList<>();
      while (messages.isEmpty() || !messages.getLast().text().equals("C")) {
        String message = text.of(stream.read());
        if (!message.startsWith("R")) {
          messages.add(new Message(stream.getLastReceiveLSN().asLong(), message));
        }
      }
      return messages;
    }

    void confirm(long lsn) throws SQLException {
      stream.setFlushedLSN(LogSequenceNumber.valueOf(lsn));
      stream.forceUpdateStatus();
    }

    @Override
    public void close() throws SQLException {
      connection.close();
    }
  }

  @BeforeEach
  void publish() throws SQLException {
    admin = CLUSTER.connect(0);
    run(
        admin,
        "CREATE TABLE t (id int PRIMARY KEY, v text)",
        "CREATE PUBLICATION p FOR ALL TABLES");
  }

  @AfterEach
  void clear() throws SQLException {
    run(
        admin,
        "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots",
        "DROP PUBLICATION p",
        "DROP TABLE t");
    admin.close();
  }

  @Test
  void aStreamContinuesTheExportedSnapshotAndResumesThroughAnyNode() throws Exception {
    run(admin, "ALTER TABLE t SPLIT AT VALUES (10), (20)", "INSERT INTO t VALUES (1, 'old')");
    try (Connection creator = replication(1, "massif");
        Connection importer = CLUSTER.connect(2)) {
      String[] slot =
          rows(creator, "CREATE_REPLICATION_SLOT s LOGICAL pgoutput").getFirst().split("\\|", -1);
      run(
          admin,
          "INSERT INTO t VALUES (25, 'c'), (15, 'b'), (5, 'a')",
          "DELETE FROM t WHERE id = 1");
      run(
          importer,
          "BEGIN ISOLATION LEVEL REPEATABLE READ",
          "SET TRANSACTION SNAPSHOT '" + slot[2] + "'");
      assertThat(rows(importer, "SELECT * FROM t")).containsExactly("1|old");
    }
    List<Message> first;
    List<Message> second;
    try (Reader reader = new Reader(1, 0)) {
      first = reader.transaction();
      second = reader.transaction();
      assertThat(
              rows(
                  admin,
                  "SELECT count(*) FROM pg_stat_replication r JOIN pg_replication_slots s ON"
                      + " active_pid = pid WHERE active"))
          .containsExactly("1");
      assertState("55006", () -> new Reader(2, 0).close());
      reader.stream.close();
      assertThat(rows(reader.connection, "SELECT active FROM pg_replication_slots"))
          .containsExactly("f");
    }
    assertThat(first)
        .extracting(Message::text)
        .containsExactly("B", "I t N[25, c]", "I t N[15, b]", "I t N[5, a]", "C");
    assertThat(second).extracting(Message::text).containsExactly("B", "D t K[1, -]", "C");
    assertThat(Stream.concat(first.stream().skip(1), second.stream().skip(1)).map(Message::lsn))
        .isSorted()
        .doesNotHaveDuplicates();
    try (Reader reader = new Reader(2, first.get(2).lsn())) {
      assertThat(reader.transaction()).isEqualTo(first);
      reader.confirm(first.getLast().lsn());
    }
    try (Reader reader = new Reader(0, 0)) {
      assertThat(reader.transaction()).isEqualTo(second);
    }
  }

  @Test
  void aTemporarySlotUsesItsSnapshotAndEndsWithItsSession() throws Exception {
    try (Connection session = replication(1, "massif")) {
      String create = "CREATE_REPLICATION_SLOT s TEMPORARY LOGICAL pgoutput (SNAPSHOT 'use')";
      assertState("25001", () -> run(session, create));
      run(session, "BEGIN READ ONLY ISOLATION LEVEL REPEATABLE READ", create);
      run(admin, "INSERT INTO t VALUES (1, 'later')");
      assertThat(rows(session, "SELECT * FROM t")).isEmpty();
      run(session, "COMMIT");
      assertThat(PgOutputText.take(session, "s", "p", false)).contains("I t N[1, later]");
      assertThat(rows(admin, "SELECT temporary, active FROM pg_replication_slots"))
          .containsExactly("t|t");
    }
    eventually(() -> assertThat(rows(admin, "TABLE pg_replication_slots")).isEmpty());
  }

  @Test
  void rowsComeInAnOrderThatKeepsUniqueIndexes() throws Exception {
    run(admin, "CREATE UNIQUE INDEX ON t (v)", "INSERT INTO t VALUES (2, 'a'), (3, 'b'), (4, 'c')");
    createSlot();
    run(
        admin,
        "BEGIN; UPDATE t SET v = 'x' WHERE id = 2; UPDATE t SET v = 'a' WHERE id = 3;"
            + " UPDATE t SET v = 'b' WHERE id = 2; UPDATE t SET id = 1 WHERE id = 4; COMMIT");
    assertThat(changes())
        .containsExactly("U t N[2, x]", "U t N[3, a]", "U t N[2, b]", "U t K[4, -] N[1, c]");
    run(admin, "UPDATE t SET id = id + 1");
    assertThat(changes())
        .containsExactly("U t K[3, -] N[4, a]", "U t K[2, -] N[3, b]", "U t K[1, -] N[2, c]");
    run(admin, "UPDATE t SET v = translate(v, 'ab', 'ba') WHERE id > 2");
    assertThat(changes()).containsExactly("D t K[3, -]", "U t N[4, b]", "I t N[3, a]");
  }

  @Test
  void aTransactionThatWroteBeforeThePublicationSendsItsNetEffect() throws Exception {
    run(
        admin,
        "DROP PUBLICATION p",
        "CREATE UNIQUE INDEX ON t (lower(v))",
        "INSERT INTO t VALUES (1, 'a'), (2, 'b')");
    try (Connection early = CLUSTER.connect(1)) {
      run(early, "BEGIN ISOLATION LEVEL READ COMMITTED", "UPDATE t SET v = 'c' WHERE id = 2");
      run(admin, "CREATE PUBLICATION p FOR ALL TABLES WITH (publish = 'insert, update')");
      createSlot();
      run(early, "UPDATE t SET v = 'B' WHERE id = 1", "COMMIT");
    }
    assertThat(changes()).containsExactly("D t K[2, -]", "U t N[1, B]", "I t N[2, c]");
  }

  @Test
  void aRewriteThatCouldNotBeToldFromEarlierWritesIsRefused() throws Exception {
    run(admin, "INSERT INTO t VALUES (1, 'a'), (2, 'b')");
    assertState(
        "40001",
        () ->
            commitWithoutJournal(
                "", "UPDATE t SET v = 'c' WHERE id = 2", "ALTER TABLE t ALTER id TYPE bigint"));
    run(
        admin,
        "BEGIN; UPDATE t SET v = 'c' WHERE id = 2; ALTER TABLE t ALTER id TYPE text; COMMIT");
    assertThat(changes()).containsExactly("U t N[2, c]");
  }

  @Test
  void theRowsThatAnOlderReleaseRecordedForARewriteAreNotSent() throws Exception {
    createSlot();
    long id = Long.parseLong(rows(admin, "SELECT 't'::regclass::oid").getFirst());
    var services = FeedReading.node(CLUSTER, 0).services();
    IndexLayout primary =
        TableLayout.of(services.catalog().latest().table(id).orElseThrow(), "").primary();
    RowChange converted =
        new RowChange(
            primary.entry(new Object[] {1L, "old"}), primary.entry(new Object[] {1L, "new"}), true);
    Transaction writer = services.transactions().begin(IsolationLevel.SERIALIZABLE, false);
    BiConsumer<Key, byte[]> put = (key, value) -> writer.writes().put(key, value, null);
    JournalStep.Rows rewritten =
        new JournalStep(put, writer.id(), 1)
            .rows(primary.storageId(), JournalEntry.of(JournalEntry.Kind.REWRITE, List.of()));
    rewritten.add(converted);
    rewritten.flush();
    new JournalStep(put, writer.id(), 2)
        .write(primary.storageId(), JournalEntry.of(JournalEntry.Kind.RELOAD, List.of()));
    writer.commit();
    assertThat(changes()).containsExactly("T0 t");
  }

  @Test
  void aPassingTableIsSentOnlyInItsOwnDatabase() throws Exception {
    createSlot();
    String passing = "CREATE TABLE passing AS SELECT current_database(); DROP TABLE passing";
    run(admin, "CREATE DATABASE other");
    try (Connection other = CLUSTER.connect(1, "massif", "other?preferQueryMode=simple")) {
      run(other, "CREATE PUBLICATION p FOR ALL TABLES", passing);
    }
    run(admin, "BEGIN; " + passing + "; COMMIT", "DROP DATABASE other WITH (FORCE)");
    assertThat(changes()).containsExactly("I passing N[massif]");
  }

  @Test
  void aPublicationThatWasRolledBackLeavesNoGapInTheJournal() throws Exception {
    run(admin, "DROP PUBLICATION p", "CREATE PUBLICATION p");
    createSlot();
    try (Connection early = CLUSTER.connect(1)) {
      run(early, "BEGIN ISOLATION LEVEL READ COMMITTED", "INSERT INTO t VALUES (1)", "SAVEPOINT a");
      run(early, "ALTER PUBLICATION p ADD TABLE t", "INSERT INTO t VALUES (2)", "ROLLBACK TO a");
      run(admin, "ALTER PUBLICATION p ADD TABLE t");
      run(early, "INSERT INTO t VALUES (3)", "COMMIT");
    }
    assertThat(changes()).containsExactly("I t N[1, -]", "I t N[3, -]");
  }

  @Test
  void aRestoredPartitionIsSentOnlyToThoseWhoLoseItsRows() throws Exception {
    run(
        admin,
        "CREATE TABLE whole (id int) PARTITION BY LIST (id)",
        "CREATE TABLE one PARTITION OF whole FOR VALUES IN (1)",
        "CREATE TABLE two PARTITION OF whole FOR VALUES IN (2)",
        "ALTER PUBLICATION p SET (publish_via_partition_root)",
        "CREATE PUBLICATION leaves FOR TABLE whole",
        "INSERT INTO whole VALUES (1), (2)",
        "SELECT pg_create_logical_replication_slot('leaves', 'pgoutput')");
    createSlot();
    try {
      undo("DROP TABLE one", "one");
      assertThat(changes()).isEmpty();
      assertThat(changes("leaves", "leaves")).containsExactly("T0 one", "I one N[1]");
      undo("TRUNCATE one, two", "whole");
      assertThat(changes()).isEmpty();
      assertThat(changes("leaves", "leaves"))
          .containsExactlyInAnyOrder("T0 one two", "I one N[1]", "I two N[2]");
      undo("DROP TABLE one; TRUNCATE whole", "whole");
      assertThat(changes()).containsExactly("T0 whole", "I whole N[2]", "I whole N[1]");
      undo("DROP TABLE whole", "whole");
      assertThat(changes())
          .startsWith("T0 whole")
          .containsExactlyInAnyOrder("T0 whole", "I whole N[1]", "I whole N[2]");
    } finally {
      run(admin, "DROP PUBLICATION leaves", "DROP TABLE IF EXISTS whole");
    }
  }

  private void undo(String mistake, String table) throws SQLException {
    String moment = rows(admin, "SELECT massif_cluster_time()").getFirst();
    run(admin, mistake, "RESTORE TABLE %s AS OF SYSTEM TIME '%s'".formatted(table, moment));
  }

  @Test
  void anOldKeyIsSentInTheColumnsOfTheNewTable() throws Exception {
    run(
        admin,
        "ALTER TABLE t ADD code text NOT NULL CONSTRAINT code UNIQUE",
        "ALTER TABLE t REPLICA IDENTITY USING INDEX code",
        "INSERT INTO t VALUES (1, 'dropped', 'old')");
    commitWithoutJournal("", "UPDATE t SET code = 'new'", "ALTER TABLE t DROP v, ADD n int");
    assertThat(changes()).containsExactly("U t K[-, old, -] N[1, new, -]");
  }

  @Test
  void changesBeforeAnUnpublishedTruncationAreSent() throws Exception {
    run(admin, "INSERT INTO t VALUES (1, 'a'), (2, 'b')");
    commitWithoutJournal(
        "WITH (publish = 'insert, update, delete')",
        "DELETE FROM t WHERE id = 1; UPDATE t SET v = 'c'",
        "TRUNCATE t; INSERT INTO t VALUES (3, 'd')");
    assertThat(changes()).containsExactly("D t K[1, -]", "U t N[2, c]", "I t N[3, d]");
  }

  @Test
  void aReplacedHolderCannotMoveTheSlot() throws Exception {
    createSlot();
    run(admin, "INSERT INTO t VALUES (1, 'unread')");
    Node node = FeedReading.node(CLUSTER, 0);
    Slots slots = node.streams().slots();
    MetaEntries entries = node.services().catalog().entries();
    Key entry = Key.of(0x01, 0xA8, 's');
    byte[] free = entries.get(entry);
    try (SlotLease replaced = slots.acquire("s", 1, false, () -> {})) {
      // This frees the slot as the expiry of the lease would, five seconds sooner.
      while (!entries.compareAndSet(entry, entries.get(entry), free)) {
        Thread.onSpinWait();
      }
      try (SlotLease _ = slots.acquire("s", 2, false, () -> {})) {
        replaced.confirm(Lsn.of(node.services().transactions().now()));
        assertThatThrownBy(replaced::store).hasMessageContaining("taken over");
      }
    }
    assertThat(changes()).containsExactly("I t N[1, unread]");
  }

  @Test
  void batchesAndCopiesKeepTheirPlaceInTheTransaction() throws Exception {
    createSlot();
    try (Connection session = CLUSTER.connect(1);
        var insert = session.prepareStatement("INSERT INTO t VALUES (?, 'batch')")) {
      session.setAutoCommit(false);
      for (int id : List.of(3, 2, 1)) {
        insert.setInt(1, id);
        insert.addBatch();
      }
      insert.executeBatch();
      run(session, "DELETE FROM t WHERE id = 2");
      session
          .unwrap(PGConnection.class)
          .getCopyAPI()
          .copyIn("COPY t FROM STDIN", new StringReader("2\tcopy\n"));
      session.commit();
    }
    assertThat(changes())
        .containsExactly(
            "I t N[3, batch]",
            "I t N[2, batch]",
            "I t N[1, batch]",
            "D t K[2, -]",
            "I t N[2, copy]");
  }

  @Test
  void aFirstCopyThatPoliciesWouldFilterFails() throws Exception {
    run(
        admin,
        "INSERT INTO t VALUES (1, 'a')",
        "ALTER TABLE t ENABLE ROW LEVEL SECURITY",
        "CREATE USER copier REPLICATION",
        "GRANT SELECT ON t TO copier");
    try (Connection copier = replication(0, "copier")) {
      var copy = copier.unwrap(PGConnection.class).getCopyAPI();
      assertState("42501", () -> copy.copyOut("COPY t TO STDOUT", new StringWriter()));
      assertState(
          "42501",
          () ->
              copy.copyOut(
                  "COPY (SELECT id FROM ONLY t WHERE id > 0) TO STDOUT", new StringWriter()));
      run(admin, "ALTER ROLE copier BYPASSRLS");
      assertThat(copy.copyOut("COPY t TO STDOUT", new StringWriter())).isEqualTo(1);
    }
  }

  @Test
  void changesOfPartitionsThatAreNotSentGiveAWarning() throws Exception {
    run(
        admin,
        "ALTER PUBLICATION p SET (publish_via_partition_root)",
        "CREATE TABLE whole (id int PRIMARY KEY, v text) PARTITION BY LIST (id)",
        "CREATE TABLE one PARTITION OF whole FOR VALUES IN (1)");
    try (var statement = admin.createStatement()) {
      for (String sql :
          List.of(
              "ALTER TABLE whole ATTACH PARTITION t DEFAULT",
              "TRUNCATE t",
              "ALTER TABLE whole DETACH PARTITION t",
              "DROP TABLE one")) {
        statement.execute(sql);
        assertThat((Throwable) statement.getWarnings())
            .as(sql)
            .hasMessageContaining("does not send");
      }
      statement.execute(
          "CREATE TABLE one PARTITION OF whole DEFAULT; TRUNCATE whole; DROP TABLE whole");
      assertThat((Throwable) statement.getWarnings()).isNull();
    }
  }

  @Test
  void bulkLoadsAreSentAndRewritesAreNot() throws Exception {
    createSlot();
    run(
        admin,
        "BEGIN; TRUNCATE t; INSERT INTO t SELECT g, lpad(g::text, 200, '0') FROM generate_series(1,"
            + " 4000) g; COMMIT");
    assertThat(changes()).hasSize(4001).startsWith("T0 t");
    run(admin, "CREATE INDEX ON t (length(v))", "ALTER TABLE t ALTER id TYPE bigint");
    assertThat(changes().stream().limit(3)).isEmpty();
    run(
        admin,
        "BEGIN; DELETE FROM t WHERE id = 1; ALTER TABLE t ALTER v TYPE varchar USING CASE id WHEN 2"
            + " THEN 'two' ELSE v END; INSERT INTO t VALUES (0, 'new'); COMMIT");
    assertThat(changes()).containsExactly("D t K[1, -]", "I t N[0, new]");
    // Two schema changes in one backlog: the second is judged against the first.
    run(
        admin,
        "ALTER TABLE t ADD extra int",
        "BEGIN; TRUNCATE t; INSERT INTO t SELECT g, lpad(g::text, 200, '0') FROM generate_series(1,"
            + " 2000) g; COMMIT");
    assertThat(changes().size()).isEqualTo(2001);
  }

  @Test
  void aColumnListFollowsAChangeOfType() throws Exception {
    run(
        admin,
        "ALTER TABLE t ADD secret text",
        "CREATE PUBLICATION listed FOR TABLE t (id, v)",
        "ALTER TABLE t ALTER v TYPE int USING length(v)");
    createSlot();
    run(admin, "INSERT INTO t VALUES (1, 2, 'hidden')");
    assertThat(PgOutputText.take(admin, "s", "listed", false)).contains("I t N[1, 2]");
  }

  @Test
  void aSlotThatNobodyReadsIsLostButAnIdleReaderKeepsItsSlot() throws Exception {
    createSlot();
    run(admin, "SELECT pg_create_logical_replication_slot('unread', 'pgoutput')");
    try (Reader reader = new Reader(1, 0)) {
      run(admin, "SET CLUSTER SETTING replication.max_slot_lag = '3s'");
      String status = "SELECT wal_status FROM pg_replication_slots WHERE slot_name = 'unread'";
      eventually(() -> assertThat(rows(admin, status)).containsExactly("lost"));
      assertState("55000", () -> PgOutputText.take(admin, "unread", "p", false));
      run(admin, "INSERT INTO t VALUES (1, 'a')");
      assertThat(reader.transaction()).hasSize(3);
      assertThat(rows(admin, "SELECT wal_status FROM pg_replication_slots WHERE slot_name = 's'"))
          .containsExactly("reserved");
    } finally {
      run(admin, "RESET CLUSTER SETTING replication.max_slot_lag");
    }
  }

  @Test
  @Tag("long")
  @Tag("streams")
  void aClientThatDoesNotReadIsDisconnected() throws Exception {
    createSlot();
    run(admin, "INSERT INTO t SELECT g, repeat('x', 100000) FROM generate_series(1, 150) g");
    try (Reader _ = new Reader(0, 0)) {
      run(admin, "SET CLUSTER SETTING replication.sender_timeout = '1s'");
      eventually(() ->
          assertThat(rows(admin, "SELECT active FROM pg_replication_slots")).containsExactly("f"));
    } finally {
      run(admin, "RESET CLUSTER SETTING replication.sender_timeout");
    }
    try (Reader reader = new Reader(0, 0)) {
      assertThat(reader.transaction()).hasSize(152);
    }
  }

  @Test
  void onlyReplicationRolesMayUseSlots() throws Exception {
    run(admin, "CREATE USER plain", "CREATE USER streamer REPLICATION");
    assertState("42501", () -> replication(0, "plain").close());
    try (Connection plain = CLUSTER.connect(0, "plain", "massif");
        Connection streamer = replication(0, "streamer")) {
      run(streamer, "CREATE_REPLICATION_SLOT s LOGICAL pgoutput NOEXPORT_SNAPSHOT");
      assertState("42501", () -> PgOutputText.take(plain, "s", "p", false));
      assertState("42501", () -> run(plain, "SELECT pg_drop_replication_slot('s')"));
      run(admin, "ALTER ROLE streamer NOREPLICATION");
      assertState("42501", () -> run(streamer, "DROP_REPLICATION_SLOT s"));
    }
  }

  @Test
  void whatIsNotSupportedOrNotValidIsRefused() throws Exception {
    createSlot();
    String options = " (proto_version '1', publication_names 'p')";
    Map<String, String> states = new LinkedHashMap<>();
    states.put("CREATE_REPLICATION_SLOT x PHYSICAL", "0A000");
    states.put("CREATE_REPLICATION_SLOT x LOGICAL wal2json", "0A000");
    states.put("CREATE_REPLICATION_SLOT x LOGICAL pgoutput (TWO_PHASE)", "0A000");
    states.put("CREATE_REPLICATION_SLOT s LOGICAL pgoutput", "42710");
    states.put("CREATE_REPLICATION_SLOT x LOGICAL pgoutput (SNAPSHOT 'use'", "42601");
    states.put("START_REPLICATION 0/0", "0A000");
    states.put("BASE_BACKUP", "0A000");
    states.put("START_REPLICATION SLOT x LOGICAL 0/0" + options, "42704");
    states.put("START_REPLICATION SLOT s LOGICAL 7FFFFFFF/0" + options, "22023");
    states.put("START_REPLICATION SLOT s LOGICAL 0/0" + options.replace("'p'", "'q'"), "42704");
    try (Connection session = replication(0, "massif")) {
      states.forEach((command, state) -> assertState(state, () -> run(session, command)));
      assertThat(rows(session, "IDENTIFY_SYSTEM").getFirst())
          .matches("\\d+\\|1\\|\\w+/\\w+\\|massif");
    }
    assertState(
        "0A000",
        () -> CLUSTER.connect(0, "massif", "massif?replication=true&assumeMinServerVersion=15"));
    assertThat(rows(admin, "SELECT slot_name FROM pg_replication_slots")).containsExactly("s");
  }

  private void createSlot() throws SQLException {
    run(admin, "SELECT pg_create_logical_replication_slot('s', 'pgoutput')");
  }

  /// Commits a transaction that wrote `first` before the publication and the slot were created.
  private void commitWithoutJournal(String options, String first, String then) throws SQLException {
    run(admin, "DROP PUBLICATION p");
    try (Connection early = CLUSTER.connect(1)) {
      run(early, "BEGIN ISOLATION LEVEL READ COMMITTED", first);
      run(admin, "CREATE PUBLICATION p FOR ALL TABLES " + options);
      createSlot();
      run(early, then, "COMMIT");
    }
  }

  private List<String> changes() throws SQLException {
    return changes("s", "p");
  }

  private List<String> changes(String slot, String publication) throws SQLException {
    return PgOutputText.take(admin, slot, publication, false).stream()
        .filter(it -> "IUDT".indexOf(it.charAt(0)) >= 0)
        .toList();
  }

  private static Connection replication(int node, String user) throws SQLException {
    return CLUSTER.connect(
        node,
        user,
        "massif?replication=database&preferQueryMode=simple&assumeMinServerVersion=15&socketTimeout=20");
  }

  private static void assertState(String state, ThrowingCallable action) {
    assertThatThrownBy(action)
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).as("%s", e).isEqualTo(state));
  }
}
