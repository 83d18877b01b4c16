package io.massifdb.distribution.soak;

import io.massifdb.distribution.harness.Client;
import io.massifdb.distribution.harness.Loads;
import io.massifdb.distribution.harness.Program;
import io.massifdb.distribution.harness.Report;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Collects evidence while a load stalls. The threads of all nodes show who waits for what, and the
/// kernel's pressure shows whether the machine is to blame.
record StallWatcher(SecureNodes nodes, Loads loads, List<Program> workloads, Report report) {
  private static final String MACHINE =
      """
      grep -s . /proc/pressure/cpu /proc/pressure/io /proc/pressure/memory /proc/loadavg
      top -bH -n 2 -d 0.5 -w 120 | awk '/^top - / { sample++ } sample == 2 && ++lines <= 40'
      """;

  void watch() throws Exception {
    long seen = 0;
    while (loads.rest(Duration.ofMillis(300))) {
      long count = 0;
      for (Program workload : workloads) {
        count += workload.log().lines().filter(line -> line.startsWith("stalled since")).count();
      }
      if (count > seen) {
        collect(report.attachment("stall-" + Instant.now().toString().replace(":", "")));
      }
      seen = count;
    }
  }

  private void collect(Path folder) throws Exception {
    Client client = nodes.client();
    Files.createDirectories(folder);
    Files.writeString(folder.resolve("machine.txt"), client.run("sh", "-c", MACHINE).out());
    for (int node : SecureNodes.STEADY) {
      String file = folder.resolve("bundle-" + node + ".zip").toString();
      String rpc = "--rpc=" + nodes.cluster().rpc(node);
      String certificates = nodes.certificatesOption();
      // A bundle waits up to 10 s for the status, and again for each node that does not answer.
      Program.Result bundle =
          client.run("timeout", "90", Program.MASSIF, "debug", "bundle", file, rpc, certificates);
      if (bundle.status() == 0) {
        return;
      }
    }
  }
}
