package io.massifdb.distribution.processes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.changefeed.slot.Lsn;
import io.massifdb.distribution.harness.Program;
import io.massifdb.importer.compare.StreamPosition;
import io.massifdb.kvapi.Timestamp;
import java.io.InputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `massif compare` on two clusters. Each test has a database of its own on both.
@Tag("slow")
class StandbyCheckTest {
  private static final int PRIMARY = 0;
  private static final int STANDBY = 1;
  private static final String EVERYTHING = "CREATE PUBLICATION everything FOR ALL TABLES";

  /// A statement for the standby, and the beginning of each line that must report it.
  private static final String PLANTED =
      """
      ALTER ROLE clerk CREATEDB => role clerk: createdb: f on the primary, t on the standby
      ALTER ROLE clerk PASSWORD 'other' => role clerk: its password verifier
      ALTER ROLE auditor CONNECTION LIMIT 3 => role auditor: login limit
      CREATE ROLE intruder IN ROLE auditor => role intruder: only on the standby
      REVOKE "Odd ""Role\""" FROM clerk => membership of clerk in "Odd ""Role\""": missing
      GRANT pg_read_all_data TO clerk => membership of clerk in pg_read_all_data: only
      GRANT CREATE ON DATABASE planted TO clerk => database: grants
      ALTER DATABASE planted SET timezone = 'Asia/Tokyo' => setting timezone of the database: only
      ALTER ROLE clerk SET work_mem = '8MB' => setting work_mem of role clerk: only
      GRANT USAGE ON SCHEMA "Sales Dept" TO clerk => schema "Sales Dept": grants
      CREATE EXTENSION hstore => extension hstore: only
      ALTER DEFAULT PRIVILEGES IN SCHEMA "Sales Dept" GRANT INSERT ON TABLES TO clerk => default privileges of massif on tables in "Sales Dept": grants
      ALTER TYPE mood ADD VALUE 'calm' => type public.mood: labels
      REVOKE USAGE ON TYPE mood FROM PUBLIC => type public.mood: grants
      ALTER TYPE address RENAME ATTRIBUTE zip TO code => attributes of public.address: columns => column public.address.zip: missing => column public.address.code: only
      ALTER DOMAIN positive SET DEFAULT 2 => type public.positive: default
      ALTER DOMAIN positive DROP CONSTRAINT above_zero => constraint above_zero on public.positive: missing
      DROP CAST (varchar AS mood) => cast from character varying to public.mood: missing
      DROP COLLATION german; CREATE COLLATION german (provider = icu, locale = 'sv') => collation public.german: locale
      ALTER TEXT SEARCH DICTIONARY plain (STOPWORDS = english) => text search dictionary public.plain: options
      ALTER TEXT SEARCH CONFIGURATION words DROP MAPPING FOR email => text search configuration public.words: mappings
      ALTER SEQUENCE tickets INCREMENT 2 => sequence public.tickets: increment
      GRANT USAGE ON SEQUENCE tickets TO clerk => sequence public.tickets: grants
      GRANT SELECT ON accounts TO clerk => table public.accounts: grants
      GRANT UPDATE (owner) ON accounts TO clerk => column public.accounts.owner: grants
      ALTER TABLE accounts ALTER balance SET DEFAULT 0 => column public.accounts.balance: default
      ALTER TABLE accounts ALTER balance SET NOT NULL => column public.accounts.balance: not null
      COMMENT ON TABLE accounts IS 'x' => table public.accounts: comment
      DROP INDEX by_owner; CREATE INDEX by_owner ON accounts (owner DESC) => index public.by_owner: definition
      DROP STATISTICS together => statistics together on public.accounts: missing
      ALTER TABLE secrets NO FORCE ROW LEVEL SECURITY => table public.secrets: forced row security
      ALTER POLICY hides ON secrets TO clerk USING (true) => policy hides on public.secrets: roles => policy hides on public.secrets: using
      UPDATE secrets SET word = 'WORD' => rows of public.secrets: 1 row on both sides
      ALTER TABLE log ALTER what TYPE varchar(99) => column public.log.what: type
      ALTER TABLE log DISABLE TRIGGER kept => trigger kept on public.log: enabled
      ALTER TABLE accounts DISABLE TRIGGER ALL => foreign keys of public.accounts: enabled: t on the primary, f on the standby
      REVOKE USAGE ON LANGUAGE plpgsql FROM PUBLIC => language plpgsql: grants
      ALTER TABLE secrets DROP CONSTRAINT of_account => constraint of_account on public.secrets: missing
      ALTER TABLE log REPLICA IDENTITY FULL => table public.log: replica identity
      ALTER TABLE reordered DROP a; ALTER TABLE reordered ADD a int => table public.reordered: columns: a, b on the primary, b, a on
      ALTER TABLE bare DROP CONSTRAINT grouped; ALTER TABLE bare ADD CONSTRAINT grouped CHECK (a OR b AND c) => constraint grouped on public.bare: definition
      INSERT INTO no_columns DEFAULT VALUES => rows of public.no_columns: 0 rows on the primary and 1 row on
      ALTER TABLE events DETACH PARTITION events_1 => table public.events_1: parent => table public.events_1: bound
      CREATE TABLE extra (id int PRIMARY KEY) => table public.extra: only
      CREATE OR REPLACE VIEW rich AS SELECT id FROM accounts WHERE balance > 101 => view public.rich: query
      ALTER VIEW rich SET (security_invoker) => view public.rich: options
      ALTER VIEW rich OWNER TO clerk => view public.rich: owner => view public.rich: grants
      ALTER FUNCTION keep SECURITY DEFINER => routine public.keep(): definition
      REVOKE EXECUTE ON FUNCTION plus FROM PUBLIC => routine public.plus(integer,integer): grants
      DROP AGGREGATE total(int); CREATE AGGREGATE total(int) (SFUNC = plus, STYPE = int) => routine public.total(integer): definition
      DROP OPERATOR ### (int, int); CREATE OPERATOR ### (LEFTARG = int, RIGHTARG = int, FUNCTION = minus) => operator public.###(integer,integer): function
      ALTER EVENT TRIGGER watch DISABLE => event trigger watch: enabled
      GRANT SELECT ON LARGE OBJECT 7 TO clerk => privileges on large object 7: only
      SELECT lo_put(7, 1100000, 'x') => large objects: their contents
      """;

