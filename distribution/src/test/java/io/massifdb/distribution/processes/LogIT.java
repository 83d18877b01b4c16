package io.massifdb.distribution.processes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.harness.Cluster;
import io.massifdb.distribution.harness.Program;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// The log of a node that the launcher has started, and what a bundle keeps of it.
class LogIT {
  @Test
  void isJsonAndReachesTheBundleWithoutUserData(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
    try (Cluster one = new Cluster(directory, Map.of());
        Program node =
            new Program(
                directory,
                Map.of("MASSIF_LOG", "DEBUG", "MASSIF_LOG_FORMAT", "json"),
                List.of(
                    Program.MASSIF,
                    "start",
                    "--data=" + one.data(1),
                    "--sql=" + one.sqlPort(1),
                    "--rpc=" + one.rpcPort(1),
                    "--http=" + one.httpPort(1),
                    "--log-min-duration-statement=0"))) {
      one.await("ready", Duration.ofSeconds(90), () -> node.log().contains("ready node=1"));
      one.query(1, "SELECT 'private\nline'");
      Path bundle = directory.resolve("bundle.zip");
      one.massif("debug", "bundle", bundle.toString(), "--rpc", one.rpc(1)).succeeded();

      assertThat(node.log().lines().skip(1))
          .allMatch(line -> line.matches("\\{\"time\":.*}"))
          .anyMatch(line -> line.contains("\"level\":\"DEBUG\""))
          .anyMatch(line -> line.contains("\"statement\":\"SELECT 'private\\nline'\""));
      try (ZipFile zip = new ZipFile(bundle.toFile())) {
        assertThat(text(zip, "node1/log.txt"))
            .contains("memory budget: heap ", "sqlstate=00000", "statement=?")
            .doesNotContain("private");
      }
    }
  }

  private static String text(ZipFile zip, String name) throws Exception {
    return new String(zip.getInputStream(zip.getEntry(name)).readAllBytes(), UTF_8);
  }
}
