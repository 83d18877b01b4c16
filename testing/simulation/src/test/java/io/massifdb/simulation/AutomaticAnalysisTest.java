package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.server.node.NodeSettings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A table is analysed after changes to 50 rows and a tenth of it, whichever nodes made them.
@Tag("slow")
class AutomaticAnalysisTest {
  private static final Duration ROUND = Duration.ofSeconds(32);
  private static final String KNOWN_ROWS =
      "SELECT reltuples::int FROM pg_class WHERE relname IN ('by_one', 'by_all') ORDER BY relname"
          + " DESC";

  private final ThreeSessions s = new ThreeSessions(new ScriptedCluster(3, NodeSettings.DEFAULT));

  private static void insert(ThreeSessions.Client client, String table, int from, int to) {
    client.run(
        "INSERT INTO %s SELECT i, i, 'same' FROM generate_series(%d, %d) i"
            .formatted(table, from, to));
  }

  @Test
  void smallTablesAreAnalysedAndCachedPlansFollow() {
    s.play(() -> {
      for (String table : List.of("by_one", "by_all")) {
        s.a.run(
            "CREATE TABLE "
                + table
                + " (realm int, id int, mail text, note text, PRIMARY KEY (realm, id))",
            "CREATE INDEX " + table + "_mail ON " + table + " (mail)");
      }
      s.b.run("PREPARE find AS SELECT * FROM by_one WHERE realm = $1 AND mail = $2");
      insert(s.a, "by_one", 1, 50);
      insert(s.a, "by_all", 1, 16);
      insert(s.b, "by_all", 17, 33);
      insert(s.c, "by_all", 34, 50);
      s.world.sleep(ROUND);
      assertThat(s.c.rows(KNOWN_ROWS)).containsExactly("-1", "-1");
      assertThat(s.b.rows("EXPLAIN EXECUTE find (1, 'same')")).anyMatch(it -> it.contains("_mail"));

      insert(s.a, "by_one", 51, 100);
      insert(s.a, "by_all", 51, 51);
      s.world.sleep(ROUND);
      assertThat(s.c.rows(KNOWN_ROWS)).containsExactly("100", "51");
      assertThat(s.b.rows("EXPLAIN EXECUTE find (1, 'same')"))
          .noneMatch(it -> it.contains("_mail"));

      insert(s.a, "by_one", 101, 160);
      s.world.sleep(ROUND);
      assertThat(s.c.rows(KNOWN_ROWS)).containsExactly("100", "51");
      insert(s.a, "by_one", 161, 161);
      s.world.sleep(ROUND);
      assertThat(s.c.rows(KNOWN_ROWS)).containsExactly("161", "51");
    });
  }
}
