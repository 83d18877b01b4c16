package io.massifdb.distribution.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.rangestore.replication.LeaseSettings;
import io.massifdb.server.Main;
import io.massifdb.server.configuration.NodeConfiguration;
import io.massifdb.server.embedded.FreePorts;
import io.massifdb.server.login.LoginSettings;
import io.massifdb.server.memory.ProcessMemory;
import io.massifdb.server.process.NodeProcess;
import io.massifdb.server.security.Certificates;
import io.massifdb.sqlengine.state.audit.AuditSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// A cluster of one node with TLS and passwords, in this process.
final class SecureNode {
  static final String PASSWORD = "open sesame";

  private SecureNode() {}

  /// Returns when the node serves SQL.
  static NodeProcess start(Path folder) throws IOException {
    Path certs = folder.resolve("certs");
    massif("cert", "create-ca", "--certs", certs.toString());
    massif("cert", "create-node", "127.0.0.1", "--certs", certs.toString());
    List<String> rpc = FreePorts.addresses(1);
    NodeProcess node =
        NodeProcess.start(
            new NodeConfiguration(
                folder.resolve("data"),
                "127.0.0.1:0",
                rpc.getFirst(),
                "127.0.0.1:0",
                rpc,
                /* trust= */ false,
                new Certificates(certs),
                NodeConfiguration.RANGE_SPLIT_BYTES,
                NodeConfiguration.GC_TTL,
                NodeConfiguration.DEAD_AFTER,
                LeaseSettings.DEFAULT,
                /* acceptsClock= */ true,
                ProcessMemory.ofThisProcess().sharedWithApplication(4),
                LoginSettings.DEFAULT,
                AuditSettings.DEFAULT));
    node.initialise(PASSWORD);
    node.ready().join();
    return node;
  }

  static void massif(String... arguments) {
    assertThat(Main.commandLine(Map.of()).execute(arguments)).isZero();
  }
}
