package io.massifdb.distribution.harness;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/// Holds clusters for the benchmark scripts, so that they need no harness of their own.
///
/// It reads one command a line, with tabs between the words, and answers each with one line. A
/// failure or the end of the input ends this JVM, and so all nodes.
///
/// | command | does |
/// |---|---|
/// | `start FOLDER COUNT LAUNCHER OPTION...` | founds a cluster beside the earlier ones |
/// | `restart` | stops the nodes of the latest cluster in order, and starts them again |
/// | `kill` | kills all clusters |
///
/// The answer has the SQL addresses, the HTTP addresses and the process ids of the latest cluster:
/// three lists with commas. It is empty if there is no cluster.
public final class HeldClusters {
  private HeldClusters() {}

  public static void main(String[] arguments) throws Exception {
    List<Cluster> clusters = new ArrayList<>();
    for (String line = IO.readln(); line != null; line = IO.readln()) {
      String[] words = line.split("\t");
      switch (words[0]) {
        case "start" -> clusters.add(start(words));
        case "restart" -> restart(clusters.getLast());
        case "kill" -> {
          clusters.forEach(Cluster::close);
          clusters.clear();
        }
        default -> throw new IllegalArgumentException("there is no command " + line);
      }
      IO.println(clusters.isEmpty() ? "" : describe(clusters.getLast()));
    }
  }

  private static Cluster start(String[] words) throws Exception {
    // A benchmark measures the launcher's own JVM options, and not those of the tests.
    Cluster cluster =
        new Cluster(
            Path.of(words[1]),
            new Loopback(Integer.parseInt(words[2])),
            Program.javaOptions(""),
            Arrays.copyOfRange(words, 4, words.length));
    cluster.useLauncher(words[3]);
    cluster.foundThrough(words[3]);
    return cluster;
  }

  private static void restart(Cluster cluster) throws Exception {
    cluster.terminate(cluster.nodes().stream().mapToInt(node -> node).toArray());
    cluster.start(cluster.nodes());
  }

  private static String describe(Cluster cluster) {
    return String.join(
        " ",
        list(cluster, node -> cluster.host(node) + ":" + cluster.sqlPort(node)),
        list(cluster, node -> cluster.host(node) + ":" + cluster.httpPort(node)),
        list(cluster, node -> Long.toString(cluster.node(node).program().pid())));
  }

  private static String list(Cluster cluster, Function<Integer, String> value) {
    return cluster.nodes().stream().map(value).collect(joining(","));
  }
}
