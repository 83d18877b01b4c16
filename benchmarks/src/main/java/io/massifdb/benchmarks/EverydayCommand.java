package io.massifdb.benchmarks;

import io.massifdb.benchmarks.client.Endpoint;
import io.massifdb.sqllogictest.everyday.EverydaySuite;
import io.massifdb.sqllogictest.everyday.NamedQuery;
import io.massifdb.sqllogictest.everyday.QueryFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `massif workload everyday`: exit code 1 when a query fails or the answers differ.
@Command(
    name = "everyday",
    description = "The everyday queries on MassifDB and PostgreSQL; prints a Markdown table.",
    mixinStandardHelpOptions = true,
    sortOptions = false)
final class EverydayCommand implements Callable<Integer> {
  private static final int SLOW_FACTOR = 5;
  private static final int SLOW_MARGIN_MILLIS = 10;

  @Option(names = "--massif", required = true, paramLabel = "JDBC-URL", description = "MassifDB")
  private String massifUrl = "";

  @Option(
      names = "--postgres",
      required = true,
      paramLabel = "JDBC-URL",
      description = "PostgreSQL")
  private String postgresUrl = "";

  @Option(names = "--user", description = "superuser of both (default ${DEFAULT-VALUE})")
  private String user = "massif";

  @Option(
      names = "--suite",
      paramLabel = "NAME",
      description = "everyday (default), or reports: large joins, and filters on jsonb and ILIKE")
  private QuerySuite suite = QuerySuite.EVERYDAY;

  @Option(names = "--init", description = "drop the suite's schema in both and load it again")
  private boolean init;

  @Option(
      names = "--scale",
      paramLabel = "N",
      description =
          "with --init: units of 1,000 posts or 1,500 order lines, at least 3"
              + " (default ${DEFAULT-VALUE})")
  private int scale = 400;

  @Option(
      names = "--queries",
      paramLabel = "REGEX",
      description = "only the queries in whose name this is found")
  private Pattern names = Pattern.compile("");

  @Option(
      names = "--warm-up",
      paramLabel = "N",
      description = "passes over the queries before those that count (default ${DEFAULT-VALUE})")
  private int warmUp = 20;

  @Option(
      names = "--runs",
      paramLabel = "N",
      description = "passes, of which each query's median counts (default ${DEFAULT-VALUE})")
  private int runs = 11;

  @Option(
      names = "--out",
      paramLabel = "FILE",
      description = "file to which the table goes as well")
  private @Nullable Path out;

  private record Run(double millis, List<String> answer) {}

  /// The times of one query.
  private static final class Times {
    private final NamedQuery query;
    private final double[] postgres;
    private final double[] massif;
    private boolean differs;

    Times(NamedQuery query, int runs) {
      this.query = query;
      this.postgres = new double[runs];
      this.massif = new double[runs];
    }

    double ratio() {
      return median(massif) / median(postgres);
    }

    boolean isSlow() {
      return median(massif) > SLOW_FACTOR * median(postgres) + SLOW_MARGIN_MILLIS;
    }
  }

  @Override
  public Integer call() throws SQLException, IOException {
    QueryFile file = suite.queries();
    if (scale < 3 || warmUp < 0 || runs < 1) {
      System.err.println(
          "massif workload: --scale takes 3 or more, --warm-up 0 or more, --runs 1 or more");
      return 2;
    }
    List<Times> all =
        file.queries().stream()
            .filter(query -> names.matcher(query.name()).find())
            .map(query -> new Times(query, runs))
            .toList();
    if (all.isEmpty()) {
      System.err.println("massif workload: --queries matches no query");
      return 2;
    }
    try (Connection postgres = connect(postgresUrl, file);
        Connection massif = connect(massifUrl, file)) {
      for (int pass = -warmUp; pass < runs; pass++) {
        for (Times times : all) {
          Run expected = run(postgres, times.query);
          Run actual = run(massif, times.query);
          times.differs |= !expected.answer().equals(actual.answer());
          if (pass >= 0) {
            times.postgres[pass] = expected.millis();
            times.massif[pass] = actual.millis();
          }
        }
      }
    }
    String report = report(all);
    System.out.print(report);
    if (out != null) {
      Files.writeString(out, report);
    }
    return all.stream().anyMatch(times -> times.differs) ? 1 : 0;
  }

  private Connection connect(String url, QueryFile file) throws SQLException, IOException {
    Connection connection = Endpoint.of(url, user, List.of()).connect();
    try {
      if (init) {
        suite.load(connection, scale);
        // PostgreSQL's index-only scans need the visibility map.
        EverydaySuite.execute(connection, List.of("VACUUM"));
      }
      EverydaySuite.execute(connection, file.prologue());
      return connection;
    } catch (SQLException e) {
      connection.close();
      throw e;
    }
  }

  private static Run run(Connection connection, NamedQuery query) throws SQLException {
    // A BEGIN of its own, which the driver would send together with the query, is not timed.
    EverydaySuite.execute(connection, List.of("BEGIN"));
    try {
      EverydaySuite.execute(connection, query.setUp());
      long started = System.nanoTime();
      List<String> answer = EverydaySuite.answer(connection, query);
      return new Run((System.nanoTime() - started) / 1e6, answer);
    } catch (SQLException e) {
      throw new SQLException(query.name() + ": " + e.getMessage(), e.getSQLState(), e);
    } finally {
      EverydaySuite.execute(connection, List.of("ROLLBACK"));
    }
  }

  private static String report(List<Times> all) {
    List<String> lines = new ArrayList<>();
    lines.add("| query | PostgreSQL, ms | MassifDB, ms | ratio | |");
    lines.add("|---|--:|--:|--:|---|");
    for (Times times : all) {
      lines.add(
          String.format(
              Locale.ROOT,
              "| %s | %.2f | %.2f | %.2f | %s |",
              times.query.name(),
              median(times.postgres),
              median(times.massif),
              times.ratio(),
              times.differs ? "answers differ" : times.isSlow() ? "slow" : ""));
    }
    double mean = Math.exp(all.stream().mapToDouble(it -> Math.log(it.ratio())).sum() / all.size());
    List<String> slow = all.stream().filter(Times::isSlow).map(it -> it.query.name()).toList();
    lines.add("");
    lines.add(String.format(Locale.ROOT, "Geometric mean of %d ratios: %.2f.", all.size(), mean));
    lines.add(
        "Slow, above %d times PostgreSQL's time plus %d ms: %s."
            .formatted(
                SLOW_FACTOR,
                SLOW_MARGIN_MILLIS,
                slow.isEmpty() ? "none" : slow.size() + " (" + String.join(", ", slow) + ")"));
    return String.join("\n", lines) + "\n";
  }

  private static double median(double[] values) {
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    return sorted[sorted.length / 2];
  }
}