  private static StandbyPair pair;

  @BeforeAll
  static void start() throws SQLException {
    pair = new StandbyPair();
  }

  @AfterAll
  static void stop() {
    pair.close();
  }

  @Test
  void everyKindOfDefinitionIsCompared() throws Exception {
    String schema;
    try (InputStream in = requireNonNull(getClass().getResourceAsStream("/compare/schema.sql"))) {
      schema = new String(in.readAllBytes(), UTF_8);
    }
    // So the two sides have other oids, and their grants another order.
    pair.run(STANDBY, "massif", "CREATE TABLE shifts_the_oids (id serial)");
    create("planted", schema, "SELECT lo_from_bytea(7, repeat('large ', 200000)::bytea)");
    pair.run(PRIMARY, "planted", "GRANT SELECT ON log TO clerk, auditor");
    pair.run(STANDBY, "planted", "GRANT SELECT ON log TO auditor, clerk");
    pair.run(STANDBY, "planted", "GRANT ALL ON bare TO clerk; REVOKE ALL ON bare FROM clerk");
    pair.run(
        PRIMARY,
        "planted",
        "INSERT INTO accounts VALUES (1, 'a', 1); INSERT INTO secrets VALUES (1, 1, 'word')");
    subscribe("planted", EVERYTHING);
    assertThat(compare("planted").succeeded()).contains("The standby matches the primary: ");

    List<String> expected = new ArrayList<>();
    try {
      for (String line : PLANTED.lines().toList()) {
        List<String> parts = List.of(line.split(" => ", -1));
        pair.run(STANDBY, "planted", parts.getFirst());
        expected.addAll(parts.subList(1, parts.size()));
      }
      String printed = compare("planted").failed(1);
      List<String> found = differences(printed);
      assertThat(expected)
          .allSatisfy(start -> assertThat(found).as(start).anyMatch(it -> it.startsWith(start)));
      assertThat(found).hasSameSizeAs(expected);
      assertThat(printed).contains("(oid)=(7) has other values").doesNotContain("SCRAM");
    } finally {
      // The other tests see the roles too.
      pair.run(
          STANDBY,
          "massif",
          """
          ALTER ROLE clerk NOCREATEDB PASSWORD NULL; ALTER ROLE clerk RESET ALL;
          ALTER ROLE auditor CONNECTION LIMIT -1; DROP ROLE IF EXISTS intruder;
          GRANT "Odd ""Role\""" TO clerk; REVOKE pg_read_all_data FROM clerk\
          """);
    }
  }

