package io.massifdb.distribution.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.server.process.NodeProcess;
import io.massifdb.shell.Shell;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The shell before a server that goes on presenting a revoked certificate.
@Tag("slow")
class RevokedServerTest {
  @TempDir Path folder;

  @Test
  void theShellRefusesOnlyAServerThatItsListNames() throws IOException {
    try (NodeProcess node = SecureNode.start(folder)) {
      Path certs = folder.resolve("certs");
      Path client = Files.createDirectory(folder.resolve("client"));
      Files.copy(certs.resolve("ca.crt"), client.resolve("ca.crt"));
      Files.copy(certs.resolve("ca.key"), client.resolve("ca.key"));
      String url =
          "jdbc:massif://%s/massif?password=%s"
              .formatted(
                  node.sqlAddress(),
                  URLEncoder.encode(SecureNode.PASSWORD, StandardCharsets.UTF_8));
      List<String> shell =
          List.of("--url", url, "--certs", client.toString(), "-wqc", "DISCARD ALL");

      SecureNode.massif("cert", "revoke", "--certs", client.toString(), "--serial", "01");
      assertThat(Shell.run(shell)).isZero();
      SecureNode.massif("cert", "revoke", "--certs", client.toString(), certs + "/node.crt");
      assertThat(Shell.run(shell)).isOne();
    }
  }
}
