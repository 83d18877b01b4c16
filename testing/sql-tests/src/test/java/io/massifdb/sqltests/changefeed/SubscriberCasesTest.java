package io.massifdb.sqltests.changefeed;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static io.massifdb.testkit.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.sqltests.TestCluster;
import io.massifdb.testkit.ThrowawayPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// A real PostgreSQL 15 subscriber ends with the publisher's rows.
@Timeout(120)
@Tag("slow")
class SubscriberCasesTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  @TempDir Path backups;

  /// See `replication/subscribed.sql`.
  private record Case(String name, String publication, List<String> lines) {}

  @Test
  void theSubscriberEndsWithThePublishersRows() throws Exception {
    try (ThrowawayPostgres postgres = ThrowawayPostgres.start().orElse(null)) {
      assumeTrue(postgres != null, "SKIPPED: needs PostgreSQL 15");
      try (Connection publisher = CLUSTER.connect(0);
          Connection subscriber =
              DriverManager.getConnection(
                  "jdbc:postgresql://127.0.0.1:" + postgres.port() + "/massif", "massif", "")) {
        List<Case> cases = cases();
        subscribe(cases, publisher, subscriber);
        for (Case each : cases) {
          play(each, publisher, subscriber);
        }
      }
    }
  }

  /// Copies a table with policies as the manual's role, and then adds the empty tables.
  private static void subscribe(List<Case> cases, Connection publisher, Connection subscriber)
      throws Exception {
    run(subscriber, "ALTER SYSTEM SET wal_retrieve_retry_interval = 50", "SELECT pg_reload_conf()");
    run(subscriber, "CREATE TABLE done (name text)");
    run(
        publisher,
        "SET CLUSTER SETTING changes.lag = '50ms'",
        "CREATE TABLE done AS SELECT 'copy' AS name",
        "ALTER TABLE done ENABLE ROW LEVEL SECURITY",
        "CREATE PUBLICATION progress FOR TABLE done",
        "CREATE ROLE streamer LOGIN REPLICATION BYPASSRLS",
        "GRANT SELECT ON done TO streamer");
    for (Case each : cases) {
      for (Connection side : List.of(publisher, subscriber)) {
        run(
            side,
            "CREATE SCHEMA " + each.name(),
            "SET search_path = " + each.name(),
            each.lines().getFirst());
      }
      run(publisher, "CREATE PUBLICATION " + each.name() + " " + each.publication());
    }
    run(
        subscriber,
        "CREATE SUBSCRIPTION s CONNECTION 'host=127.0.0.1 port=%d user=streamer dbname=massif' PUBLICATION progress WITH (disable_on_error)"
            .formatted(CLUSTER.running().sqlPort(0)));
    awaitApplied("copy", subscriber);
    run(
        subscriber,
        "ALTER SUBSCRIPTION s ADD PUBLICATION %s WITH (copy_data = false)"
            .formatted(cases.stream().map(Case::name).collect(Collectors.joining(", "))));
    // The old worker streams without the new publications until it notices the change, and may
    // confirm a position behind their rows. It exits before it applies this row.
    run(publisher, "INSERT INTO public.done VALUES ('restart')");
    awaitApplied("restart", subscriber);
  }

  private void play(Case each, Connection publisher, Connection subscriber) throws Exception {
    String all = "SELECT * FROM " + each.name() + ".t";
    String expected = all;
    run(publisher, "SET search_path = " + each.name());
    for (String line : each.lines().subList(1, each.lines().size())) {
      if (line.startsWith("->")) {
        expected = line.substring(2);
      } else {
        run(publisher, line.replace("BACKUPS/", backups.toUri().toString()));
      }
    }
    run(publisher, "INSERT INTO public.done VALUES ('" + each.name() + "')");
    awaitApplied(each.name(), subscriber);
    assertThat(digest(subscriber, all))
        .as(each.name())
        .isNotEmpty()
        .isEqualTo(digest(publisher, expected));
  }

  private static List<String> digest(Connection side, String query) throws SQLException {
    return rows(side, query).stream()
        .map(it -> it.length() < 40 ? it : it.substring(0, 20) + it.hashCode())
        .sorted()
        .toList();
  }

  private static void awaitApplied(String name, Connection subscriber) throws SQLException {
    String done = "SELECT name FROM public.done";
    await(name + " is applied", Duration.ofMinutes(2))
        .until(() ->
            rows(subscriber, done).contains(name)
                || rows(subscriber, "SELECT subenabled FROM pg_subscription").contains("f"));
    if (!rows(subscriber, done).contains(name)) {
      String log = "SELECT pg_read_file(current_setting('data_directory') || '/../log')";
      throw new AssertionError(name + " stopped the subscriber: " + rows(subscriber, log));
    }
  }

  private List<Case> cases() throws IOException {
    List<Case> cases = new ArrayList<>();
    try (var script = getClass().getResourceAsStream("/replication/subscribed.sql")) {
      for (String line : new String(script.readAllBytes(), UTF_8).lines().toList()) {
        if (line.startsWith("== ")) {
          String[] words = line.split(" ", 3);
          cases.add(new Case(words[1], words[2], new ArrayList<>()));
        } else if (!line.startsWith("--")) {
          cases.getLast().lines().add(line);
        }
      }
    }
    return cases;
  }
}