  @Test
  void rowsThatDifferAreNamedByTheirKeys() throws Exception {
    create(
        "keys",
        """
        CREATE TABLE keyed (v numeric, "K" text, n int, PRIMARY KEY (n, "K"));
        CREATE TABLE heap (v text); CREATE TABLE many (id int PRIMARY KEY)\
        """);
    pair.run(
        PRIMARY,
        "keys",
        """
        INSERT INTO keyed SELECT 1.0, E'a\\tb', g FROM generate_series(1, 500) g;
        INSERT INTO heap SELECT 'same' FROM generate_series(1, 10500);
        INSERT INTO many SELECT generate_series(1, 50)\
        """);
    subscribe("keys", EVERYTHING);
    compare("keys").succeeded();
    pair.run(
        STANDBY,
        "keys",
        """
        UPDATE keyed SET v = 1.00 WHERE n = 7; UPDATE keyed SET n = 501 WHERE n = 8;
        INSERT INTO heap VALUES ('same'), ('same'); DELETE FROM many\
        """);
    String printed = compare("keys").failed(1);
    assertThat(printed)
        .contains(
            """
            Differs: rows of public.heap: 10,500 rows on the primary and 10,502 rows on the standby
              (same) occurs 10,500 times on the primary and 10,502 times on the standby
            Differs: rows of public.keyed: 500 rows on both sides, but other values
              ("K", n)=(a\\tb, 501) is only on the standby
              ("K", n)=(a\\tb, 7) has other values
              ("K", n)=(a\\tb, 8) is missing on the standby
            Differs: rows of public.many: 50 rows on the primary and 0 rows on the standby
            """,
            "  and more\n",
            "3 differences");
    assertThat(printed.lines().filter(line -> line.startsWith("  (id)="))).hasSize(10);
    assertThat(
            compare("keys", "--ignore", "rows of *e*", "--ignore=rows of public.many").succeeded())
        .contains("Not compared: rows of public.heap, because of --ignore");
    assertThat(compare("keys", "--no-rows", "--ignore", "typo").succeeded())
        .contains("Not compared: rows and large", "Unused: --ignore 'typo'");
  }

  @Test
  void aTableThatTheStreamDoesNotCarryWholeDiffersEvenWhileItsRowsAreEqual() throws Exception {
    create(
        "partial",
        """
        CREATE TABLE filtered (id int); CREATE TABLE narrow (id int, v int);
        CREATE TABLE appended (id int); CREATE TABLE left_out (id int); CREATE TABLE late (id int);
        CREATE TABLE root (id int) PARTITION BY LIST (id); CREATE TABLE leaf PARTITION OF root DEFAULT\
        """);
    subscribe(
        "partial",
        """
        CREATE PUBLICATION everything FOR TABLE filtered WHERE (id > 0), narrow (id), root
          WITH (publish_via_partition_root);
        CREATE PUBLICATION inserts FOR TABLE appended WITH (publish = 'insert')\
        """);
    pair.run(STANDBY, "partial", "ALTER SUBSCRIPTION partial ADD PUBLICATION inserts");
    pair.run(PRIMARY, "partial", "ALTER PUBLICATION everything ADD TABLE late");
    String unsent = ": the publications do not send all its rows, columns and kinds of change";
    assertThat(differences(compare("partial").failed(1)))
        .containsExactly(
            "stream of public.appended" + unsent,
            "stream of public.filtered" + unsent,
            "stream of public.late: the subscription lacks the table; REFRESH PUBLICATION adds it",
            "stream of public.left_out" + unsent,
            "stream of public.narrow" + unsent);
  }

