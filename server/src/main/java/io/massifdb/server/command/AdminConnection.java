package io.massifdb.server.command;

import io.massifdb.cluster.membership.ClusterMessageCodec;
import io.massifdb.cluster.membership.ClusterReply;
import io.massifdb.cluster.membership.ClusterRequest;
import io.massifdb.cluster.rpc.HostAndPort;
import io.massifdb.cluster.rpc.NettyTransport;
import io.massifdb.cluster.rpc.TransportConfiguration;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.kvapi.seam.TransportException;
import io.massifdb.server.command.config.OptionFiller;
import io.massifdb.server.command.config.Setting;
import io.massifdb.server.command.config.Settings;
import io.massifdb.server.seam.SystemClock;
import io.massifdb.server.security.Certificates;
import io.netty.handler.ssl.SslContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The options by which a command reaches a node, and the call.
final class AdminConnection {
  @Spec(Spec.Target.MIXEE)
  private @Nullable CommandSpec spec;

  @Option(
      names = "--rpc",
      paramLabel = "HOST:PORT",
      description = "RPC address of a node (default 127.0.0.1:" + Hosts.RPC_PORT + ")")
  private @Nullable String rpc;

  @Option(
      names = "--certs",
      paramLabel = "DIR",
      description =
          "directory with ca.crt and either client.massif.crt and .key, or node.crt and .key")
  private @Nullable Path certs;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "take --rpc and --certs from this configuration file of a node")
  private @Nullable Path config;

  private @Nullable Target target;

  record Target(String address, @Nullable SslContext tls) {}

  /// Defaults to the node that the environment and the configuration file describe.
  Target target() {
    if (target == null) {
      Settings settings =
          Settings.load(config, Invocation.environmentOf(Objects.requireNonNull(spec)));
      if (settings.hasFile()) {
        settings.requireOnly(OptionFiller.keys(CommandSpec.forAnnotatedObject(new StartCommand())));
      }
      Path directory = certs == null ? settings.path("certs").orElse(null) : certs;
      HostAndPort address =
          rpc == null ? configured(settings) : Hosts.parse("--rpc", rpc, Hosts.RPC_PORT);
      target =
          new Target(
              address.toString(), directory == null ? null : Certificates.administrator(directory));
    }
    return target;
  }

  private static HostAndPort configured(Settings settings) {
    HostAndPort listening =
        settings
            .get("rpc")
            .map(setting -> parse(setting, Hosts.RPC_PORT))
            .orElse(new HostAndPort(Hosts.LOOPBACK, Hosts.RPC_PORT));
    return settings
        .get("advertise-rpc")
        .map(setting -> parse(setting, listening.port()))
        .orElseGet(() ->
            Hosts.isWildcard(listening.host())
                ? new HostAndPort(Hosts.machineName(), listening.port())
                : listening);
  }

  private static HostAndPort parse(Setting setting, int defaultPort) {
    return Hosts.parse(setting.origin(), setting.value(), defaultPort);
  }

  /// Asks the node; a refusal or a lost connection is an exception with a clear message.
  ClusterReply call(ClusterRequest request, Duration timeout) throws InterruptedException {
    ClusterReply reply = ask(request, timeout);
    if (reply instanceof ClusterReply.Refused(String message)) {
      throw new IllegalStateException(message);
    }
    return reply;
  }

  /// Like [#call], but returns a refusal as a reply.
  ///
  /// @throws TransportException if there is no reply
  ClusterReply ask(ClusterRequest request, Duration timeout) throws InterruptedException {
    Target node = target();
    TransportConfiguration configuration =
        new TransportConfiguration("", Duration.ofSeconds(5), null, node.tls());
    try (SystemClock clock = new SystemClock();
        NettyTransport transport =
            new NettyTransport(configuration, clock, _ -> Optional.empty())) {
      byte[] question = ClusterMessageCodec.encode(request);
      return ClusterMessageCodec.decodeReply(
          transport.call(node.address(), Channel.CLUSTER, question, timeout).get());
    } catch (ExecutionException e) {
      throw e.getCause() instanceof TransportException failure
          ? failure
          : new IllegalStateException(e);
    }
  }
}
