package io.massifdb.server.command;

import io.massifdb.cluster.rpc.HostAndPort;
import io.massifdb.server.security.Certificates;
import io.massifdb.server.security.Credentials;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of `start` for authentication and TLS, and the checks against an insecure start.
final class SecurityOptions {
  private static final String BEYOND_LOOPBACK = "MASSIF_INSECURE_LISTEN";
  private static final Duration EXPIRY_WARNING = Duration.ofDays(30);

  @Option(names = "--insecure", description = "no TLS and no passwords; loopback only")
  private boolean insecure;

  @Option(
      names = "--certs",
      paramLabel = "DIR",
      description = "directory with ca.crt, node.crt, node.key; massif cert makes them")
  private @Nullable Path certs;

  boolean saysInsecure() {
    return insecure;
  }

  boolean hasCertificates() {
    return certs != null;
  }

  /// The certificates; null for a node without TLS.
  ///
  /// @throws IllegalArgumentException if the node must not start like this
  @Nullable Certificates resolve(
      AddressOptions.Resolved addresses,
      Path data,
      Map<String, String> environment,
      Consumer<String> warnings) {
    if (certs != null && insecure) {
      throw new IllegalArgumentException("--insecure and --certs exclude each other");
    }
    if (certs != null) {
      Certificates certificates = new Certificates(certs);
      check(certificates, addresses, warnings);
      return certificates;
    }
    String beyond = addresses.firstBeyondLoopback().orElse(null);
    if (beyond != null && !(insecure && environment.containsKey(BEYOND_LOOPBACK))) {
      throw new IllegalArgumentException(
          ("%s listens on loopback only, not on %s: give --certs DIR, or, on a network that nobody"
                  + " else reaches, --insecure with %s=1 in the environment")
              .formatted(insecure ? "--insecure" : "a node without TLS", beyond, BEYOND_LOOPBACK));
    }
    if (!insecure && !addresses.join().isEmpty()) {
      throw new IllegalArgumentException(
          "--join needs --certs DIR or --insecure, as the other nodes have it");
    }
    if (!insecure && DataDirectory.needsSecurityOption(data)) {
      throw new IllegalArgumentException(
          data
              + " was last started with --certs DIR or --insecure: give the same one again;"
              + " --insecure would turn TLS and passwords off");
    }
    return null;
  }

  /// Only warns for a node without `--join`, which is useful even if no peer can reach it.
  private static void check(
      Certificates certificates, AddressOptions.Resolved addresses, Consumer<String> warnings) {
    Credentials own = certificates.node();
    Path file = certificates.directory().resolve("node.crt");
    Consumer<String> unreachable =
        addresses.join().isEmpty()
            ? warnings
            : message -> {
              throw new IllegalArgumentException(message);
            };
    String rpc = HostAndPort.parse(addresses.advertised().rpc()).host();
    String sql = HostAndPort.parse(addresses.advertised().sql()).host();
    if (own.excludes(rpc)) {
      unreachable.accept(
          notFor(file, own, rpc)
              + ", where other nodes call this one: change --advertise-rpc, or run `massif cert"
              + " create-node` with that host");
    } else if (own.excludes(sql)) {
      warnings.accept(notFor(file, own, sql) + ", so sslmode=verify-full fails at that address");
    }
    if (!own.servesBothEnds()) {
      unreachable.accept(
          file + " is no node's certificate: it needs the usages serverAuth and clientAuth");
    }
    if (Instant.now().plus(EXPIRY_WARNING).isAfter(own.expiry())) {
      boolean itself = own.expiry().equals(own.certificate().getNotAfter().toInstant());
      warnings.accept(
          (itself ? file : certificates.directory().resolve("ca.crt"))
              + " is valid only until "
              + own.expiry());
    }
  }

  private static String notFor(Path file, Credentials own, String host) {
    List<String> hosts = Credentials.hosts(own.certificate());
    return "%s is for %s and not for %s"
        .formatted(
            file,
            hosts.isEmpty()
                ? own.certificate().getSubjectX500Principal().getName()
                : String.join(", ", hosts),
            host);
  }
}
