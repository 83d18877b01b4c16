package io.massifdb.distribution.harness;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.cluster.rpc.HostAndPort;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A network namespace for each node, all on one bridge, with links that can fail.
///
/// The bridge and the clients have a namespace too, because the machine's firewall would see
/// bridged packets, and drops them once Docker has run. The test's JVM therefore reaches no node
/// itself: it uses a [Client] or [Cluster#get], and not JDBC.
public final class VirtualNetwork implements Network {
  private static final String SUBNET = "10.213.0.";
  private static final String BRIDGE = "middle";
  private static final String SLOW = "slow";

  private final Namespace middle;
  private final List<Namespace> hosts = new ArrayList<>();
  private final Map<String, SlowLine> lines = new HashMap<>();
  private final Map<Integer, String> zones = new HashMap<>();

  /// Skips the test unless it [is possible][#isPossible].
  public VirtualNetwork(Path directory, int nodes) throws Exception {
    assumeTrue(isPossible(directory), "SKIPPED: network namespaces need root and iproute2");
    // The launcher of a checkout builds what is outdated, and Maven reaches nothing from inside.
    Program.run(directory, Map.of(), Program.MASSIF, "build");
    this.middle = new Namespace(directory, Namespace.NETWORK);
    try {
      middle.configure(
          "ip link set lo up; ip link add %1$s up type bridge; ip addr add %2$s254/24 dev %1$s",
          BRIDGE, SUBNET);
      for (int node = 1; node <= nodes; node++) {
        addHost(directory, node);
      }
    } catch (Exception | Error e) {
      close();
      throw e;
    }
  }

  public static boolean isPossible(Path directory) throws Exception {
    return Program.isInstalled("ip") && Namespace.isPossible(directory, Namespace.NETWORK);
  }

  private void addHost(Path directory, int node) throws Exception {
    Namespace host = new Namespace(directory, Namespace.NETWORK);
    hosts.add(host);
    middle.configure("ip link add node%s type veth peer name eth0 netns %s", node, host.pid());
    plug("node" + node, BRIDGE);
    host.configure(
        "ip addr add %s/24 dev eth0; ip link set eth0 up; ip link set lo up", SUBNET + node);
  }

  private void plug(String link, String bridge) throws Exception {
    middle.configure("ip link set %s master %s up", link, bridge);
  }

  private Namespace host(int node) {
    return hosts.get(node - 1);
  }

  // ---- delays

  /// True if the kernel has netem, or the packages vde-switch and vde-wirefilter are installed.
  public boolean canDelay() throws Exception {
    return SlowLine.isPossible(middle);
  }

  /// Puts nodes on a bridge of their own, with a slow line to the clients and the other zones. A
  /// round trip between two zones takes four times the delay. Skips the test unless [#canDelay].
  ///
  /// @param name at most nine characters
  public void addZone(String name, int delayMillis, List<Integer> nodes) throws Exception {
    addBridge(name, new SlowLine.Quality(delayMillis, 0, 0));
    for (int node : nodes) {
      zones.put(node, name);
      plug("node" + node, bridge(name));
    }
  }

  private void addBridge(String name, SlowLine.Quality quality) throws Exception {
    assumeTrue(canDelay(), "SKIPPED: neither netem nor wirefilter is there");
    lines.put(name, new SlowLine(middle, name, quality));
    middle.configure("ip link add %s up type bridge", bridge(name));
    plug(name + "-inner", bridge(name));
    plug(name + "-outer", BRIDGE);
  }

  /// `ip` would take a bare name such as `a` for the abbreviation of an option.
  private static String bridge(String zone) {
    return "zone-" + zone;
  }

  /// The quickest of five connections from the host of one node to the HTTP port of another.
  public Duration roundTrip(int from, int to) throws Exception {
    String script =
        """
        for _ in 1 2 3 4 5; do
          begun=${EPOCHREALTIME/[.,]/}; : <>"/dev/tcp/$0/$1"; echo $((${EPOCHREALTIME/[.,]/} - begun))
        done
        """;
    HostAndPort target = address(to, Port.HTTP);
    String times =
        host(from)
            .client()
            .run("bash", "-ec", script, target.host(), "" + target.port())
            .succeeded();
    return Duration.of(
        times.lines().mapToLong(Long::parseLong).min().orElseThrow(), ChronoUnit.MICROS);
  }

  // ---- faults

  /// Each packet from or to the node takes 50 to 150 ms, and one in a hundred is lost.
  public Fault slowDown(int node) throws Exception {
    if (!lines.containsKey(SLOW)) {
      addBridge(SLOW, new SlowLine.Quality(100, 50, 1));
    }
    plug("node" + node, bridge(SLOW));
    return () -> plug("node" + node, zones.containsKey(node) ? bridge(zones.get(node)) : BRIDGE);
  }

  /// The node's cable is pulled.
  public Fault isolate(int node) throws Exception {
    middle.configure("ip link set node%s down", node);
    return () -> middle.configure("ip link set node%s up", node);
  }

  /// The packets between a zone and all others are dropped, and nobody is told.
  public Fault cutZone(String name) throws Exception {
    middle.configure("ip link set %s-outer nomaster", name);
    return () -> plug(name + "-outer", BRIDGE);
  }

  /// No node of one side has a route to the other side. All reach the clients and further nodes.
  public Fault partition(List<Integer> side, List<Integer> otherSide) throws Exception {
    changeRoutes("add", side, otherSide);
    return () -> changeRoutes("del", side, otherSide);
  }

  private void changeRoutes(String action, List<Integer> side, List<Integer> otherSide)
      throws Exception {
    for (int one : side) {
      for (int other : otherSide) {
        host(one).configure("ip route %s blackhole %s/32", action, SUBNET + other);
        host(other).configure("ip route %s blackhole %s/32", action, SUBNET + one);
      }
    }
  }

  /// Frames in this one direction go to an address that no interface has. Unlike with a
  /// [#partition], the sender gets no error.
  public Fault losePackets(int from, int to) throws Exception {
    host(from)
        .configure(
            "ip neigh replace %s lladdr 02:00:00:00:00:ff dev eth0 nud permanent", SUBNET + to);
    return () -> host(from).configure("ip neigh del %s dev eth0", SUBNET + to);
  }

  // ---- Network

  @Override
  public int size() {
    return hosts.size();
  }

  @Override
  public HostAndPort address(int node, Port port) {
    return new HostAndPort(
        SUBNET + node,
        switch (port) {
          case SQL -> 7432;
          case RPC -> 7532;
          case HTTP -> 7480;
        });
  }

  @Override
  public List<String> wrapper(int node) {
    // Without this, a node without TLS listens on loopback only.
    return Client.concat(host(node).wrapper(), "env", "MASSIF_INSECURE_LISTEN=yes");
  }

  @Override
  public List<String> clientWrapper() {
    return middle.wrapper();
  }

  @Override
  public String exchange(HostAndPort address, String request) throws IOException {
    String script =
        "exec 3<>/dev/tcp/%s/%s; printf %%s \"$0\" >&3; exec cat <&3"
            .formatted(address.host(), address.port());
    Program.Result result;
    try {
      result = middle.client().run("timeout", "10", "bash", "-ec", script, request);
    } catch (Exception e) {
      throw new IOException(e);
    }
    if (result.status() != 0) {
      throw new IOException("no answer from " + address + ": " + result);
    }
    return result.out();
  }

  @Override
  public void close() {
    lines.values().forEach(SlowLine::close);
    hosts.forEach(Namespace::close);
    middle.close();
  }
}
