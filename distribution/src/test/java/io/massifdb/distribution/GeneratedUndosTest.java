package io.massifdb.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.harness.Cluster;
import io.massifdb.fuzzer.cases.Budget;
import io.massifdb.fuzzer.cross.UndoCampaign;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Mistakes in generated schemas of a fixed seed, which RESTORE must undo or name.
///
/// `-Dmassif.fuzz.schemas=K` runs more, and [FuzzedServers] has further properties. They run on an
/// embedded node, unless `-Dmassif.launcher` names the launcher of another build or
/// `-Dmassif.fuzz.url` the JDBC URL of a server on this machine.
@Tag("slow")
class GeneratedUndosTest {
  @RegisterExtension
  static final FuzzedServers SERVERS = new FuzzedServers(1, FuzzedServers.CHOSEN_VERSION);

  @TempDir Path directory;

  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void eachDifferenceIsNamed() throws Exception {
    String url = System.getProperty("massif.fuzz.url");
    String launcher = System.getProperty("massif.launcher");
    if (url != null) {
      playOn(url);
    } else if (launcher != null) {
      try (Cluster node = Cluster.foundedBy(launcher, directory, 1)) {
        playOn(node.url() + "?user=massif");
      }
    } else {
      playOn(SERVERS.massifUrl());
    }
  }

  private void playOn(String url) throws SQLException {
    Long minutes = Long.getLong("massif.fuzz.minutes");
    Map<String, Integer> counts =
        new UndoCampaign(
                SERVERS.pgDump(),
                directory.resolve("backups"),
                Long.getLong("massif.fuzz.seed", 1),
                System.out)
            .run(
                url,
                Integer.getInteger("massif.fuzz.batch", 0),
                new Budget(
                    Integer.getInteger("massif.fuzz.schemas", 3),
                    minutes == null ? null : Duration.ofMinutes(minutes)));
    assertThat(counts.keySet())
        .noneMatch(it -> it.startsWith("DIFFERENT"))
        .anyMatch(it -> it.contains("undone"));
  }
}
