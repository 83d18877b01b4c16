package io.massifdb.distribution.processes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.massifdb.distribution.harness.Program;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.importer.Import;
import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.shell.system.Prompter;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What must hold for an import from any version of PostgreSQL, with that version's `pg_dump`.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(180)
abstract class ImportFromVersion {
  static final String BLOCKERS = "Blocks the import:";

  final int version;
  ImportSource source;
  EmbeddedCluster cluster;
  private Path directory;

  ImportFromVersion(int version) {
    this.version = version;
  }

  @BeforeAll
  void start(@TempDir Path temporary) throws SQLException {
    directory = temporary;
    source = new ImportSource(directory, version);
    cluster = EmbeddedCluster.start(1, 0, 0, null);
  }

  @AfterAll
  void stop() {
    if (source != null) {
      source.close();
    }
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void eachRoleMayDoExactlyWhatItCould() throws Exception {
    source.sql("massif", "CREATE DATABASE shop");
    source.load("shop", "application.sql");
    source.load("shop", "rights.sql");

    run("shop", "--cut-over").succeeded();

    source.sql("massif", "ALTER DATABASE shop ALLOW_CONNECTIONS true");
    RoleAbilities abilities = new RoleAbilities(source, "shop");
    Map<String, String> before = abilities.at(source.port());
    assertThat(before)
        .containsEntry("on_request: DELETE FROM public.salaries WHERE false", RoleAbilities.DENIED)
        .containsEntry("on_request: SET LOCAL ROLE payroll", "allowed")
        .containsEntry("heir: GRANT payroll TO mover", "allowed")
        .containsEntry(
            "clerk: CREATE SEQUENCE public.attempt",
            version == 14 ? "allowed" : RoleAbilities.DENIED);
    assertThat(RoleAbilities.differences(before, abilities.at(cluster.sqlPort(0)))).isEmpty();
  }

  @Test
  void anOwnerImportsAPartOfItsDatabase() throws Exception {
    source.sql("massif", "CREATE ROLE keeper LOGIN REPLICATION IN ROLE pg_signal_backend");
    source.sql("massif", "CREATE DATABASE part OWNER keeper");
    source.sql(
        "part",
        """
        CREATE EXTENSION seg; GRANT EXECUTE ON FUNCTION seg_size TO keeper;
        CREATE SCHEMA "Not mine"; CREATE TABLE "Not mine".boxes (extent seg);
        CREATE FUNCTION "Not mine".f() RETURNS text LANGUAGE sql AS 'SELECT pg_read_file(''x'')';
        SET ROLE keeper;
        CREATE TABLE "lög.*" (id serial, at int) PARTITION BY LIST (at);
        CREATE TABLE log_1 PARTITION OF "lög.*" FOR VALUES IN (1);
        CREATE UNLOGGED TABLE cache (id int PRIMARY KEY);
        CREATE TABLE "lögbook" (id serial PRIMARY KEY, cached int);
        INSERT INTO "lögbook" DEFAULT VALUES; INSERT INTO cache VALUES (1);
        CREATE FUNCTION cached() RETURNS int LANGUAGE plpgsql AS 'BEGIN RETURN (TABLE cache); END'\
        """);
    String part = "part?user=keeper";
    List<String> options =
        new ArrayList<>(
            List.of(
                "--exclude-extension=seg",
                "--exclude-schema=\"Not mine\"",
                "--exclude-table=\"lög.*\"",
                "--exclude-table=public.CACHE"));
    List<String> slip = new ArrayList<>(options);
    slip.add("--exclude-table=cash");
    assertThat(blockers(run(part, slip.toArray(String[]::new))))
        .satisfiesExactly(
            it -> assertThat(it).contains("\"cash\" names nothing"),
            it ->
                assertThat(it).contains("public.cached() would fail", "\"cache\" does not exist"));

    // Under this locale the JVM cannot pass the table's name to pg_dump as it is.
    List<String> command = new ArrayList<>(ImportSource.COMMAND);
    options.add("--trust-routine=cached");
    command.addAll(arguments(part, options.toArray(String[]::new)));
    assertThat(
            Program.run(directory, ImportSource.ENVIRONMENT, command.toArray(String[]::new))
                .succeeded())
        .contains("public.log_1 is left out", "The checksums are equal: 1 table, 1 row");

    source.sql(
        "part",
        """
        UPDATE "lög.*" SET id = 1; DELETE FROM "Not mine".boxes; INSERT INTO "lögbook" DEFAULT VALUES;
        CREATE TABLE log_2 PARTITION OF "lög.*" (CHECK (id > 0)) FOR VALUES IN (2);
        CREATE TABLE "Not mine".more (); ALTER TABLE cache ADD note text\
        """);
    assertThat(run(part, "--exclude-table=cache").failed(1)).contains("pass the same or no");
    assertThat(run(part, "--cut-over").succeeded()).contains("set 1 sequence, copied 0 unlogged");
    assertThat(
            target(
                "part",
                "SELECT relname FROM pg_class WHERE relnamespace = 'public'::regnamespace AND"
                    + " relkind <> 'i' ORDER BY 1"))
        .isEqualTo("lögbook\nlögbook_id_seq");
    assertThat(target("part", "SELECT count(*) FROM \"lögbook\"")).isEqualTo("2");
  }

  @Test
  void routinesThatWouldFailBlockTheImport() throws Exception {
    source.sql("massif", "CREATE DATABASE code");
    source.load("code", "routines.sql");
    List<String> faulty =
        source
            .sql(
                "code",
                """
                SELECT name FROM (SELECT proname FROM pg_proc UNION SELECT typname FROM pg_type
                  UNION SELECT polname FROM pg_policy UNION SELECT tgname FROM pg_trigger) o (name)
                WHERE name LIKE 'bad%'\
                """)
            .lines()
            .toList();

    Program.Result result = run("code", "--check");

    String blockers = String.join("\n", blockers(result));
    assertThat(faulty).hasSize(version == 18 ? 24 : 4);
    assertThat(blockers)
        .contains(faulty)
        .contains("line 3: IF rare THEN RETURN pg_last_committed_xact(); END IF;")
        .contains("line 6: taken text DEFAULT pg_last_committed_xact()")
        .doesNotContain("late_");
    assertThat(result.out())
        .contains("only a call knows", "public.late_polymorphic", "public.late_temporary")
        .doesNotContainPattern("- public.fine_|knows: .*fine_");
  }

  @Test
  void whatAFutureVersionAddsToItsCatalogBlocksTheImport() throws Exception {
    source.sql("massif", "CREATE DATABASE future");
    source.sql(
        "future",
        """
        CREATE TABLE t (id int PRIMARY KEY); CREATE POLICY plain ON t; CREATE POLICY marked ON t;
        CREATE TABLE u (id int PRIMARY KEY REFERENCES t);
        SET allow_system_table_mods = on;
        ALTER TABLE pg_policy ADD polmasks bool; UPDATE pg_policy SET polmasks = false;
        CREATE TABLE pg_catalog.pg_graph (graphrelid oid); INSERT INTO pg_graph VALUES (1259)\
        """);
    run("future", "--check").succeeded();

    source.sql(
        "future",
        "UPDATE pg_policy SET polmasks = polname = 'marked'; INSERT INTO pg_graph VALUES"
            + " ('t'::regclass)");
    assertThat(blockers(run("future", "--check")))
        .satisfiesExactly(
            it -> assertThat(it).contains("catalog pg_graph has rows"),
            it -> assertThat(it).contains("marked of public.t", "pg_policy.polmasks is 'true'"));
    assertThat(blockers(run("future", "--check", "--exclude-table=t")).getFirst())
        .contains("table public.u has a foreign key to public.t");
    run("future", "--check", "--exclude-table=t", "--exclude-table=u").succeeded();
  }

  @Test
  void aTargetAt18GivesMaintainOnlyToThoseWhoHadIt() throws Exception {
    source.sql("massif", "CREATE DATABASE tended");
    source.sql(
        "tended",
        """
        CREATE TABLE old (id int PRIMARY KEY); GRANT ALL ON old TO PUBLIC;
        ALTER DEFAULT PRIVILEGES GRANT ALL ON TABLES TO PUBLIC\
        """);
    atVersion18(() -> {
      run("tended", "--cut-over").succeeded();
      target("tended", "CREATE TABLE fresh ()");
      assertThat(
              target(
                  "tended",
                  "SELECT has_table_privilege('public', 'old', 'MAINTAIN'),"
                      + " has_table_privilege('public', 'fresh', 'MAINTAIN')"))
          .isEqualTo(version >= 17 ? "t|t" : "f|f");
    });
  }

  /// Runs part of a test with a target of its own, which reports version 18.
  void atVersion18(ThrowableAssert.ThrowingCallable test) throws SQLException {
    EmbeddedCluster usual = cluster;
    try (EmbeddedCluster newer = EmbeddedCluster.start(1, 0, 0, null)) {
      cluster = newer;
      target("massif", PostgresVersion.V18.statement());
      assertThatCode(test).doesNotThrowAnyException();
    } finally {
      cluster = usual;
    }
  }

  static List<String> blockers(Program.Result result) {
    assertThat(result.failed(1)).contains(BLOCKERS);
    return result.out().substring(result.out().indexOf(BLOCKERS)).lines().skip(1).toList();
  }

  String target(String database, String sql) throws SQLException {
    return ImportSource.sql(cluster.sqlPort(0), database, sql);
  }

  List<String> arguments(String database, String... options) {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                source.url(database),
                source.dumpOption(),
                "-h",
                "127.0.0.1:" + cluster.sqlPort(0)));
    arguments.addAll(List.of(options));
    return arguments;
  }

  Program.Result run(String database, String... options) {
    return run(new ByteArrayOutputStream(), database, options);
  }

  Program.Result run(ByteArrayOutputStream out, String database, String... options) {
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int status =
        Import.run(
            arguments(database, options),
            new Import.Surroundings(ImportSource.ENVIRONMENT, out, errors, Prompter.NOBODY, false));
    return new Program.Result(status, out.toString(UTF_8), errors.toString(UTF_8));
  }
}
