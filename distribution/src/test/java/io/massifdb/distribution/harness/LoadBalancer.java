package io.massifdb.distribution.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// HAProxy with the file that users get, `deploy/haproxy.cfg`, in front of three nodes on loopback.
public final class LoadBalancer {
  private LoadBalancer() {}

  /// Starts it without waiting. The test need not run as root.
  ///
  /// @param authority the certificate of the cluster's authority, or null if it has none
  public static Program start(Cluster cluster, int port, @Nullable Path authority)
      throws IOException {
    String text =
        Files.readString(Path.of("../deploy/haproxy.cfg"))
            .replaceAll("(?m)^ +(user|group) haproxy\n", "")
            .replace("bind :7432", "bind " + Cluster.HOST + ":" + port);
    text =
        authority == null
            ? text.replaceAll("(?m)^ +default-server check-ssl .*\n", "")
            : text.replace("/etc/haproxy/massif-ca.crt", authority.toString());
    for (int node : Cluster.FOUNDERS) {
      text =
          text.replace(
              "db%d.example.com:7432".formatted(node),
              "%s:%d port %d"
                  .formatted(Cluster.HOST, cluster.sqlPort(node), cluster.httpPort(node)));
    }
    assertThat(text).doesNotContain("example.com", ":7432\n");
    Path file = Files.writeString(cluster.directory().resolve("haproxy.cfg"), text);
    return new Program(
        cluster.directory(), Map.of(), List.of("haproxy", "-db", "-f", file.toString()));
  }
}
