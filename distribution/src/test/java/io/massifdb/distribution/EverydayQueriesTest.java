package io.massifdb.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.sqllogictest.everyday.EverydaySuite;
import io.massifdb.sqllogictest.everyday.NamedQuery;
import io.massifdb.sqllogictest.everyday.QueryFile;
import io.massifdb.sqllogictest.everyday.RowsRead;
import io.massifdb.testkit.ThrowawayPostgres;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The everyday queries at two sizes of the data: they give PostgreSQL's answers, read at most ten
/// times its rows, and do not read more of a larger database unless PostgreSQL does.
///
/// `known-exceptions.txt` lists exactly the queries that still read too much, and
/// `-Dmassif.record=true` writes it again. After a change of the suite,
/// `-Dmassif.record.postgresql=true` records `postgresql.txt` from a PostgreSQL 15 that the test
/// starts.
@Tag("slow")
class EverydayQueriesTest {
  private static final int SMALL = 3;

  /// At this scale the sample of ANALYZE still holds every row, so the plans do not vary by chance.
  private static final int LARGE = 30;

  /// Rows read count as growing when ten times the data takes more than twice the rows and so many
  /// more. A few rows more are chance.
  private static final int GROWTH_SLACK = 100;

  private static final QueryFile SUITE = EverydaySuite.queries();
  private static final Path FOLDER =
      Repository.root().resolve("distribution/src/test/resources/everyday");
  private static final Path RECORDED = FOLDER.resolve("postgresql.txt");
  private static final Path EXCEPTIONS = FOLDER.resolve("known-exceptions.txt");

  private static Map<String, Runs> postgresql;
  private static Map<String, Runs> massif;

  /// @param answer the number of rows and their checksum, or the error
  /// @param plan empty if the run is a recorded one
  private record Run(String answer, long rowsRead, String plan) {}

  private record Runs(Run small, Run large) {
    boolean grows() {
      return large.rowsRead() > 2 * small.rowsRead() + GROWTH_SLACK;
    }
  }

  @BeforeAll
  static void runTheSuite() throws IOException, SQLException {
    if (Boolean.getBoolean("massif.record.postgresql")) {
      recordPostgresql();
    }
    postgresql = new LinkedHashMap<>();
    for (String line : lines(RECORDED)) {
      String[] fields = line.split(" +");
      postgresql.put(
          fields[0],
          new Runs(
              new Run(fields[3], Long.parseLong(fields[1]), ""),
              new Run(fields[4], Long.parseLong(fields[2]), "")));
    }
    assertThat(postgresql.keySet())
        .as("the recorded queries; -Dmassif.record.postgresql=true records them again")
        .containsExactlyElementsOf(SUITE.queries().stream().map(NamedQuery::name).toList());
    try (EmbeddedCluster cluster = EmbeddedCluster.start(1, 0, 0, null)) {
      massif = runAtBothSizes(cluster.sqlPort(0), RowsRead.MASSIF);
    }
  }

  @Test
  void answersAreThoseOfPostgresql() {
    List<String> wrong = new ArrayList<>();
    massif.forEach((name, runs) -> {
      Runs expected = postgresql.get(name);
      if (!answers(runs).equals(answers(expected))) {
        wrong.add(
            "%s: %s instead of %s%n%s"
                .formatted(name, answers(runs), answers(expected), runs.large().plan()));
      }
    });
    assertThat(wrong).isEmpty();
  }

  @Test
  void onlyTheKnownExceptionsReadTooMuch() throws IOException {
    List<String> exceptions = new ArrayList<>();
    for (NamedQuery query : SUITE.queries()) {
      Runs ours = massif.get(query.name());
      Runs theirs = postgresql.get(query.name());
      if (ours.large().rowsRead() > RowsRead.bound(theirs.large().rowsRead())
          || (ours.grows() && !theirs.grows())) {
        exceptions.add(query.name());
        System.out.printf(
            "---- %s reads %d and %d rows, PostgreSQL %d and %d%n%s%n%s%n",
            query.name(),
            ours.small().rowsRead(),
            ours.large().rowsRead(),
            theirs.small().rowsRead(),
            theirs.large().rowsRead(),
            query.sql(),
            ours.large().plan());
      }
    }
    System.out.printf("%d of %d queries read too much%n", exceptions.size(), massif.size());
    if (Boolean.getBoolean("massif.record")) {
      write(
          EXCEPTIONS,
          "The queries that read too many rows. EverydayQueriesTest prints their plans.",
          exceptions);
    }
    assertThat(exceptions)
        .as("the queries that read too much; -Dmassif.record=true writes the list again")
        .containsExactlyInAnyOrderElementsOf(lines(EXCEPTIONS));
  }