  @Test
  void whatNoStreamCarriesMustBeSettledAtTheSwitchover() throws Exception {
    create(
        "settled",
        """
        CREATE SEQUENCE up; CREATE SEQUENCE down INCREMENT -1; CREATE SEQUENCE ahead;
        CREATE SEQUENCE level; CREATE SEQUENCE round MAXVALUE 9 CYCLE; CREATE TABLE t (id int);
        CREATE MATERIALIZED VIEW stale AS SELECT count(*) FROM t;
        CREATE MATERIALIZED VIEW unfilled AS SELECT 1 WITH NO DATA\
        """);
    subscribe("settled", EVERYTHING);
    pair.run(
        PRIMARY,
        "settled",
        """
        SELECT nextval('up'), setval('down', -5), setval('level', 4), setval('round', 2);
        INSERT INTO t VALUES (1); REFRESH MATERIALIZED VIEW stale; REFRESH MATERIALIZED VIEW unfilled\
        """);
    pair.run(
        STANDBY,
        "settled",
        "SELECT setval('down', -4), setval('ahead', 9), setval('level', 5, false), setval('round',"
            + " 8)");
    assertThat(compare("settled").succeeded()).contains("apart from 5 points to settle");
    assertThat(differences(compare("settled", "--switchover").failed(1)))
        .map(line -> line.substring(0, line.indexOf(':')))
        .containsExactly(
            "materialized view public.unfilled",
            "rows of public.stale",
            "position of public.down",
            "position of public.round",
            "position of public.up");
  }

  @Test
  void aPreparedTransactionHoldsUpTheSwitchover() throws Exception {
    create("doubt", "CREATE TABLE t (id int PRIMARY KEY)");
    subscribe("doubt", EVERYTHING);
    pair.run(PRIMARY, "doubt", "BEGIN; INSERT INTO t VALUES (1); PREPARE TRANSACTION 'payment'");
    assertThat(differences(compare("doubt", "--switchover").failed(1)))
        .containsExactly(
            "prepared transaction 'payment': open on the primary; commit or roll it back");
    pair.run(PRIMARY, "doubt", "COMMIT PREPARED 'payment'");
    compare("doubt", "--switchover").succeeded();
  }

  @Test
  void writesRaiseNoAlarmAndHideNoDifference() throws Exception {
    create(
        "busy",
        """
        CREATE TABLE counters (id int PRIMARY KEY, n int);
        CREATE TABLE entries (writer int, n int); CREATE TABLE scratch (n int)\
        """);
    pair.run(PRIMARY, "busy", "INSERT INTO counters SELECT g, 0 FROM generate_series(0, 4) g");
    subscribe("busy", EVERYTHING);
    AtomicBoolean ended = new AtomicBoolean();
    List<FutureTask<Integer>> writers =
        Stream.of(1, 2, 3).map(id -> new FutureTask<>(() -> write(id, ended))).toList();
    writers.forEach(writer -> Thread.ofPlatform().daemon().start(writer));
    try {
      for (int round = 0; round < 4; round++) {
        compare("busy").succeeded();
      }
      pair.run(STANDBY, "busy", "UPDATE counters SET n = 1 WHERE id = 0");
      String printed = compare("busy", "--switchover").failed(1);
      assertThat(differences(printed))
          .containsExactly(
              "rows of public.counters: 5 rows on both sides, but other values",
              "stream: the primary has had writes during the comparison; stop all its writers");
      assertThat(printed.lines().filter(line -> line.startsWith("  (")))
          .containsExactly("  (id)=(0) has other values");
    } finally {
      ended.set(true);
    }
    for (FutureTask<Integer> writer : writers) {
      assertThat(writer.get()).isGreaterThan(10);
    }
  }

