package io.massifdb.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.distribution.harness.Cluster;
import io.massifdb.fuzzer.cross.UndoCampaign;
import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.testkit.ThrowawayPostgres;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Mistakes in generated schemas of a fixed seed, which RESTORE must undo or name.
///
/// `-Dmassif.fuzz.seed=N` chooses other cases, `-Dmassif.fuzz.minutes=M` or
/// `-Dmassif.fuzz.schemas=K` more of them, and `-Dmassif.fuzz.batch=B` the first. They run on an
/// embedded node, unless `-Dmassif.launcher` names the launcher of another build or
/// `-Dmassif.fuzz.url` the JDBC URL of a server on this machine.
@Tag("slow")
class GeneratedUndosTest {
  @TempDir Path directory;

  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void eachDifferenceIsNamed() throws Exception {
    assumeTrue(ThrowawayPostgres.program("pg_dump").isPresent(), "PostgreSQL 15 is not installed");
    String url = System.getProperty("massif.fuzz.url");
    String launcher = System.getProperty("massif.launcher");
    if (url != null) {
      playOn(url);
    } else if (launcher != null) {
      try (Cluster node = Cluster.foundedBy(launcher, directory, 1)) {
        playOn(node.url() + "?user=massif");
      }
    } else {
      try (EmbeddedCluster node = EmbeddedCluster.start(1, 0, 0, null)) {
        playOn("jdbc:massif://127.0.0.1:" + node.sqlPort(0) + "/massif?user=massif");
      }
    }
  }

  private void playOn(String url) throws SQLException {
    Map<String, Integer> counts =
        new UndoCampaign(
                ThrowawayPostgres.program("pg_dump").orElseThrow().toString(),
                directory.resolve("backups"),
                Long.getLong("massif.fuzz.seed", 1),
                System.out)
            .run(
                url,
                Integer.getInteger("massif.fuzz.batch", 0),
                Integer.getInteger("massif.fuzz.schemas", 3),
                Duration.ofMinutes(Long.getLong("massif.fuzz.minutes", 0)));
    assertThat(counts.keySet())
        .noneMatch(it -> it.startsWith("DIFFERENT"))
        .anyMatch(it -> it.contains("undone"));
  }
}