  /// The guard would be blind if a range could drop rows without counting them.
  @Test
  void rowsThatAFilterOrAnAggregateConsumesAreCounted() {
    assertThat(massif.get("count_all").large().rowsRead()).isEqualTo(1000 * LARGE);
    assertThat(massif.get("by_unique_key").large().rowsRead()).isEqualTo(1);
  }

  private static void recordPostgresql() throws IOException, SQLException {
    Optional<ThrowawayPostgres> started = ThrowawayPostgres.start();
    assumeTrue(started.isPresent(), "PostgreSQL 15 is not installed");
    List<String> lines = new ArrayList<>();
    try (ThrowawayPostgres postgres = started.orElseThrow()) {
      runAtBothSizes(postgres.port(), RowsRead.POSTGRESQL)
          .forEach((name, runs) ->
              lines.add(
                  "%-36s %6d %6d  %s"
                      .formatted(
                          name, runs.small().rowsRead(), runs.large().rowsRead(), answers(runs))));
    }
    assertThat(lines).noneMatch(line -> line.contains("ERROR"));
    write(
        RECORDED,
        "PostgreSQL 15 at the scales %d and %d: rows read, then answers as rows:checksum."
            .formatted(SMALL, LARGE),
        lines);
  }

  private static Map<String, Runs> runAtBothSizes(int port, RowsRead counter) throws SQLException {
    List<Run> small = runAll(port, counter, SMALL);
    List<Run> large = runAll(port, counter, LARGE);
    Map<String, Runs> runs = new LinkedHashMap<>();
    for (int i = 0; i < small.size(); i++) {
      runs.put(SUITE.queries().get(i).name(), new Runs(small.get(i), large.get(i)));
    }
    return runs;
  }

  private static List<Run> runAll(int port, RowsRead counter, int scale) throws SQLException {
    String url = "jdbc:postgresql://127.0.0.1:" + port + "/massif?preferQueryMode=simple";
    try (Connection connection = DriverManager.getConnection(url, "massif", "")) {
      EverydaySuite.load(connection, scale);
      EverydaySuite.execute(connection, counter.settings());
      EverydaySuite.execute(connection, SUITE.prologue());
      connection.setAutoCommit(false);
      List<Run> runs = new ArrayList<>();
      for (NamedQuery query : SUITE.queries()) {
        runs.add(run(connection, counter, query));
      }
      return runs;
    }
  }

  private static Run run(Connection connection, RowsRead counter, NamedQuery query)
      throws SQLException {
    try {
      EverydaySuite.execute(connection, query.setUp());
      String plan = column(connection, "EXPLAIN " + query.sql());
      long before = Long.parseLong(column(connection, counter.total()));
      List<String> rows = EverydaySuite.answer(connection, query);
      long after = Long.parseLong(column(connection, counter.total()));
      CRC32 checksum = new CRC32();
      checksum.update(String.join("\n", rows).getBytes(StandardCharsets.UTF_8));
      return new Run("%d:%08x".formatted(rows.size(), checksum.getValue()), after - before, plan);
    } catch (SQLException e) {
      return new Run("ERROR " + e.getSQLState() + " " + e.getMessage(), 0, "");
    } finally {
      connection.rollback();
    }
  }

  private static String column(Connection connection, String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return String.join("\n", values);
  }

  private static String answers(Runs runs) {
    return runs.small().answer() + " " + runs.large().answer();
  }

  private static List<String> lines(Path file) {
    return Repository.read(file).lines().filter(line -> !line.startsWith("#")).toList();
  }

  private static void write(Path file, String heading, List<String> lines) throws IOException {
    List<String> all = new ArrayList<>(List.of("# " + heading));
    all.addAll(lines);
    Files.write(file, all);
  }
}
