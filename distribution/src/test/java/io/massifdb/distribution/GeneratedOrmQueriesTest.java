package io.massifdb.distribution;

import static io.massifdb.distribution.FuzzedServers.execute;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.benchmarks.Workload;
import io.massifdb.distribution.FuzzedServers.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// The queries of ORMs on an embedded node and on PostgreSQL: generated ones, those of a file, and
/// those of the benchmark.
///
/// `-Dmassif.fuzz.queries=K` generates more. [FuzzedServers] has further properties.
@Tag("slow")
class GeneratedOrmQueriesTest {
  private static final int READS_TOO_MUCH = 3;

  @RegisterExtension
  static final FuzzedServers SERVERS = new FuzzedServers(1, FuzzedServers.CHOSEN_VERSION);

  @TempDir private Path folder;

  /// Some generated queries still read too much. [EverydayQueriesTest] guards the rows read.
  @Test
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  void generatedQueriesAreAnsweredAsByPostgresql() {
    Report report =
        SERVERS.generate(
            "--orm",
            "--kinds=DIFFERENT",
            "--queries=" + System.getProperty("massif.fuzz.queries", "400"));
    assertThat(report.exit()).as(report.text()).isIn(0, READS_TOO_MUCH);
    assertThat(report.text()).doesNotContain("refused by both with 42");
  }

  @Test
  void aFileIsCheckedForRowsReadAndForAnswers() throws IOException, SQLException {
    String table = "CREATE TABLE t AS SELECT g AS id, g AS v FROM generate_series(1, 5000) g";
    execute(SERVERS.massifUrl(), table, "CREATE INDEX ON t (id)", "ANALYZE t");
    execute(
        SERVERS.postgresUrl(),
        table,
        "CREATE INDEX ON t (id)",
        "CREATE INDEX ON t (v)",
        "ANALYZE t");

    Report good = replay("DELETE FROM t WHERE id = 7;\nSELECT v FROM t\nWHERE id = 7;\n");
    assertThat(good).isEqualTo(new Report(0, "2 queries\n"));

    Report costly =
        replay(
            """
            SET TimeZone = 'UTC';
            -- name: indexed
            SELECT v FROM t WHERE id = 7;
            -- name: scanned
            DELETE FROM t WHERE id = 8;
            SELECT id FROM t WHERE v = 7;
            """);
    assertThat(costly.exit()).isEqualTo(READS_TOO_MUCH);
    assertThat(costly.text())
        .contains("query scanned: reads too much", "PostgreSQL read 1 rows", "using t_v_idx")
        .containsPattern("MassifDB read (4999|5000) rows:\n.*Table Scan on t")
        .doesNotContain("query indexed");

    execute(SERVERS.massifUrl(), "UPDATE t SET v = 0 WHERE id = 7");
    Report wrong = replay("SELECT id FROM t WHERE id IN (6, 7) ORDER BY v;\n");
    assertThat(wrong.exit()).isEqualTo(1);
    assertThat(wrong.text()).contains("query 1: DIFFERENT: order");

    assertThat(replay("-- name: empty\n").exit()).isEqualTo(2);
  }

  @Test
  void aLogIsCheckedAndTiesAreNoDifference() throws IOException, SQLException {
    String table = "CREATE TABLE tied (id serial PRIMARY KEY, v int)";
    execute(SERVERS.massifUrl(), table, "INSERT INTO tied VALUES (12, 0), (11, 0)");
    execute(SERVERS.postgresUrl(), table, "INSERT INTO tied VALUES (12, 0), (11, 0)");
    String log =
        """
        LOG:  execute <unnamed>: SELECT id FROM tied WHERE v = $1 LIMIT 1
        DETAIL:  parameters: $1 = '0'
        LOG:  statement: INSERT INTO tied (v) VALUES (1) RETURNING id
        LOG:  statement: WITH u AS (UPDATE tied SET v = 2) DELETE FROM tied WHERE v = 9 RETURNING *
        """;
    String file = "--query-file=" + Files.writeString(folder.resolve("postgresql.log"), log);

    Report tied = SERVERS.fuzz(file, "--log-format");
    assertThat(tied.exit()).as(tied.text()).isZero();
    assertThat(tied.text()).contains("3 queries", "allowed: ties in ORDER BY or LIMIT: 1");

    execute(SERVERS.massifUrl(), "UPDATE tied SET id = 10 WHERE id = 11");
    assertThat(SERVERS.fuzz(file, "--log-format").text()).contains("query 1: DIFFERENT: rows");
    assertThat(replay("-- Nothing.\n").exit()).isEqualTo(2);
  }

  /// Rails asks so whether a type can be compared without regard to case.
  @Test
  void anArrayConstructorBuildsAVector() throws IOException {
    Report report =
        replay(
            """
            SELECT proname FROM pg_proc
            WHERE proname = 'lower' AND proargtypes = ARRAY['text'::regtype]::oidvector;
            SELECT proname FROM pg_proc JOIN pg_cast ON ARRAY[casttarget]::oidvector = proargtypes
            WHERE proname = 'lower' AND castsource = 'varchar(255)'::regtype;
            SELECT ARRAY[1, '2']::int2vector::text, pg_typeof(ARRAY[23, 25]::oidvector)::text;
            SELECT '{1}'::oid[]::oidvector;
            """);
    assertThat(report).isEqualTo(new Report(0, "4 queries\n  refused by both with 42846: 1\n"));
  }

  @Test
  void theBenchmarkTimesQueriesAndComparesTheirAnswers() throws IOException, SQLException {
    Path table = folder.resolve("table.md");
    assertThat(benchmark("--init", "--scale=3", "--out=" + table)).isZero();
    assertThat(Files.readString(table))
        .containsPattern("\\| page_newest \\| [\\d.]+ \\| [\\d.]+ \\| [\\d.]+ \\|")
        .contains("| update_page |", "Geometric mean of 2 ratios");

    execute(SERVERS.massifUrl(), "UPDATE everyday.post SET title = 'changed' WHERE id = 3000");
    assertThat(benchmark("--out=" + table)).isEqualTo(1);
    assertThat(Files.readString(table)).containsOnlyOnce("answers differ");
  }

  private static int benchmark(String... options) {
    List<String> arguments = new ArrayList<>();
    arguments.addAll(
        List.of("everyday", "--massif", SERVERS.massifUrl(), "--postgres", SERVERS.postgresUrl()));
    arguments.addAll(List.of("--queries=^(page_newest|update_page)$", "--warm-up=1", "--runs=3"));
    arguments.addAll(List.of(options));
    return Workload.run(arguments.toArray(String[]::new));
  }

  private Report replay(String queries) throws IOException {
    return SERVERS.fuzz(
        "--query-file=" + Files.writeString(folder.resolve("queries.sql"), queries));
  }
}
