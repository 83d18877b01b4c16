package io.massifdb.sqltests.subscription;

import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.sqltests.TestCluster;
import io.massifdb.sqltests.changefeed.LaunchedDemo;
import io.massifdb.testkit.ThrowawayPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// MassifDB and PostgreSQL end alike as subscribers of one publisher, for generated cases.
///
/// | property | meaning |
/// |---|---|
/// | `massif.fuzz.seed` | the seed of the first case; each further case takes the next number |
/// | `massif.fuzz.minutes` | how long it begins new cases; without it, it plays one |
/// | `massif.postgres` | the version of PostgreSQL, 15 or 18, which MassifDB then reports too |
/// | `massif.launcher` | the `massif` script of another build, in place of this build |
/// | `massif.port` | the port of a MassifDB on this machine, in place of this build |
@Tag("slow")
class SubscriberComparisonTest {
  private static final int VERSION = Integer.getInteger("massif.postgres", 15);

  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  @Test
  @Timeout(value = 1, unit = TimeUnit.DAYS) // each wait within a case has its own limit
  void bothSubscribersEndAlike(@TempDir Path folder) throws Exception {
    long first = Long.getLong("massif.fuzz.seed", 1);
    double minutes = Double.parseDouble(System.getProperty("massif.fuzz.minutes", "0"));
    String launcher = System.getProperty("massif.launcher");
    List<String> differences = new ArrayList<>();
    try (ThrowawayPostgres postgres = ThrowawayPostgres.start(VERSION).orElse(null);
        LaunchedDemo demo =
            launcher == null ? null : LaunchedDemo.start(launcher, folder.resolve("log"))) {
      assumeTrue(postgres != null, "SKIPPED: needs PostgreSQL " + VERSION);
      configure(postgres);
      int port =
          demo != null
              ? demo.port()
              : Integer.getInteger("massif.port", CLUSTER.running().sqlPort(0));
      long end = System.nanoTime() + (long) (minutes * 60e9);
      long seed = first;
      int stopped = 0;
      do {
        SubscriberCase played = SubscriberGenerator.generate(seed++, VERSION >= 18);
        List<String> found;
        try (var comparison =
            new SubscriberComparison(played, "127.0.0.1:" + port, postgres.port())) {
          found = comparison.play();
          stopped += comparison.hasStopped() ? 1 : 0;
        } catch (SQLException | AssertionError e) {
          found = List.of("the case fails: " + e);
        }
        if (!found.isEmpty()) {
          differences.add(report(played, String.join("\n", found)));
        }
      } while (System.nanoTime() - end < 0);
      System.out.printf(
          "seeds %d to %d: %d differ, and a conflict ends %d on PostgreSQL%n",
          first, seed - 1, differences.size(), stopped);
    }
    assertThat(differences).isEmpty();
  }

  private static void configure(ThrowawayPostgres postgres) throws SQLException {
    try (Connection admin =
        SubscriberComparison.connect("127.0.0.1:" + postgres.port(), "massif")) {
      run(
          admin,
          "ALTER SYSTEM SET wal_level = logical",
          "ALTER SYSTEM SET wal_retrieve_retry_interval = 10",
          "ALTER SYSTEM SET max_sync_workers_per_subscription = 3");
    }
    postgres.kill();
    postgres.restart();
  }

  /// Prints the difference at once, and returns its first line.
  private static String report(SubscriberCase played, String difference) throws Exception {
    Path script = Path.of("target", "subscriber-" + played.seed() + ".sql").toAbsolutePath();
    Files.createDirectories(script.getParent());
    Files.writeString(script, played.script());
    System.out.printf(
        "seed %d: %s%n  Play it again with -Dmassif.fuzz.seed=%d, or with psql from %s%n",
        played.seed(), difference, played.seed(), script);
    return "seed " + played.seed() + ": " + difference.lines().findFirst().orElseThrow();
  }
}