  /// Returns the number of its commits.
  private static int write(int id, AtomicBoolean ended) throws SQLException, InterruptedException {
    int commits = 0;
    try (Connection session = pair.connect(PRIMARY, "busy");
        Statement statement = session.createStatement()) {
      for (; !ended.get(); Thread.sleep(5)) {
        try {
          statement.execute(
              "UPDATE counters SET n = n + 1 WHERE id = %1$d; INSERT INTO entries VALUES (%1$d, %2$d)"
                  .formatted(id, commits));
          if (id == 1) {
            statement.execute(
                commits % 50 == 49 ? "TRUNCATE scratch" : "INSERT INTO scratch VALUES (1)");
          }
          commits++;
        } catch (SQLException e) {
          if (!"40001".equals(e.getSQLState())) {
            throw e;
          }
        }
      }
    }
    return commits;
  }

  @Test
  void aStandbyThatDoesNotFollowFailsWithTheReason() throws Exception {
    create("stuck", "CREATE TABLE t (id int PRIMARY KEY)");
    assertThat(compare("stuck").failed(1)).contains("database stuck has no subscription");
    subscribe("stuck", EVERYTHING);
    compare("stuck", "--no-rows").succeeded();
    assertThat(
            StandbyPair.compare(
                    List.of(pair.url(PRIMARY) + "/massif", pair.url(STANDBY) + "/stuck"))
                .failed(1))
        .contains("does not follow the primary's database");
    pair.run(STANDBY, "stuck", "INSERT INTO t VALUES (1)");
    pair.run(PRIMARY, "stuck", "INSERT INTO t VALUES (1)");
    assertThat(compare("stuck", "--wait", "1").failed(1)).contains("has not caught up within 1 s");
    pair.run(STANDBY, "stuck", "ALTER SUBSCRIPTION stuck DISABLE");
    assertThat(compare("stuck").failed(1)).contains("the subscription stuck is disabled");
  }

  @Test
  void itNeedsSuperusersAndTwoAddresses() throws Exception {
    pair.run(PRIMARY, "massif", "CREATE ROLE plain LOGIN");
    try {
      assertThat(
              StandbyPair.compare(
                      List.of(pair.url(PRIMARY) + "/massif?user=plain", pair.url(STANDBY)))
                  .failed(1))
          .contains("the user of the primary must be a superuser");
    } finally {
      pair.run(PRIMARY, "massif", "DROP ROLE plain");
    }
    assertThat(StandbyPair.compare(List.of(pair.url(PRIMARY))).failed(2)).contains("STANDBY");
    assertThat(StandbyPair.compare(List.of("bank", "bank")).failed(2)).contains("must be a URL");
    assertThat(compare("massif", "postgresql://a:hidden@127.0.0.1").failed(2))
        .doesNotContain("hidden");
  }

  @Test
  void theClientMapsPositionsToTimestampsAsThePublisherDoes() {
    long millisecond = Timestamp.ofMillis(1_800_000_000_000L).value();
    for (long counter : new long[] {-1, 0, 1, 254, 255, 256, 257, 100_000, (1 << 18) - 2}) {
      Timestamp commit = new Timestamp(millisecond + counter);
      for (long lsn = Lsn.of(commit) - 9; lsn < Lsn.of(commit) + 9; lsn++) {
        assertThat(new StreamPosition(lsn).timestamp()).isEqualTo(Lsn.before(lsn).value());
      }
    }
  }

  private static void create(String database, String... schema) throws SQLException {
    for (int side : List.of(PRIMARY, STANDBY)) {
      pair.run(side, "massif", "CREATE DATABASE " + database);
      pair.run(side, database, schema);
    }
  }

  private static void subscribe(String database, String publication) throws SQLException {
    pair.run(PRIMARY, database, publication);
    pair.run(
        STANDBY,
        database,
        "CREATE SUBSCRIPTION %1$s CONNECTION '%2$s/%1$s' PUBLICATION everything"
            .formatted(database, pair.url(PRIMARY)));
  }

  private static Program.Result compare(String database, String... options) {
    List<String> arguments = new ArrayList<>(List.of(options));
    arguments.addFirst(pair.url(STANDBY) + "/" + database);
    arguments.addFirst(pair.url(PRIMARY) + "/" + database);
    return StandbyPair.compare(arguments);
  }

  private static List<String> differences(String printed) {
    String mark = "Differs: ";
    return printed
        .lines()
        .filter(line -> line.startsWith(mark))
        .map(line -> line.substring(mark.length()))
        .toList();
  }
}
