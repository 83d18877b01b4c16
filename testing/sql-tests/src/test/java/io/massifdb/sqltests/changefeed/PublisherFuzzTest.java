package io.massifdb.sqltests.changefeed;

import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.sqltests.TestCluster;
import io.massifdb.sqltests.changefeed.History.Kind;
import io.massifdb.sqltests.changefeed.History.Step;
import io.massifdb.testkit.ThrowawayPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Plays generated histories here and on PostgreSQL, and compares their [PublishedHistory]. A
/// history that differs is shrunk, and written to `target/histories` as a script for psql. Those of
/// even seeds run here with a `default_tenant_group`.
///
/// | property | meaning |
/// |---|---|
/// | `massif.fuzz.seed` | the seed of the first history; the others count up from it |
/// | `massif.fuzz.minutes` | how long to play; without it, a few histories |
/// | `massif.fuzz.shrink` | the seconds to spend on shrinking each difference |
/// | `massif.port` | a running MassifDB on the loopback address, in place of this build |
/// | `massif.postgres` | the version of PostgreSQL, 15 or 18, which MassifDB then reports too |
/// | `massif.launcher` | the `massif` script of another build, in place of this build |
@Tag("slow")
class PublisherFuzzTest {
  private static final long SEED = Long.getLong("massif.fuzz.seed", 1);
  private static final double MINUTES =
      Double.parseDouble(System.getProperty("massif.fuzz.minutes", "0"));
  private static final Duration SHRINKING =
      Duration.ofSeconds(Integer.getInteger("massif.fuzz.shrink", 30));
  private static final int VERSION = Integer.getInteger("massif.postgres", 15);
  private static final int HISTORIES_MIN = 3;
  private static final int EPISODES = 15;

  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private int postgresPort;
  private int massifPort;
  private long changes;
  private boolean grouped;

  /// @param part of the [PublishedHistory]
  private record Difference(History history, String part, String text) {}

  @Test
  void theMessagesAreThoseOfPostgresql(@TempDir Path folder) throws Exception {
    String launcher = System.getProperty("massif.launcher");
    try (ThrowawayPostgres postgres = ThrowawayPostgres.start(VERSION).orElse(null);
        LaunchedDemo demo =
            launcher == null ? null : LaunchedDemo.start(launcher, folder.resolve("log"))) {
      assumeTrue(postgres != null, "SKIPPED: needs PostgreSQL " + VERSION);
      postgresPort = postgres.port();
      massifPort =
          demo != null
              ? demo.port()
              : Integer.getInteger("massif.port", CLUSTER.running().sqlPort(0));
      try (Connection admin = PublishedHistory.connect(postgresPort, "massif")) {
        run(admin, "ALTER SYSTEM SET wal_level = logical", "CHECKPOINT");
      }
      if (VERSION >= 18) {
        try (Connection admin = PublishedHistory.connect(massifPort, "massif")) {
          run(admin, "SET CLUSTER SETTING sql.postgresql_version = '18'");
        }
      }
      postgres.kill();
      postgres.restart();
      assertThat(differingSeeds()).as("seeds whose histories differ").isEmpty();
      assertThat(changes).isPositive();
    }
  }

  private List<Long> differingSeeds() throws SQLException, IOException {
    Instant end = Instant.now().plusMillis((long) (MINUTES * 60_000));
    List<Long> differing = new ArrayList<>();
    long seed = SEED;
    for (; seed < SEED + HISTORIES_MIN || Instant.now().isBefore(end); seed++) {
      // Another build may have no tenant groups.
      grouped = seed % 2 == 0 && System.getProperty("massif.launcher") == null;
      Difference difference =
          compare(
              HistoryGenerator.generate(
                  seed, HistoryGenerator.Scope.SCHEMA, EPISODES, VERSION >= 18));
      if (difference != null) {
        differing.add(seed);
        report(seed, shrunk(difference));
      }
    }
    System.out.printf(
        "seeds %d to %d: %d changes compared, %d histories differ%n",
        SEED, seed - 1, changes, differing.size());
    return differing;
  }

  private @Nullable Difference compare(History history) throws SQLException {
    var expected = PublishedHistory.play(history, postgresPort, false).parts();
    var actual = PublishedHistory.play(history, massifPort, grouped).parts();
    for (var part : expected.entrySet()) {
      List<String> left = part.getValue();
      List<String> right = actual.getOrDefault(part.getKey(), List.of());
      if (!left.equals(right)) {
        int at = 0;
        while (at < Math.min(left.size(), right.size()) && left.get(at).equals(right.get(at))) {
          at++;
        }
        return new Difference(
            history,
            part.getKey(),
            lines("both:      ", left, Math.max(0, at - 3), at)
                + lines("PostgreSQL:", left, at, at + 3)
                + lines("MassifDB:  ", right, at, at + 3));
      }
      changes += left.stream().filter(it -> it.matches("[IUD] .*|T\\d .*")).count();
    }
    return null;
  }

  private static String lines(String side, List<String> all, int from, int to) {
    return all.subList(from, Math.min(to, all.size())).stream()
        .map(it -> "  %s %s%n".formatted(side, it.replaceAll("(\\w{12})\\w{20,}", "$1...")))
        .collect(Collectors.joining());
  }

  /// Leaves out ever smaller runs of statements while the same part differs.
  private Difference shrunk(Difference found) throws SQLException {
    Instant end = Instant.now().plus(SHRINKING);
    Difference smallest = found;
    for (int size = statements(found.history()) / 2; size > 0; size /= 2) {
      for (int to = statements(smallest.history());
          to > 0 && Instant.now().isBefore(end);
          to -= size) {
        Difference smaller = compare(without(smallest.history(), to - size, to));
        if (smaller != null && smaller.part().equals(found.part())) {
          smallest = smaller;
        }
      }
    }
    return smallest;
  }

  private static int statements(History history) {
    return (int)
        history.transactions().stream()
            .flatMap(List::stream)
            .filter(it -> it.kind() != Kind.CONTROL)
            .count();
  }

  /// Counts as [#statements] does, so blocks and savepoints stay whole.
  private static History without(History history, int from, int to) {
    List<List<Step>> transactions = new ArrayList<>();
    int index = 0;
    for (List<Step> transaction : history.transactions()) {
      List<Step> kept = new ArrayList<>();
      for (Step step : transaction) {
        if (step.kind() == Kind.CONTROL || index < from || index >= to) {
          kept.add(step);
        }
        index += step.kind() == Kind.CONTROL ? 0 : 1;
      }
      if (kept.stream().anyMatch(it -> it.kind() != Kind.CONTROL)) {
        transactions.add(kept);
      }
    }
    return history.with(transactions);
  }

  private static void report(long seed, Difference difference) throws IOException {
    Path script = Files.createDirectories(Path.of("target/histories")).resolve(seed + ".sql");
    Files.writeString(script, difference.history().script());
    System.out.printf(
        "seed %d: the %s differ; replay %s%n%s",
        seed, difference.part(), script.toAbsolutePath(), difference.text());
    if (statements(difference.history()) <= EPISODES) {
      difference.history().transactions().stream()
          .flatMap(List::stream)
          .forEach(step -> System.out.println("    " + step.sql() + ";"));
    }
  }
}
