package io.massifdb.distribution.soak;

import io.massifdb.distribution.harness.Client;
import io.massifdb.distribution.harness.Cluster;
import io.massifdb.distribution.harness.Fault;
import io.massifdb.distribution.harness.Network;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/// The nodes of the soak, with their certificates and store key, and what an operator does to them.
final class SecureNodes {
  /// Only a process that lives long can show a leak, so no fault kills these.
  static final List<Integer> STEADY = List.of(1, 2);

  static final int HEAP_MIB = 768;
  static final String PASSWORD = "soak";

  private final Path certificates;
  private final Path storeKey;
  private final Cluster cluster;

  SecureNodes(Path directory, Network network) {
    this.certificates = directory.resolve("certs");
    this.storeKey = directory.resolve("store.key");
    Map<String, String> environment =
        Map.of(
            "MASSIF_PASSWORD",
            PASSWORD,
            "MASSIF_JAVA_OPTS",
            "-Xmx1500m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC",
            "PGPASSWORD",
            PASSWORD,
            "PGCONNECT_TIMEOUT",
            "3",
            "PGSSLMODE",
            "verify-full",
            "PGSSLROOTCERT",
            authority().toString());
    this.cluster =
        new Cluster(
            directory,
            network,
            environment,
            certificatesOption(),
            "--cache=96MiB",
            // History expires within the run, so that its collection is part of the load.
            "--gc-ttl=10m",
            "--range-split-bytes=32MiB",
            "--log-level=info");
  }

  Cluster cluster() {
    return cluster;
  }

  Path authority() {
    return certificates.resolve("ca.crt");
  }

  String certificatesOption() {
    return "--certs=" + certificates;
  }

  String url() {
    return cluster.url()
        + "?sslmode=verify-full&socketTimeout=30&massif.connectionsTogether=1&sslrootcert="
        + authority();
  }

  /// A client that tries all nodes, in a new order each time.
  Client client() {
    List<Integer> order = new ArrayList<>(cluster.nodes());
    Collections.shuffle(order);
    return cluster.client(order);
  }

  /// Runs a command that must succeed against node 1.
  void admin(String... command) throws Exception {
    List<String> all = new ArrayList<>(List.of(command));
    all.addAll(List.of("--rpc", cluster.rpc(1), certificatesOption()));
    cluster.massif(all.toArray(String[]::new)).succeeded();
  }

  /// Makes the certificates and starts the cluster, all with the launcher of a release.
  void found(String release) throws Exception {
    Client operator = cluster.client(1);
    operator.run(release, "cert", "create-ca", certificatesOption()).succeeded();
    List<String> create = new ArrayList<>(List.of(release, "cert", "create-node"));
    cluster.nodes().forEach(node -> create.add(cluster.host(node)));
    create.add(certificatesOption());
    operator.run(create).succeeded();
    cluster.useLauncher(release);
    cluster.nodes().forEach(this::prepareJvm);
    cluster.foundThrough(release, certificatesOption());
  }

  void replace(int node) throws Exception {
    cluster.stop(List.of(node));
    prepareJvm(node);
    cluster.start(List.of(node));
    cluster.awaitHealthy(node);
  }

  Fault crash(int node) {
    prepareJvm(node);
    return cluster.crash(node);
  }

  /// The heap is resident from the start, so that the rest of the resident set is native memory.
  private void prepareJvm(int node) {
    String options =
        "-Xms%1$dm -Xmx%1$dm -XX:+AlwaysPreTouch -Xlog:gc,safepoint:file=%2$s:utctime:filecount=0 "
            .formatted(HEAP_MIB, gcLog(node, cluster.node(node).starts() + 1));
    cluster
        .node(node)
        .useVariable("MASSIF_JAVA_OPTS", options + System.getProperty("massif.soak.jvm", ""));
  }

  /// The log of the garbage collector of the node's latest process.
  Path gcLog(int node) {
    return gcLog(node, cluster.node(node).starts());
  }

  private Path gcLog(int node, int start) {
    return cluster.directory().resolve("gc" + node + "." + start + ".txt");
  }

  /// Nodes that start from now on encrypt their files.
  void useStoreKey() throws Exception {
    cluster.massif("node", "generate-key", storeKey.toString()).succeeded();
    for (int node : cluster.nodes()) {
      cluster.node(node).useOptions("--store-key-file", storeKey.toString());
    }
  }

  void rotateStoreKey() throws Exception {
    Path file = storeKey.resolveSibling("new.key");
    cluster.massif("node", "generate-key", file.toString()).succeeded();
    String key = Files.readString(file);
    Files.delete(file);
    Files.writeString(storeKey, key + Files.readString(storeKey));
    String ids = client().ask("SELECT node_id FROM massif_internal.massif_nodes");
    for (String id : ids.lines().toList()) {
      admin("node", "rotate-key", id);
    }
    Files.writeString(storeKey, key);
  }
}
