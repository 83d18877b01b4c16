package io.massifdb.server;

import static io.massifdb.testkit.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The `preStop` hook of the Kubernetes manifest, as the kubelet would run it beside a node.
@Tag("slow")
class RolloutTest {
  private static final Path MANIFEST = Path.of("../deploy/kubernetes/statefulset.yaml");

  @Test
  void aPodStaysWhileAMajorityDependsOnIt(@TempDir Path directory) throws Throwable {
    try (TestNodes nodes = new TestNodes(directory, 3).found()) {
      eventually(() -> assertThat(spare(nodes, 1)).isEqualTo(200));
      nodes.node(2).directory().drain(true);
      eventually(() -> assertThat(spare(nodes, 1)).isEqualTo(503));
      nodes.node(2).directory().drain(false);
      eventually(() -> assertThat(spare(nodes, 1)).isEqualTo(200));

      nodes.process(3).close();
      eventually(() -> assertThat(spare(nodes, 1)).isEqualTo(503));
      Process hook = new ProcessBuilder("bash", "-c", preStop(nodes, 1)).inheritIO().start();
      try {
        nodes.start(3);
        // The hook alone takes five seconds, and node 3 is cold for twenty.
        assertThat(hook.waitFor(7, TimeUnit.SECONDS)).isFalse();
        assertThat(hook.waitFor(Duration.ofSeconds(90))).isTrue();
        assertThat(hook.exitValue()).isZero();
      } finally {
        hook.destroy();
      }

      // Without a majority there is nothing to keep.
      nodes.process(2).close();
      nodes.process(3).close();
      eventually(() -> assertThat(nodes.node(1).health().liveness().down()).hasSize(2));
      assertThat(spare(nodes, 1)).isEqualTo(200);
    }
  }

  private static String preStop(TestNodes nodes, int node) throws IOException {
    String manifest = Files.readString(MANIFEST);
    int start = manifest.indexOf("- |", manifest.indexOf("preStop:")) + "- |".length();
    return manifest
        .substring(start, manifest.indexOf("resources:", start))
        .replace("7480", Integer.toString(nodes.process(node).console().port()));
  }

  private static int spare(TestNodes nodes, int node) throws IOException {
    URI uri = URI.create("http://" + nodes.process(node).httpAddress() + "/health/spare");
    HttpURLConnection http = (HttpURLConnection) uri.toURL().openConnection();
    try {
      return http.getResponseCode();
    } finally {
      http.disconnect();
    }
  }
}
