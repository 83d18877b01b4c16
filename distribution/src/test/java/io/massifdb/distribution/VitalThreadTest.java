package io.massifdb.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.server.process.NodeProcess;
import io.massifdb.server.seam.ProcessExit;
import io.massifdb.server.seam.VirtualThreadScheduler;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A node does not stay up without a thread that it needs.
@Timeout(180)
@Tag("slow")
class VitalThreadTest {
  @Test
  void onlyAVitalThreadFailsTheNode() throws Exception {
    var scheduler = new VirtualThreadScheduler();
    Runnable dies =
        () -> {
          throw new IllegalStateException("on purpose");
        };
    scheduler.spawn("ordinary", dies).join();
    assertThat(scheduler.failure().reason()).isNull();
    scheduler.spawn("vital", scheduler.vital(dies)).join();
    assertThat(scheduler.failure().reason()).isEqualTo("a vital thread has died");
  }

  @Test
  void theProbesFailAfterATimerDied() throws Exception {
    try (EmbeddedCluster cluster = EmbeddedCluster.start(1, 0, 0, null)) {
      NodeProcess node = cluster.nodes().getFirst();
      assertThat(status(node, "/health/live")).isEqualTo(200);
      node.node()
          .services()
          .clock()
          .schedule(
              Duration.ZERO,
              () -> {
                throw new OutOfMemoryError("on purpose");
              });
      assertThat(node.awaitFailure()).isEqualTo("a vital thread has died");
      assertThat(status(node, "/health/live")).isEqualTo(503);
      assertThat(status(node, "/health")).isEqualTo(503);
    }
  }

  @Test
  void theProcessEndsEvenIfItsHeapStaysFull(@TempDir Path directory) throws Exception {
    ChildJvm child = ChildJvm.run(FullHeap.class, directory, Duration.ofMinutes(2), "-Xmx128m");
    assertThat(child.exitCode()).isEqualTo(1);
    assertThat(child.output()).contains("filling the heap", "a node has failed");
  }

  /// Runs a node and takes all memory, so that the node's own threads die.
  static final class FullHeap {
    static Object[] kept = {};

    public static void main(String[] arguments) {
      ProcessExit.arm();
      var _ = EmbeddedCluster.start(1, 0, 0, null);
      System.out.println("filling the heap");
      LockSupport.parkNanos(1);
      for (int size = 4096; ; ) {
        try {
          Object[] more = new Object[size];
          more[0] = kept;
          kept = more;
        } catch (OutOfMemoryError _) {
          size = 1;
          LockSupport.parkNanos(200_000_000);
        }
      }
    }

    private FullHeap() {}
  }

  private static int status(NodeProcess node, String path) throws Exception {
    var connection =
        (HttpURLConnection)
            URI.create("http://" + node.httpAddress() + path).toURL().openConnection();
    try {
      return connection.getResponseCode();
    } finally {
      connection.disconnect();
    }
  }
}
