package io.massifdb.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.log.JavaLogging;
import io.massifdb.server.log.LineFormat;
import io.massifdb.server.log.LogLevels;
import io.massifdb.server.log.ProcessLog;
import java.nio.file.Path;
import java.time.Duration;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/// The log of a whole process, which therefore runs in a JVM of its own.
class LogbackSetupTest {
  @Test
  void entriesFollowTheLevelsAndTheFormat(@TempDir Path directory) throws Exception {
    String option = "-Djava.util.logging.config.class=" + JavaLogging.class.getName();
    ChildJvm child = ChildJvm.run(Logging.class, directory, Duration.ofMinutes(1), option);
    assertThat(child.output().replaceAll("\\d{4}-[\\d:.T-]+Z ?|\t\tat .*\n", ""))
        .isEqualTo(
            """
            WARN Topology before SLF4J is used
            WARN SplitQueue failed for alice
            \tjava.lang.IllegalStateException: alice
            DEBUG BackupJob by its package
            DEBUG Topology through java.util.logging
            DEBUG SplitQueue by the general level
            {"time":"","level":"ERROR","logger":"io.massifdb.rangestore.SplitQueue",\
            "message":"rows=7","fields":{"rows":7}}
            recent:
            WARN Topology before SLF4J is used
            INFO SplitQueue only kept: ?
            WARN SplitQueue failed for ?
            \tjava.lang.IllegalStateException
            ERROR SplitQueue rows=7
            """);
  }

  static final class Logging {
    static void main() {
      Logger driver = Logger.getLogger("io.massifdb.jdbc.Topology");
      driver.warning("before SLF4J is used");
      var splits = LoggerFactory.getLogger("io.massifdb.rangestore.SplitQueue");
      var backups = LoggerFactory.getLogger("io.massifdb.backup.export.BackupJob");
      var library = LoggerFactory.getLogger("org.apache.calcite.Planner");
      splits.info("only kept: {}", "alice");
      splits.warn("failed for {}", "alice", new IllegalStateException("alice"));
      library.info("hidden");

      ProcessLog.configure(LogLevels.parse("backup=debug,jdbc=debug"), LineFormat.TEXT);
      backups.debug("by its package");
      driver.fine("through java.util.logging");
      splits.debug("hidden");

      ProcessLog.configure(LogLevels.parse("debug"), LineFormat.TEXT);
      splits.debug("by the general level");
      library.debug("hidden");

      ProcessLog.configure(LogLevels.parse("error"), LineFormat.JSON);
      if (backups.isDebugEnabled() || driver.isLoggable(java.util.logging.Level.FINE)) {
        splits.error("an earlier level is still set");
      }
      splits.error("rows={}", 7);
      System.err.print("recent:\n" + ProcessLog.recent());
    }
  }
}
