package io.massifdb.sqltests.backup;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.backup.archive.DataEntry;
import io.massifdb.backup.archive.DataFile;
import io.massifdb.backup.archive.DataFileReader;
import io.massifdb.backup.archive.DataFileWriter;
import io.massifdb.backup.archive.Seal;
import io.massifdb.backup.manifest.BackupCollection;
import io.massifdb.backup.manifest.BackupNames;
import io.massifdb.backup.manifest.Manifest;
import io.massifdb.backup.restore.RestoreSettings;
import io.massifdb.cluster.holds.Holds;
import io.massifdb.cluster.job.Job;
import io.massifdb.cluster.job.JobStatus;
import io.massifdb.ddl.store.CatalogKeys;
import io.massifdb.ddl.store.DroppedKeys;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.archive.ArchiveException;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.server.node.Node;
import io.massifdb.server.seam.archive.NodeDestinations;
import io.massifdb.sqltests.TestCluster;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedDestinations;
import io.massifdb.testkit.SimulatedDestinations.Operation;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.ScanChunk;
import io.massifdb.txnlayer.ScanCursor;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.Transaction;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// RESTORE of databases and tables on four nodes: moments, refusals, and the job.
@Timeout(40)
@Tag("slow")
class RestoreTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(4);

  private static final SimulatedDestinations STORAGE = new SimulatedDestinations();
  private static final AtomicInteger NUMBERS = new AtomicInteger();

  private final String database = "d" + NUMBERS.incrementAndGet();
  private final String uri = "restoring://" + database;
  private final String latest = " FROM LATEST IN '" + uri + "'";
  private NodeDestinations.Mount mount;
  private Connection session;

  @BeforeEach
  void connect() throws SQLException {
    mount = NodeDestinations.mount("restoring", STORAGE);
    try (Connection admin = CLUSTER.connect(1)) {
      run(admin, "CREATE DATABASE " + database);
    }
    session = CLUSTER.connect(1, "massif", database);
  }

  @AfterEach
  void close() throws SQLException {
    STORAGE.beforeEach((_, _) -> {});
    mount.close();
    session.close();
  }

  @Test
  void everyCoveredMomentHasItsRowsAndItsCatalog() throws SQLException {
    String early = moment();
    run(
        session,
        "CREATE TABLE t (id serial PRIMARY KEY, v text UNIQUE)",
        "INSERT INTO t (v) VALUES ('a'), ('b')");
    backUp("");
    Map<String, List<String>> states = new LinkedHashMap<>();
    for (String change :
        List.of(
            "INSERT INTO t (v) VALUES ('c'), ('d'); DELETE FROM t WHERE v = 'a'",
            "ALTER TABLE t ADD COLUMN n int DEFAULT 7",
            "BACKUP",
            "UPDATE t SET v = 'a' WHERE v = 'b'; INSERT INTO t (v) VALUES ('e')",
            "ALTER SEQUENCE t_id_seq RESTART; TRUNCATE t",
            "ALTER TABLE t ALTER n TYPE text")) {
      if (change.equals("BACKUP")) {
        backUp("LATEST IN");
      } else {
        run(session, change);
        states.put(moment(), rows(session, "SELECT * FROM t ORDER BY id"));
      }
    }
    run(session, "DROP TABLE t");
    backUp("LATEST IN");

    for (Map.Entry<String, List<String>> state : states.entrySet()) {
      run(session, "RESTORE TABLE t" + latest + " AS OF SYSTEM TIME '" + state.getKey() + "'");
      assertThat(rows(session, "SELECT * FROM t ORDER BY id")).isEqualTo(state.getValue());
      assertThat(rows(session, "CHECK TABLE t")).isEmpty();
      assertThat(rows(session, "SELECT nextval('t_id_seq') > coalesce(max(id), 0) FROM t"))
          .containsExactly("t");
      run(session, "DROP TABLE t");
    }
    refused("42P01", "relation \"t\" is not in the backup", "RESTORE TABLE t" + latest);
    for (String outside : List.of(early, moment(), "2999-01-01")) {
      refused(
          "22023",
          "It covers 20",
          "RESTORE TABLE t" + latest + " AS OF SYSTEM TIME '" + outside + "'");
    }
  }

  @Test
  void routinesComeWithTheirDatabaseAndTheirTables() throws SQLException {
    run(
        session,
        "CREATE TABLE t (id int PRIMARY KEY, name text, caller regproc)",
        "CREATE FUNCTION folded(text) RETURNS text IMMUTABLE RETURN (SELECT lower($1))",
        "CREATE FUNCTION named(n text = folded('A')) RETURNS SETOF t BEGIN ATOMIC SELECT * FROM t"
            + " WHERE folded(name) = n; END",
        "CREATE FUNCTION both_of(text, text) RETURNS text RETURN $1 || $2",
        "CREATE AGGREGATE joined(text) (sfunc = both_of, stype = text, initcond = '', finalfunc ="
            + " folded)",
        "CREATE UNIQUE INDEX ON t (folded(name))",
        "INSERT INTO t VALUES (1, 'A', 'folded')");
    backUp("");
    run(session, "RESTORE DATABASE " + database + latest + " WITH new_db_name = 'with_routines'");
    try (Connection copy = CLUSTER.connect(1, "massif", "with_routines")) {
      run(copy, "ALTER FUNCTION folded RENAME TO low");
      assertThat(rows(copy, "SELECT joined(name || caller::text) FROM named()"))
          .containsExactly("alow");
    }

    String table = "RESTORE TABLE t" + latest;
    run(session, "DROP TABLE t CASCADE", table, "DROP TABLE t");
    run(session, "CREATE OR REPLACE FUNCTION folded(text) RETURNS text IMMUTABLE RETURN $1");
    refused("42723", "folded(text) already exists with another definition", table);
    run(session, "DROP FUNCTION folded CASCADE", table);
    refused("23505", "t_folded_idx", "INSERT INTO t VALUES (2, 'a')");
  }

  @Test
  void triggersAndDeferrableKeysHoldAfterARestore() throws SQLException {
    run(
        session,
        "CREATE TABLE t (id int PRIMARY KEY, n int UNIQUE DEFERRABLE)",
        "INSERT INTO t VALUES (1, 1)",
        "CREATE FUNCTION doubled() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.n := 2 * NEW.n;"
            + " RETURN NEW; END'",
        "CREATE TRIGGER doubled BEFORE INSERT ON t FOR EACH ROW WHEN (NEW.n > 1) EXECUTE FUNCTION"
            + " doubled()");
    backUp("");
    run(session, "DROP TABLE t", "DROP FUNCTION doubled", "RESTORE TABLE t" + latest);
    assertThat(rows(session, "INSERT INTO t VALUES (2, 2) RETURNING n")).containsExactly("4");
    run(session, "UPDATE t SET n = 5 - n");
    refused("23505", "t_n_key", "INSERT INTO t VALUES (3, 1)");
  }

  @Test
  void triggersKeepTheirModesAndFunctionsInACopyOfTheDatabase() throws SQLException {
    String listed =
        "SELECT concat_ws(' ', pg_get_triggerdef(oid), tgenabled, obj_description(oid)) FROM"
            + " pg_trigger ORDER BY tgname";
    run(
        session,
        "CREATE TABLE t (id int PRIMARY KEY); CREATE TABLE log (line text)",
        "CREATE VIEW v AS SELECT DISTINCT id FROM t",
        "CREATE FUNCTION big(int) RETURNS boolean RETURN $1 > 1",
        "CREATE FUNCTION noted() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO log VALUES"
            + " (TG_NAME); RETURN NEW; END'",
        "CREATE TRIGGER off BEFORE INSERT ON t EXECUTE FUNCTION noted()",
        "CREATE TRIGGER instead INSTEAD OF INSERT ON v FOR EACH ROW EXECUTE FUNCTION noted()",
        "CREATE CONSTRAINT TRIGGER late AFTER INSERT ON t FROM log INITIALLY DEFERRED FOR EACH ROW"
            + " WHEN (big(NEW.id)) EXECUTE FUNCTION noted()",
        "ALTER TABLE t DISABLE TRIGGER off",
        "COMMENT ON TRIGGER off ON t IS 'not now'");
    backUp("");
    run(session, "RESTORE DATABASE " + database + latest + " WITH new_db_name = 'triggered'");
    try (Connection copy = CLUSTER.connect(2, "massif", "triggered")) {
      assertThat(rows(copy, listed)).hasSize(3).isEqualTo(rows(session, listed));
      run(session, "DROP FUNCTION noted, big CASCADE");
      run(copy, "INSERT INTO t VALUES (1), (2)", "INSERT INTO v VALUES (3)");
      assertThat(rows(copy, "SELECT line FROM log ORDER BY 1")).containsExactly("instead", "late");
    }
  }

  @Test
  void policiesHoldAfterARestore() throws SQLException {
    run(
        session,
        "CREATE ROLE tenant",
        "CREATE ROLE auditor",
        "CREATE TABLE members (team int)",
        "CREATE TABLE docs (team int)",
        "CREATE FUNCTION odd(int) RETURNS boolean LANGUAGE sql RETURN $1 % 2 = 1",
        "INSERT INTO members VALUES (1), (2); INSERT INTO docs VALUES (1), (2), (3)",
        "GRANT SELECT ON members, docs TO tenant",
        "ALTER TABLE docs ENABLE ROW LEVEL SECURITY",
        "CREATE POLICY own ON docs USING (team IN (SELECT team FROM members) AND odd(team))",
        "CREATE POLICY everything ON docs TO auditor USING (true)");
    backUp("");
    run(session, "DROP OWNED BY auditor", "DROP ROLE auditor");
    refused("42704", "needs table", "RESTORE TABLE docs" + latest + " WITH into_db = 'massif'");
    run(session, "RESTORE DATABASE " + database + latest + " WITH new_db_name = 'guarded'");
    try (Connection copy = CLUSTER.connect(2, "massif", "guarded")) {
      run(copy, "INSERT INTO members VALUES (5); INSERT INTO docs VALUES (5)", "SET ROLE tenant");
      assertThat(rows(copy, "SELECT team FROM docs ORDER BY 1")).containsExactly("1", "5");
    }
  }

  @Test
  void aPartitionedTableTakesItsPartitionsAlong() throws SQLException {
    run(
        session,
        "CREATE TABLE p (id int PRIMARY KEY, v text) PARTITION BY RANGE (id)",
        "CREATE INDEX p_v ON p (v)",
        "CREATE TABLE p1 PARTITION OF p FOR VALUES FROM (0) TO (10)",
        "CREATE TABLE p2 PARTITION OF p DEFAULT",
        "INSERT INTO p VALUES (1, 'a'), (11, 'b')");
    backUp("");
    run(
        session,
        "DROP TABLE p",
        "RESTORE TABLE p" + latest,
        "INSERT INTO p VALUES (1, 'c'), (12, 'd') ON CONFLICT (id) DO UPDATE SET v = excluded.v");
    assertThat(rows(session, "SELECT tableoid::regclass, * FROM p ORDER BY id"))
        .containsExactly("p1|1|c", "p2|11|b", "p2|12|d");
    assertThat(rows(session, "SELECT count(*) FROM pg_partition_tree('p_v')")).containsExactly("3");
    assertThat(rows(session, "CHECK TABLE p")).isEmpty();
    run(session, "DROP TABLE p", "RESTORE TABLE p1" + latest, "INSERT INTO p1 VALUES (99, 'z')");
    assertThat(rows(session, "SELECT id FROM p1 ORDER BY id")).containsExactly("1", "99");
  }

  @Test
  void aTableNeedsWhatItRefersTo() throws SQLException {
    run(
        session,
        "CREATE ROLE leaves",
        "CREATE ROLE stays",
        "CREATE SCHEMA s",
        "CREATE TYPE s.kind AS ENUM ('x', 'y')",
        "CREATE DOMAIN small AS int CHECK (VALUE < 10)",
        "CREATE SEQUENCE shared",
        "CREATE TABLE parent (id int PRIMARY KEY)",
        "CREATE TABLE child (id int DEFAULT nextval('shared'), p int REFERENCES parent,"
            + " k s.kind, n small, r regclass)",
        "CREATE VIEW v AS SELECT id FROM parent",
        "INSERT INTO parent VALUES (1)",
        "INSERT INTO child (p, k, n, r) VALUES (1, 'y', 2, 'parent')",
        "GRANT SELECT ON child TO leaves, stays");
    backUp("");
    String child = "RESTORE TABLE child" + latest;
    String loose = child + " WITH skip_missing_foreign_keys, skip_missing_sequences";
    String away = " WITH into_db = 'postgres'";
    refused(
        "42704",
        "\"child_p_fkey\" of table \"public.child\" needs table \"public.parent\"",
        child + away);
    refused("42704", "sequence \"public.shared\"", child + away + ", skip_missing_foreign_keys");
    refused("42704", "view \"public.v\" needs table", "RESTORE TABLE v" + latest + away);
    refused("42P07", "\"public.child\" already exists", loose);
    refused("3D000", "\"nowhere\" does not exist", loose + ", into_db = 'nowhere'");
    refused("42P04", "already exists", "RESTORE DATABASE " + database + latest);
    refused("3D000", "is not in the backup", "RESTORE DATABASE postgres" + latest);
    refused("55000", "not one of a whole cluster", "RESTORE" + latest);
    refused("22023", "new_db_name is for", child + " WITH new_db_name = 'a'");
    refused("0A000", "\"fast\"", child + " WITH fast");

    run(session, "DROP TABLE child", "DROP ROLE leaves", "ALTER TYPE s.kind ADD VALUE 'z'");
    run(session, "ALTER TYPE s.kind RENAME VALUE 'x' TO 'w'");
    refused("42710", "type \"s.kind\" already exists with another definition", loose);
    run(session, "ALTER TYPE s.kind RENAME VALUE 'w' TO 'x'");
    try (Statement statement = session.createStatement()) {
      statement.execute(loose);
      List<String> notices = new ArrayList<>();
      for (SQLWarning it = statement.getWarnings(); it != null; it = it.getNextWarning()) {
        notices.add(it.getMessage());
      }
      assertThat(String.join("\n", notices))
          .contains("child_p_fkey", "default of column \"id\"", "role \"leaves\" does not exist");
    }
    run(session, "INSERT INTO child (p, k) VALUES (99, 'z')");
    assertThat(rows(session, "TABLE child"))
        .containsExactly("1|1|y|2|parent", "null|99|z|null|null");
    assertThat(rows(session, "SELECT has_table_privilege('stays', 'child', 'SELECT')"))
        .containsExactly("t");

    run(session, "CREATE DATABASE elsewhere");
    run(session, "RESTORE TABLE " + database + ".*" + latest + " WITH into_db = 'elsewhere'");
    try (Connection other = CLUSTER.connect(2, "massif", "elsewhere")) {
      assertThat(rows(other, "INSERT INTO child (k) VALUES ('x') RETURNING id"))
          .containsExactly("2");
      assertThat(rows(other, "SELECT v.id, k::s.kind, r FROM v JOIN child ON p = v.id"))
          .containsExactly("1|y|parent");
    }
  }

  @Test
  void aTableBindsToLiveTablesAndSequences() throws SQLException {
    run(
        session,
        "CREATE SEQUENCE shared",
        "CREATE TABLE parent (id int PRIMARY KEY)",
        "CREATE TABLE child (id serial PRIMARY KEY, n int DEFAULT nextval('shared'), p int"
            + " REFERENCES parent)",
        "INSERT INTO parent VALUES (1)",
        "INSERT INTO child (p) VALUES (1), (1)");
    backUp("");
    String restore = "RESTORE TABLE child" + latest;
    run(
        session,
        "DROP TABLE child",
        "TRUNCATE parent",
        "ALTER SEQUENCE shared RESTART",
        "ALTER TABLE parent ALTER id TYPE bigint");
    refused("23503", "Key (p)=(1)", restore);
    refused("0A000", "detached", restore + " WITH detached");
    run(session, restore + " WITH new_table_name = 'loose'", "INSERT INTO parent VALUES (1)");
    assertThat(rows(session, "SELECT nextval('shared'), setval('shared', 50)"))
        .containsExactly("3|50");
    run(session, restore);
    assertThat(rows(session, "INSERT INTO child (p) VALUES (1) RETURNING id, n"))
        .containsExactly("3|51");
    refused("23503", "\"child\"", "DELETE FROM parent");
    refused("23505", "loose_pkey", "INSERT INTO loose (id) VALUES (1)");
  }

  @Test
  void aTypeComesWithTheTableWhoseRowTypeItUses() throws SQLException {
    run(
        session,
        "CREATE TABLE address (city text)",
        "CREATE TYPE delivery AS (place address, day int)",
        "CREATE TABLE parcel (d delivery)",
        "INSERT INTO parcel VALUES (ROW(ROW('Oslo'), 2))");
    backUp("");
    run(session, "DROP TABLE parcel", "RESTORE TABLE parcel" + latest);
    run(session, "DROP TABLE parcel", "DROP TYPE delivery", "RESTORE TABLE parcel" + latest);
    run(session, "DROP TABLE parcel", "DROP TYPE delivery", "ALTER TABLE address ADD zip int");
    refused("42704", "another row type", "RESTORE TABLE parcel" + latest);
    run(session, "DROP TABLE address");
    refused("42704", "needs table \"public.address\"", "RESTORE TABLE parcel" + latest);
    run(session, "RESTORE TABLE parcel, address" + latest);
    String then = rows(session, "SELECT massif_cluster_time()").getFirst();
    run(session, "DROP TABLE parcel", "RESTORE TABLE parcel AS OF SYSTEM TIME '" + then + "'");
    run(session, "ALTER TABLE address RENAME city TO town");
    assertThat(rows(session, "SELECT ((d).place).town FROM parcel")).containsExactly("Oslo");
    refused("2BP01", "address", "DROP TABLE address");
  }

  @Test
  void aRestartThatNobodyHasUsedIsInTheBackup() throws SQLException {
    run(
        session,
        "CREATE SEQUENCE used; CREATE SEQUENCE unused",
        "SELECT setval('used', 500), setval('unused', 500)",
        """
        BEGIN; ALTER SEQUENCE used RESTART 7; SELECT nextval('used');
        ALTER SEQUENCE unused RESTART; COMMIT\
        """,
        "ALTER SEQUENCE used CACHE 1");
    backUp("");
    String next = "SELECT nextval('used'), nextval('unused')";
    assertThat(rows(session, next)).containsExactly("8|1");
    run(session, "DROP SEQUENCE used, unused", "RESTORE TABLE used, unused" + latest);
    assertThat(rows(session, next)).containsExactly("8|1");
  }

  @Test
  void aRenamedCopyKeepsOnlyTheKeysToItself() throws SQLException {
    run(
        session,
        "CREATE TABLE parent (id int PRIMARY KEY)",
        """
        CREATE TABLE child (id int PRIMARY KEY, above int REFERENCES child,
          gone int REFERENCES parent ON DELETE CASCADE,
          blank int REFERENCES parent ON DELETE SET NULL, held int REFERENCES parent)
          PARTITION BY RANGE (id)\
        """,
        "CREATE TABLE child_all PARTITION OF child DEFAULT",
        "INSERT INTO parent VALUES (1)",
        "INSERT INTO child VALUES (1, 1, 1, 1, 1)");
    backUp("");
    String then = rows(session, "SELECT massif_cluster_time()").getFirst();
    run(
        session,
        "RESTORE TABLE child" + latest + " WITH new_table_name = 'saved'",
        "RESTORE TABLE child AS OF SYSTEM TIME '" + then + "' WITH new_table_name = 'past'",
        "DELETE FROM child",
        "DELETE FROM parent",
        "TRUNCATE parent CASCADE");
    for (String copy : List.of("saved", "past")) {
      assertThat(rows(session, "TABLE " + copy)).containsExactly("1|1|1|1|1");
      refused("23503", "(above)=(7)", "INSERT INTO " + copy + " VALUES (2, 7)");
    }
  }

  @Test
  void onlyWhatNeedsATemporaryObjectIsLeftOut() throws SQLException {
    run(
        session,
        "CREATE FUNCTION pg_temp.small(int) RETURNS boolean IMMUTABLE RETURN $1 < 10",
        "CREATE FUNCTION pg_temp.ignored() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL;"
            + " END'",
        "CREATE TABLE t (n int, CONSTRAINT a CHECK (pg_temp.small(n)), CONSTRAINT b CHECK (n > 0),"
            + " CONSTRAINT c CHECK (pg_temp.small(n + 1)), CONSTRAINT d CHECK (n <> 5))",
        "INSERT INTO t VALUES (1)",
        "CREATE TRIGGER ignored BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION"
            + " pg_temp.ignored()");
    backUp("");
    run(session, "DROP TABLE t", "RESTORE TABLE t" + latest, "INSERT INTO t VALUES (20)");
    refused("23514", "\"b\"", "INSERT INTO t VALUES (0)");
    refused("23514", "\"d\"", "INSERT INTO t VALUES (5)");
    assertThat(rows(session, "SELECT n FROM t ORDER BY n")).containsExactly("1", "20");
  }

  @Test
  void theRowsOutliveAKeyOrAnExpressionThatNeedsATemporaryFunction() throws SQLException {
    run(
        session,
        "CREATE FUNCTION pg_temp.next(int) RETURNS int IMMUTABLE RETURN $1 + 1",
        "CREATE FUNCTION second(int) RETURNS int IMMUTABLE RETURN pg_temp.next($1) + 1",
        "CREATE TABLE t (n int UNIQUE, g int GENERATED ALWAYS AS (pg_temp.next(n)) STORED)",
        "CREATE INDEX ON t (second(n))",
        "CREATE INDEX ON t (g) WHERE pg_temp.next(n) > 0",
        "CREATE INDEX negated ON t ((-n))",
        "CREATE TABLE whole (n int) PARTITION BY LIST (pg_temp.next(n))",
        "CREATE TABLE part PARTITION OF whole DEFAULT",
        "INSERT INTO t VALUES (1)",
        "INSERT INTO whole VALUES (1)");
    backUp("");
    run(
        session,
        "RESTORE DATABASE " + database + latest + " WITH new_db_name = 'plainer'",
        "CREATE DATABASE plainer_clone TEMPLATE " + database);
    for (String name : List.of("plainer", "plainer_clone")) {
      try (Connection copy = CLUSTER.connect(2, "massif", name)) {
        run(copy, "INSERT INTO t VALUES (5, 0)", "INSERT INTO part VALUES (5)");
        assertThat(rows(copy, "TABLE t")).containsExactlyInAnyOrder("1|2", "5|0");
        assertThat(rows(copy, "TABLE part")).containsExactlyInAnyOrder("1", "5");
        assertThat(rows(copy, "SELECT indexname FROM pg_indexes WHERE schemaname = 'public'"))
            .containsExactlyInAnyOrder("t_n_key", "negated");
        assertThat(rows(copy, "SELECT 1 FROM pg_proc WHERE proname = 'second'")).isEmpty();
        assertThat(rows(copy, "CHECK TABLE t, part")).isEmpty();
      }
    }
  }

  @Test
  void aPolicyThatNeedsATemporaryObjectLetsNoRowPass() throws SQLException {
    run(
        session,
        "CREATE ROLE visitor",
        "CREATE TEMP TABLE allowed AS SELECT 1 AS n",
        "CREATE VIEW allowed_too AS TABLE allowed",
        "CREATE TABLE hidden AS SELECT generate_series(1, 2) AS n",
        "CREATE POLICY everybody ON hidden USING (true)",
        "CREATE POLICY few ON hidden AS RESTRICTIVE USING (n IN (TABLE allowed))"
            + " WITH CHECK (n IN (TABLE allowed_too))",
        "CREATE TABLE closed AS TABLE hidden",
        "CREATE POLICY few ON closed USING (n = 2) WITH CHECK (n IN (TABLE allowed))",
        "ALTER TABLE hidden ENABLE ROW LEVEL SECURITY",
        "ALTER TABLE closed ENABLE ROW LEVEL SECURITY",
        "GRANT ALL ON hidden, closed TO visitor");
    backUp("");
    run(
        session,
        "RESTORE DATABASE " + database + latest + " WITH new_db_name = 'barred'",
        "CREATE DATABASE barred_clone TEMPLATE " + database,
        "DROP TABLE hidden, closed",
        "RESTORE TABLE hidden, closed" + latest);
    for (String name : List.of("barred", "barred_clone", database)) {
      try (Connection copy = CLUSTER.connect(2, "massif", name)) {
        assertThat(rows(copy, "TABLE hidden")).containsExactlyInAnyOrder("1", "2");
        assertThat(rows(copy, "SELECT qual, with_check FROM pg_policies WHERE policyname = 'few'"))
            .containsExactlyInAnyOrder("false|false", "(n = 2)|false");
        run(copy, "SET ROLE visitor");
        assertThat(rows(copy, "TABLE hidden")).isEmpty();
        assertThat(rows(copy, "TABLE closed")).containsExactly("2");
        assertThatThrownBy(() -> run(copy, "INSERT INTO closed VALUES (1)"))
            .hasMessageContaining("row-level security");
      }
    }
  }

  @Test
  void arraysOfDomainsAndOfIdsFollowTheNewIds() throws SQLException {
    run(
        session,
        "CREATE TYPE mood AS ENUM ('sad', 'calm')",
        "CREATE DOMAIN good AS mood CHECK (coalesce(VALUE, 'calm') = ANY (ARRAY[CASE WHEN VALUE IS"
            + " NULL THEN 'calm'::mood ELSE enum_last(VALUE) END]))",
        "CREATE TABLE t (id int PRIMARY KEY, moods good[], tables regclass[])",
        "INSERT INTO t VALUES (1, '{calm,NULL}', '{NULL,t}')");
    backUp("");
    run(session, "RESTORE DATABASE " + database + latest + " WITH new_db_name = 'renumbered'");
    run(session, "DROP TABLE t", "DROP TYPE mood CASCADE");
    try (Connection copy = CLUSTER.connect(2, "massif", "renumbered")) {
      run(copy, "ALTER TYPE mood RENAME VALUE 'sad' TO 'low'");
      assertThat(rows(copy, "SELECT *, pg_typeof(moods) = 'good[]'::regtype FROM t"))
          .containsExactly("1|{calm,NULL}|{NULL,t}|t");
      assertThatThrownBy(() -> run(copy, "INSERT INTO t VALUES (2, '{low}')"))
          .hasMessageContaining("good_check");
    }
  }

  @Test
  void aDamagedBackupIsRefusedBeforeAnythingIsWritten() throws SQLException {
    run(session, "CREATE TABLE t (id int PRIMARY KEY)", "INSERT INTO t VALUES (1)");
    backUp("");
    run(session, "INSERT INTO t VALUES (2)");
    String intact = moment();
    backUp("LATEST IN");
    run(session, "INSERT INTO t VALUES (3)");
    backUp("LATEST IN");
    run(session, "DROP TABLE t");
    String restore = "RESTORE TABLE t" + latest;

    String file = dataFiles().getLast();
    STORAGE.flipBit(uri, file, -400);
    refused("XX001", file, restore);
    assertThat(node(0).services().jobs().all())
        .filteredOn(job -> job.error().contains(file))
        .singleElement()
        .matches(job -> job.progress().bytes() == 0);
    STORAGE.truncate(uri, file, 70);
    refused("XX001", file, restore);
    STORAGE.open(uri).delete(file);
    refused("58P01", file, restore);
    String manifest = file.substring(0, file.lastIndexOf('/')) + "/manifest.mbk";
    STORAGE.open(uri).delete(manifest);
    refused("58P01", manifest, restore);
    refused("42P01", "\"t\" does not exist", "TABLE t");

    run(session, restore + " AS OF SYSTEM TIME '" + intact + "'");
    assertThat(rows(session, "TABLE t")).containsExactly("1", "2");
  }

  /// Deriving its keys takes seconds.
  @Test
  @Tag("long")
  @Tag("backup")
  void anEncryptedBackupNeedsItsPassphrase() throws SQLException {
    String secret = " WITH encryption_passphrase = 'open sesame'";
    run(
        session,
        "CREATE TABLE t AS SELECT 1 AS a",
        "BACKUP DATABASE " + database + " INTO '" + uri + "'" + secret);
    String restore = "RESTORE DATABASE " + database + latest;
    refused("28P01", "passphrase", restore);
    refused("28P01", "passphrase", restore + secret.replace("sesame", "barley"));

    run(session, restore + secret + ", new_db_name = 'opened'");
    try (Connection copy = CLUSTER.connect(0, "massif", "opened")) {
      assertThat(rows(copy, "TABLE t")).containsExactly("1");
    }
    assertThat(node(0).services().jobs().all().toString())
        .contains("RESTORE DATABASE " + database)
        .doesNotContain("sesame");
  }

  @Test
  void piecesGoToAllNodesAndSurviveAPauseAndAnOutage() throws Exception {
    List<String> before = backUpPieces();
    List<String> files = dataFiles();
    Map<String, Integer> reads = new ConcurrentHashMap<>();
    CountDownLatch release = new CountDownLatch(1);
    // The second read of a file is that for its load.
    STORAGE.beforeEach((operation, name) -> {
      int count = operation == Operation.GET ? reads.merge(name, 1, Integer::sum) : 0;
      if (count == 2 && name.equals(files.getLast())) {
        block(release);
        throw new ArchiveException(ArchiveException.Kind.UNAVAILABLE, "the storage is down");
      }
    });
    long job = start("RESTORE TABLE t" + latest);
    await("5,000 rows are restored").until(() -> job(job).progress().rows() == 5000);
    assertThat(job(job).progress().fraction()).isBetween(0.5, 0.95);
    // Once the job has released its boundaries, such small ranges may be merged at any moment.
    run(session, "CREATE TEMP TABLE during AS TABLE massif_internal.massif_ranges");
    refused("42P01", "does not exist", "TABLE t");
    run(session, "PAUSE JOB " + job);
    release.countDown();
    run(session, "RESUME JOB " + job);
    await("the job has ended").until(() -> job(job).status().isFinished());

    job(job).requireSuccess();
    assertThat(job(job).progress().rows()).isEqualTo(6000);
    assertThat(reads.get(files.getFirst())).as("a finished piece is not loaded again").isEqualTo(2);
    assertThat(rows(session, "SELECT count(*), sum(id), max(v) FROM t")).isEqualTo(before);
    assertThat(
            rows(
                session,
                "SELECT count(*), count(DISTINCT leaseholder) > 1 FROM during WHERE end_key > '%1$s8000' AND start_key < '%1$sff'"
                    .formatted(
                        HexFormat.of()
                                .formatHex(
                                    KeyCodec.indexPrefix(
                                        StorageId.ungrouped(
                                            Long.parseLong(
                                                rows(session, "SELECT 't'::regclass::oid")
                                                    .getFirst())),
                                        1))
                            + "01")))
        .containsExactly("6|t");
  }

  @Test
  void aRestoreThatIsCancelledOrFailsLeavesNothing() throws Exception {
    assertThat(abandonRestores()).hasSize(2);
  }

  @Test
  @Tag("long")
  @Tag("backup")
  void theSpaceOfAnAbandonedRestoreIsGivenBack() throws Exception {
    List<Key> tables = abandonRestores();
    // The backups hold the history of all tables for their next incremental ones.
    Holds holds = node(0).services().history().holds();
    holds.all().forEach(hold -> holds.release(hold.name(), hold.owner()));
    for (Key table : tables) {
      await("the dropped rows are removed")
          .pollInterval(Duration.ofMillis(500))
          .until(() -> {
            node(0).droppedData().hurry();
            return !dropped().contains(DroppedKeys.of(table.bytes()));
          });
      assertThat(keys(table)).isEmpty();
    }
  }

  /// Cancels one half way, and takes the name of another. Returns the prefixes of their rows.
  private List<Key> abandonRestores() throws Exception {
    backUpPieces();
    List<Key> tables = new ArrayList<>();
    String last = dataFiles().getLast();
    for (boolean cancel : List.of(true, false)) {
      AtomicInteger reads = new AtomicInteger();
      CountDownLatch release = new CountDownLatch(1);
      STORAGE.beforeEach((_, name) -> {
        if (name.equals(last) && reads.incrementAndGet() == 2) {
          block(release);
        }
      });
      long job = start("RESTORE TABLE t" + latest);
      await("5,000 rows are restored").until(() -> job(job).progress().rows() == 5000);
      Set<Key> dropped = dropped();
      run(session, cancel ? "CANCEL JOB " + job : "CREATE VIEW t AS SELECT 1");
      release.countDown();
      await("the job has ended").until(() -> job(job).status().isFinished());

      assertThat(job(job).status()).isEqualTo(cancel ? JobStatus.CANCELED : JobStatus.FAILED);
      assertThat(job(job).errorState()).isEqualTo(cancel ? "" : "42P07");
      assertThat(rows(session, "SELECT tablename FROM pg_tables WHERE schemaname = 'public'"))
          .isEmpty();
      Set<Key> added = dropped();
      added.removeAll(dropped);
      assertThat(added).hasSize(1);
      Key table = DroppedKeys.spanOf(added.iterator().next()).start();
      assertThat(keys(table)).as("what waits for its removal").hasSizeGreaterThanOrEqualTo(5000);
      tables.add(table);
    }
    return tables;
  }

  @Test
  void onlyAnOlderBackupWarnsOfResultsThatHaveChanged() throws SQLException {
    run(
        session,
        "CREATE EXTENSION unaccent",
        "CREATE FUNCTION plain(text) RETURNS text IMMUTABLE LANGUAGE sql AS 'SELECT unaccent($1)'",
        "CREATE TABLE t (name text)",
        "CREATE INDEX by_name ON t (plain(name))");
    backUp("");
    assertThat(warningsOfRestoringT()).isEmpty();

    BackupCollection collection = new BackupCollection(STORAGE.open(uri));
    Manifest real = collection.load(collection.resolve(null), Seal.NONE).last();
    Timestamp end = Timestamp.endOfMillis(Instant.parse("2100-01-01T00:00:00Z").toEpochMilli());
    String name = BackupNames.of(end, 1);
    collection.publish(
        new Manifest(
            name,
            name,
            null,
            real.clusterId(),
            /* clusterFormat= */ 0,
            real.start(),
            end,
            false,
            real.scope(),
            real.catalog(),
            real.systemEntries(),
            real.spans(),
            List.of(),
            real.sizes()),
        Seal.NONE,
        new SeededRandom(1));
    assertThat(warningsOfRestoringT()).singleElement().asString().contains("by_name", "unaccent");
  }

  private List<String> warningsOfRestoringT() throws SQLException {
    run(session, "DROP TABLE t");
    try (Statement statement = session.createStatement()) {
      statement.execute("RESTORE TABLE t" + latest);
      return Stream.iterate(statement.getWarnings(), Objects::nonNull, SQLWarning::getNextWarning)
          .map(SQLWarning::getMessage)
          .toList();
    }
  }

  @Test
  void aBackupFromThisClustersFutureIsRestored() throws SQLException {
    run(session, "CREATE TABLE t (id int PRIMARY KEY)", "INSERT INTO t VALUES (1), (2)");
    backUp("");
    run(session, "DROP TABLE t");
    Destination destination = STORAGE.open(uri);
    BackupCollection collection = new BackupCollection(destination);
    Manifest real = collection.load(collection.resolve(null), Seal.NONE).last();
    Timestamp end = Timestamp.endOfMillis(Instant.parse("2100-01-01T00:00:00Z").toEpochMilli());
    String name = BackupNames.of(end, 1);
    RandomSource random = new SeededRandom(1);
    DataFileWriter writer =
        new DataFileWriter(BackupNames.folder(name, name) + "/1.mbk", Seal.NONE, random);
    DataFileReader reader = DataFileReader.open(destination, real.files().getFirst(), Seal.NONE);
    for (DataEntry entry = reader.next(); entry != null; entry = reader.next()) {
      writer.add(entry.key(), end.minusMillis(1), entry.value());
    }
    collection.publish(
        new Manifest(
            name,
            name,
            null,
            real.clusterId(),
            real.clusterFormat(),
            Timestamp.ZERO,
            end,
            false,
            real.scope(),
            real.catalog(),
            real.systemEntries(),
            real.spans(),
            List.of(writer.finish(destination)),
            real.sizes()),
        Seal.NONE,
        random);

    run(session, "RESTORE TABLE t" + latest + " AS OF SYSTEM TIME '2100-01-01 00:00:00+00'");
    assertThat(rows(session, "UPDATE t SET id = 3 WHERE id = 1 RETURNING id")).containsExactly("3");
    assertThat(rows(session, "TABLE t")).containsExactly("2", "3");
  }

  /// A table of six files, each of them a piece. Returns a summary of its rows, and drops it.
  private List<String> backUpPieces() throws SQLException {
    for (int i = 0; i < 4; i++) {
      node(i).settings().override(RestoreSettings.PIECE_SIZE, 16L << 10);
    }
    run(
        session,
        "CREATE TABLE t (id int PRIMARY KEY, v text)",
        "ALTER TABLE t SPLIT AT VALUES (1000), (2000), (3000), (4000), (5000)",
        "INSERT INTO t SELECT g, md5(g::text) FROM generate_series(0, 5999) g");
    backUp("");
    List<String> summary = rows(session, "SELECT count(*), sum(id), max(v) FROM t");
    run(session, "DROP TABLE t");
    return summary;
  }

  private void backUp(String where) throws SQLException {
    run(session, "BACKUP DATABASE " + database + " INTO " + where + " '" + uri + "'");
  }

  /// Those of the newest backup, in key order.
  private List<String> dataFiles() {
    BackupCollection collection = new BackupCollection(STORAGE.open(uri));
    String chain = collection.resolve(null);
    return collection.load(chain, Seal.NONE).last().files().stream().map(DataFile::name).toList();
  }

  private String moment() throws SQLException {
    return rows(session, "SELECT massif_cluster_time()").getFirst();
  }

  private long start(String restore) throws SQLException {
    return Long.parseLong(rows(session, restore + " WITH detached").getFirst().split("\\|", 2)[0]);
  }

  private void refused(String state, String text, String sql) {
    assertThatThrownBy(() -> run(session, sql))
        .hasMessageContaining(text)
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).as(sql).isEqualTo(state));
  }

  private static Node node(int number) {
    return Objects.requireNonNull(CLUSTER.running().nodes().get(number).node());
  }

  private static Job job(long id) {
    return node(0).services().jobs().find(id).orElseThrow();
  }

  private static Set<Key> dropped() {
    return keys(CatalogKeys.DROPPED);
  }

  private static Set<Key> keys(Key prefix) {
    Set<Key> keys = new TreeSet<>();
    Transaction reader = node(0).services().transactions().begin(IsolationLevel.SERIALIZABLE, true);
    try (ScanCursor cursor = reader.reads().scan(ScanSpec.all(KeySpan.prefix(prefix)))) {
      for (ScanChunk chunk = cursor.next(); chunk != null; chunk = cursor.next()) {
        if (chunk instanceof ScanChunk.Pairs(var pairs)) {
          pairs.forEach(pair -> keys.add(pair.key()));
        }
      }
    } finally {
      reader.rollback();
    }
    return keys;
  }

  private static void block(CountDownLatch release) {
    try (var _ = Work.waiting()) {
      assertThat(release.await(30, TimeUnit.SECONDS)).isTrue();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
