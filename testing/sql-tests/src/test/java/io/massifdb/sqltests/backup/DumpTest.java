package io.massifdb.sqltests.backup;

import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.sqltests.TestCluster;
import io.massifdb.testkit.ThrowawayPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// `pg_dump` and `psql` of PostgreSQL take a database out and put it into another.
@Tag("slow")
class DumpTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  @TempDir Path folder;

  @Test
  void whatWasRestoredIsDumpedAsBefore() throws Exception {
    Optional<Path> dump = ThrowawayPostgres.program("pg_dump");
    Optional<Path> psql = ThrowawayPostgres.program("psql");
    assumeTrue(dump.isPresent() && psql.isPresent());
    fill();
    Path first = dump(dump.get(), "original");
    call(psql.get(), "copy", "-v", "ON_ERROR_STOP=1", "-q", "-f", first.toString());
    Path second = dump(dump.get(), "copy");
    assertThat(statements(second)).isEqualTo(statements(first));
    assertThat(statements(first))
        .contains(
            "(rain,sad)",
            "ALTER TABLE public.orders ENABLE ROW LEVEL SECURITY;",
            "ALTER TABLE public.days DISABLE TRIGGER checked;",
            "COMMENT ON TRIGGER checked ON public.days IS 'turned off';",
            "CREATE CONSTRAINT TRIGGER late AFTER UPDATE OF d ON public.days FROM public.people"
                + " DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN ((new.d IS NULL)) EXECUTE"
                + " FUNCTION public.refuse('no date');",
            "    ADD CONSTRAINT days_d_key UNIQUE (d) DEFERRABLE;",
            "1\ta@x\tt\t{\"a\": 1}\t{x,y}",
            "happy\t2026-01-01",
            "1\t3\tfour",
            "SELECT pg_catalog.lo_create('77');");
  }

  @Test
  void typesAndCollationsAreRestored() throws Exception {
    Optional<Path> dump = ThrowawayPostgres.program("pg_dump");
    Optional<Path> psql = ThrowawayPostgres.program("psql");
    assumeTrue(dump.isPresent() && psql.isPresent());
    List<Path> scripts = new ArrayList<>(List.of(TypedObjectsTest.OBJECTS));
    for (String database : List.of("typed", "retyped")) {
      try (Connection admin = CLUSTER.connect(0)) {
        run(admin, "CREATE DATABASE " + database);
      }
      call(psql.get(), database, "-v", "ON_ERROR_STOP=1", "-q1f", scripts.getLast().toString());
      scripts.add(dump(dump.get(), database));
    }
    assertThat(statements(scripts.get(2)))
        .isEqualTo(statements(scripts.get(1)))
        .contains(
            "CREATE TYPE s.hours AS RANGE (",
            "    n text COLLATE s.numbers,",
            "    row_of_u public.u");
  }

  @Test
  void declarationsWithoutEffectAreRestored() throws Exception {
    Optional<Path> dump = ThrowawayPostgres.program("pg_dump");
    Optional<Path> psql = ThrowawayPostgres.program("psql");
    assumeTrue(dump.isPresent() && psql.isPresent());
    Path script = DeclaredObjectsTest.OBJECTS;
    List<List<String>> shown = new ArrayList<>();
    for (String database : List.of("declared", "redeclared")) {
      try (Connection admin = CLUSTER.connect(0)) {
        run(admin, "CREATE DATABASE " + database);
      }
      call(psql.get(), database, "-v", "ON_ERROR_STOP=1", "-q1f", script.toString());
      script = dump(dump.get(), database);
      try (Connection session = CLUSTER.connect(0, "massif", database)) {
        shown.add(TestCluster.rows(session, Files.readString(DeclaredObjectsTest.SHOWN)));
      }
    }
    assertThat(shown.getLast()).isEqualTo(shown.getFirst()).contains("clustered on t_pkey");
  }

  @Test
  void inheritanceIsRestored() throws Exception {
    Optional<Path> dump = ThrowawayPostgres.program("pg_dump");
    Optional<Path> psql = ThrowawayPostgres.program("psql");
    assumeTrue(dump.isPresent() && psql.isPresent());
    Path script = InheritedTablesTest.OBJECTS;
    List<List<String>> shown = new ArrayList<>();
    for (String database : List.of("inheriting", "reinheriting")) {
      try (Connection admin = CLUSTER.connect(0)) {
        run(admin, "CREATE DATABASE " + database);
      }
      call(psql.get(), database, "-v", "ON_ERROR_STOP=1", "-q1f", script.toString());
      script = dump(dump.get(), database);
      try (Connection session = CLUSTER.connect(0, "massif", database)) {
        shown.add(TestCluster.rows(session, InheritedTablesTest.SHOWN));
      }
    }
    assertThat(shown.getLast()).isEqualTo(shown.getFirst()).contains("port 2 place");
  }

  @Test
  void constraintsThatVersion15LacksAreRestored() throws Exception {
    Optional<Path> dump = ThrowawayPostgres.program("pg_dump");
    Optional<Path> psql = ThrowawayPostgres.program("psql");
    assumeTrue(dump.isPresent() && psql.isPresent());
    Path script = NewerConstraintsTest.OBJECTS;
    List<List<String>> shown = new ArrayList<>();
    for (String database : List.of("constrained", "reconstrained")) {
      try (Connection admin = CLUSTER.connect(0)) {
        run(admin, "CREATE DATABASE " + database);
      }
      call(psql.get(), database, "-v", "ON_ERROR_STOP=1", "-q1f", script.toString());
      script = dump(dump.get(), database);
      try (Connection session = CLUSTER.connect(0, "massif", database)) {
        shown.add(TestCluster.rows(session, NewerConstraintsTest.SHOWN));
      }
    }
    assertThat(shown.getLast())
        .isEqualTo(shown.getFirst())
        .anyMatch(it -> it.contains("PRIMARY KEY (item, valid WITHOUT OVERLAPS)"));
  }

  /// As in PostgreSQL, the first restore may flatten an AND or move a cast.
  @Test
  void definitionsOfEveryKindAreRestored() throws Exception {
    Optional<Path> dump = ThrowawayPostgres.program("pg_dump");
    Optional<Path> psql = ThrowawayPostgres.program("psql");
    assumeTrue(dump.isPresent() && psql.isPresent());
    List<Path> scripts =
        new ArrayList<>(List.of(Path.of("src/test/resources/postgresql/definition-texts.sql")));
    for (String database : List.of("defined", "restored", "again")) {
      try (Connection admin = CLUSTER.connect(0)) {
        run(admin, "CREATE DATABASE " + database);
      }
      call(
          psql.get(),
          database,
          "-v",
          "ON_ERROR_STOP=1",
          "-q",
          "-1",
          "-f",
          scripts.getLast().toString());
      scripts.add(dump(dump.get(), database));
    }
    List<String> first = statements(scripts.get(1));
    List<String> second = statements(scripts.get(2));
    assertThat(first).contains("CREATE VIEW public.v29 AS");
    assertThat(second).hasSameSizeAs(first).isEqualTo(statements(scripts.get(3)));
    assertThat(second)
        .containsAll(first.stream().filter(line -> !line.contains(" CHECK ")).toList());
  }

  private static void fill() throws SQLException {
    try (Connection admin = CLUSTER.connect(0)) {
      run(admin, "CREATE DATABASE original", "CREATE DATABASE copy");
    }
    try (Connection connection = CLUSTER.connect(0, "massif", "original")) {
      run(
          connection,
          "CREATE TYPE mood AS ENUM ('sad', 'happy')",
          "CREATE TABLE people (id bigserial PRIMARY KEY, mail varchar(99) NOT NULL UNIQUE,"
              + " active boolean DEFAULT true, meta jsonb DEFAULT '{}', tags text[])",
          "CREATE TABLE orders (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, person bigint"
              + " REFERENCES people (id) ON DELETE CASCADE, amount numeric(12, 2) CHECK (amount >"
              + " 0))",
          "CREATE INDEX ON orders (person DESC) WHERE amount > 5",
          "CREATE INDEX ON people (lower(mail))",
          "CREATE TABLE days (m mood DEFAULT 'sad'::mood, d date)",
          "CREATE TABLE changed (a int PRIMARY KEY, gone int, b int, c text)",
          "INSERT INTO changed VALUES (1, 2, 3, 'four')",
          "ALTER TABLE changed DROP COLUMN gone",
          "ALTER TABLE changed ALTER COLUMN b TYPE text USING b::text",
          "SELECT lo_from_bytea(77, 'a large object')",
          "CREATE DOMAIN feeling AS mood",
          "CREATE TYPE entry AS (note varchar(9), f feeling)",
          "CREATE TABLE diary (e entry)",
          "INSERT INTO diary VALUES ('(rain,sad)')",
          "CREATE SCHEMA other",
          "CREATE VIEW other.actives AS SELECT p.id, o.amount FROM people p, orders AS o WHERE"
              + " active",
          "ALTER TABLE orders ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY",
          "CREATE POLICY known ON orders AS RESTRICTIVE USING (person IN (SELECT id FROM people))",
          "ALTER VIEW other.actives SET (security_barrier, security_invoker)",
          "COMMENT ON TABLE people IS 'those who order'",
          "INSERT INTO people (mail, meta, tags) VALUES ('a@x', '{\"a\": 1}', '{x,y}')",
          "INSERT INTO orders (person, amount) VALUES (1, 7.5)",
          "INSERT INTO days VALUES ('happy', '2026-01-01')",
          "ALTER TABLE days ADD UNIQUE (d) DEFERRABLE",
          "CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE ''no''; END'",
          "CREATE TRIGGER checked BEFORE INSERT ON days FOR EACH ROW EXECUTE FUNCTION refuse()",
          "ALTER TABLE days DISABLE TRIGGER checked",
          "COMMENT ON TRIGGER checked ON days IS 'turned off'",
          "CREATE CONSTRAINT TRIGGER late AFTER UPDATE OF d ON days FROM people INITIALLY DEFERRED"
              + " FOR EACH ROW WHEN (NEW.d IS NULL) EXECUTE FUNCTION refuse('no date')");
    }
  }

  private Path dump(Path program, String database) throws IOException, InterruptedException {
    Path file = folder.resolve(database + ".sql");
    call(program, database, "-f", file.toString());
    return file;
  }

  /// Without comments, and without the random word of each dump.
  private static List<String> statements(Path file) throws IOException {
    return Files.readAllLines(file).stream()
        .filter(line -> !line.startsWith("--") && !line.contains("restrict "))
        .toList();
  }

  private void call(Path program, String database, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(List.of("-h", "127.0.0.1", "-U", "massif", "-d", database));
    command.addAll(List.of("-p", Integer.toString(CLUSTER.running().sqlPort(0))));
    command.addAll(List.of(arguments));
    Path log = folder.resolve("log");
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    assertThat(process.waitFor()).as(Files.readString(log)).isZero();
  }
}
