package io.massifdb.server.command;

import io.massifdb.cluster.rpc.HostAndPort;
import io.massifdb.server.configuration.Advertised;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of `start` that say where a node listens and where others find it.
final class AddressOptions {
  @Option(
      names = "--sql",
      paramLabel = "HOST:PORT",
      description = "listen for SQL clients (default 127.0.0.1:" + Hosts.SQL_PORT + ")")
  private @Nullable String sql;

  @Option(
      names = "--rpc",
      paramLabel = "HOST:PORT",
      description =
          "listen for other nodes and admin commands (default 127.0.0.1:" + Hosts.RPC_PORT + ")")
  private @Nullable String rpc;

  @Option(
      names = "--http",
      paramLabel = "HOST:PORT",
      description =
          "listen for health checks, metrics and the page (default 127.0.0.1:"
              + Hosts.HTTP_PORT
              + ")")
  private @Nullable String http;

  @Option(
      names = "--advertise-sql",
      paramLabel = "HOST[:PORT]",
      description = "where drivers are told to reach this node (default: as --sql)")
  private @Nullable String advertiseSql;

  @Option(
      names = "--advertise-rpc",
      paramLabel = "HOST[:PORT]",
      description = "where other nodes are told to reach this node (default: as --rpc)")
  private @Nullable String advertiseRpc;

  @Option(
      names = "--advertise-http",
      paramLabel = "HOST[:PORT]",
      description = "where links to this node's page lead (default: as --http)")
  private @Nullable String advertiseHttp;

  @Option(
      names = "--join",
      split = ",",
      paramLabel = "HOST:PORT",
      description = "RPC addresses of all nodes that form the cluster, or of some that run")
  private List<String> join = List.of();

  /// The addresses with their defaults filled in.
  record Resolved(
      HostAndPort sql,
      HostAndPort rpc,
      HostAndPort http,
      List<HostAndPort> join,
      Advertised advertised) {
    /// The first listening or joined address that is not on loopback, with its option.
    Optional<String> firstBeyondLoopback() {
      return Stream.concat(
              Stream.of(beyond("--sql", sql), beyond("--rpc", rpc), beyond("--http", http)),
              join.stream().map(address -> beyond("--join", address)))
          .flatMap(Optional::stream)
          .findFirst();
    }

    private static Optional<String> beyond(String option, HostAndPort address) {
      return Hosts.isLoopback(address.host())
          ? Optional.empty()
          : Optional.of(address.host() + " (" + option + ")");
    }
  }

  boolean namesRpc() {
    return rpc != null;
  }

  boolean joins() {
    return !join.isEmpty();
  }

  /// @throws IllegalArgumentException with a message for the user
  Resolved resolve() {
    HostAndPort sqlAt = listening("sql", sql, advertiseSql, Hosts.SQL_PORT);
    HostAndPort rpcAt = listening("rpc", rpc, advertiseRpc, Hosts.RPC_PORT);
    HostAndPort httpAt = listening("http", http, advertiseHttp, Hosts.HTTP_PORT);
    requireApart("--sql", sqlAt, "--rpc", rpcAt);
    requireApart("--sql", sqlAt, "--http", httpAt);
    requireApart("--rpc", rpcAt, "--http", httpAt);
    List<HostAndPort> others =
        join.stream().map(text -> Hosts.parse("--join", text, Hosts.RPC_PORT)).distinct().toList();
    HostAndPort rpcTold =
        advertiseRpc == null ? ownRpc(rpcAt, others) : told("rpc", advertiseRpc, rpcAt);
    return new Resolved(
        sqlAt,
        rpcAt,
        httpAt,
        others,
        new Advertised(
            forClients("sql", advertiseSql, sqlAt, rpcTold).toString(),
            rpcTold.toString(),
            forClients("http", advertiseHttp, httpAt, rpcTold).toString()));
  }

  private static HostAndPort listening(
      String name, @Nullable String given, @Nullable String advertised, int defaultPort) {
    if (given == null) {
      HostAndPort address = new HostAndPort(Hosts.LOOPBACK, defaultPort);
      if (advertised != null && !Hosts.isLoopback(told(name, advertised, address).host())) {
        throw new IllegalArgumentException(
            "--advertise-%s is %s, but the node would listen on %s only: add --%s 0.0.0.0:%d"
                .formatted(name, advertised, address, name, defaultPort));
      }
      return address;
    }
    HostAndPort address = Hosts.parse("--" + name, given, defaultPort);
    if (!Hosts.isKnown(address.host())) {
      throw new IllegalArgumentException("--" + name + ": unknown host " + address.host());
    }
    return address;
  }

  private static void requireApart(String option, HostAndPort one, String other, HostAndPort two) {
    boolean overlap =
        one.host().equals(two.host())
            || Hosts.isWildcard(one.host())
            || Hosts.isWildcard(two.host());
    if (overlap && one.port() == two.port() && one.port() != 0) {
      throw new IllegalArgumentException(
          "%s and %s both use port %d: each needs its own".formatted(option, other, one.port()));
    }
  }

  private static HostAndPort told(String name, String given, HostAndPort listening) {
    String option = "--advertise-" + name;
    HostAndPort address = Hosts.parse(option, given, listening.port());
    if (Hosts.isWildcard(address.host())) {
      throw new IllegalArgumentException(
          "%s needs a name or address by which others reach this node, not %s"
              .formatted(option, address.host()));
    }
    return address;
  }

  /// A wrong address would be registered with the cluster, so a joining node does not guess.
  private static HostAndPort ownRpc(HostAndPort listening, List<HostAndPort> others) {
    if (!Hosts.isWildcard(listening.host())) {
      return listening;
    }
    if (others.isEmpty()) {
      return new HostAndPort(Hosts.machineName(), listening.port());
    }
    return others.stream()
        .filter(entry -> entry.port() == listening.port() && Hosts.isThisMachine(entry.host()))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                ("--rpc %s listens on every interface, and --join does not name this machine:"
                        + " say with --advertise-rpc HOST where other nodes reach it")
                    .formatted(listening)));
  }

  private static HostAndPort forClients(
      String name, @Nullable String given, HostAndPort listening, HostAndPort rpcTold) {
    if (given != null) {
      return told(name, given, listening);
    }
    if (!Hosts.isWildcard(listening.host())) {
      return listening;
    }
    boolean local = Hosts.isWildcard(rpcTold.host()) || Hosts.isLoopback(rpcTold.host());
    return new HostAndPort(local ? Hosts.machineName() : rpcTold.host(), listening.port());
  }
}
