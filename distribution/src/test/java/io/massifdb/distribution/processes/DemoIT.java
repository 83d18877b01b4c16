package io.massifdb.distribution.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.harness.Ports;
import io.massifdb.distribution.harness.Program;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The first command of the README.
class DemoIT {
  @TempDir private Path directory;

  @Test
  void printsTheAnswer() throws Exception {
    assertThat(demo("-e", "SELECT 6 * 7 AS answer").succeeded()).contains("42");
  }

  @Test
  void wrongSqlEndsWith1() throws Exception {
    assertThat(demo("-e", "SELECT nothing FROM nowhere").failed(1))
        .contains("relation \"nowhere\" does not exist");
  }

  @Test
  void badUsageEndsWith2() throws Exception {
    assertThat(demo("--no-such-option", "1").failed(2)).contains("--no-such-option");
  }

  private Program.Result demo(String option, String value) throws Exception {
    int port = Ports.reserve(6);
    return Program.run(
        directory,
        Map.of(),
        Program.MASSIF,
        "demo",
        "--sql-port",
        "" + port,
        "--http-port",
        "" + (port + 3),
        option,
        value);
  }
}
