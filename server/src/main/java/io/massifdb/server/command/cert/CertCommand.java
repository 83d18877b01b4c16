package io.massifdb.server.command.cert;

import io.massifdb.server.command.cert.Authority.Issued;
import io.massifdb.server.security.CertificateRoles;
import io.massifdb.server.security.Credentials;
import io.massifdb.server.security.PemFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `massif cert create-ca|create-node|create-client|list`.
@Command(
    name = "cert",
    description = "Make and list the certificates of a cluster.",
    mixinStandardHelpOptions = true)
public final class CertCommand {
  private static final Duration AUTHORITY_LIFETIME = Duration.ofDays(3650);
  private static final Duration LIFETIME = Duration.ofDays(1825);
  private static final String LABEL = "[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?";
  private static final String OUT =
      "write it there, with a copy of ca.crt (default: the directory of --certs)";

  @Spec private @Nullable CommandSpec spec;

  @Command(
      name = "create-ca",
      aliases = "ca",
      description = "Make the cluster's authority: ca.crt and ca.key.",
      mixinStandardHelpOptions = true)
  int createAuthority(@Mixin CertsOption certs, @Mixin IssueOptions options)
      throws GeneralSecurityException, IOException {
    Path certificate = certs.directory().resolve("ca.crt");
    Path key = options.caKey(certs.directory());
    options.files().requireFree(key, certificate);
    write(Authority.create(options.until(AUTHORITY_LIFETIME)), certificate, key, options);
    out().println("keep " + key + " off the nodes: whoever has it can read and change all data");
    return 0;
  }

  @Command(
      name = "create-node",
      aliases = "node",
      description = "Make a node's certificate: node.crt and node.key.",
      mixinStandardHelpOptions = true)
  int createNode(
      @Parameters(
              arity = "1..*",
              split = ",",
              paramLabel = "HOST",
              description = "every name and IP address by which nodes and clients reach it")
          List<String> hosts,
      @Option(names = "--out", paramLabel = "DIR", description = OUT) @Nullable Path target,
      @Mixin CertsOption certs,
      @Mixin IssueOptions options)
      throws GeneralSecurityException, IOException {
    hosts.forEach(this::requireHost);
    Authority authority = authority(certs.directory(), options);
    Issued issued = authority.node(hosts.stream().distinct().toList(), until(authority, options));
    deliver(issued, "node", certs.directory(), target, options);
    return 0;
  }

  @Command(
      name = "create-client",
      aliases = "client",
      description = "Make a certificate for init, node and range: client.massif.crt and .key.",
      mixinStandardHelpOptions = true)
  int createClient(
      @Parameters(
              arity = "0..1",
              paramLabel = "NAME",
              defaultValue = CertificateRoles.ADMINISTRATOR,
              description = "its common name; only ${DEFAULT-VALUE}, the default, has rights")
          String name,
      @Option(names = "--out", paramLabel = "DIR", description = OUT) @Nullable Path target,
      @Mixin CertsOption certs,
      @Mixin IssueOptions options)
      throws GeneralSecurityException, IOException {
    if (!name.matches("\\w[\\w.@-]{0,63}")) {
      throw usage("create-client", "'" + name + "' is no name of up to 64 letters and digits");
    }
    Authority authority = authority(certs.directory(), options);
    Issued issued = authority.client(name, until(authority, options));
    deliver(issued, "client." + name, certs.directory(), target, options);
    if (!name.equals(CertificateRoles.ADMINISTRATOR)) {
      out()
          .println(
              "nodes give it no rights: admin commands need the name massif, and SQL users log in"
                  + " with a password");
    }
    return 0;
  }

  @Command(
      name = "list",
      description = "Show and check the certificates of a directory; exit code 1 if one is bad.",
      mixinStandardHelpOptions = true)
  int list(@Mixin CertsOption certs) {
    return CertificateList.print(certs.directory(), out()) ? 0 : 1;
  }

  private void requireHost(String host) {
    boolean name = host.matches("(\\*\\.)?(" + LABEL + "\\.)*" + LABEL) && !host.matches("[0-9.]+");
    if (host.matches("[0.:]+") || !(name || Credentials.isAddress(host))) {
      throw usage(
          "create-node",
          "'%s' is no host name or IP address by which a node is reached; leave out any port"
              .formatted(host));
    }
  }

  private static Authority authority(Path directory, IssueOptions options) {
    Path file = directory.resolve("ca.crt");
    Path key = options.caKey(directory);
    if (Files.notExists(file)) {
      throw new IllegalArgumentException(
          file + " does not exist: run `massif cert create-ca` first, or name it with --certs");
    }
    if (Files.notExists(key)) {
      throw new IllegalArgumentException(
          key + " does not exist: name the authority's key with --ca-key");
    }
    X509Certificate certificate = PemFiles.certificates(file).getFirst();
    Credentials.requireValidNow(certificate, file);
    return new Authority(certificate, PemFiles.keyOf(file, key));
  }

  /// No certificate outlives its authority.
  private Instant until(Authority authority, IssueOptions options) {
    Instant wanted = options.until(LIFETIME);
    Instant last = authority.certificate().getNotAfter().toInstant();
    if (wanted.isAfter(last)) {
      out().println("the lifetime is cut short: the authority expires at " + last);
      return last;
    }
    return wanted;
  }

  private void deliver(
      Issued issued, String owner, Path certs, @Nullable Path target, IssueOptions options)
      throws GeneralSecurityException, IOException {
    Path directory = target == null ? certs : target;
    Path certificate = directory.resolve(owner + ".crt");
    Path key = directory.resolve(owner + ".key");
    Path original = certs.resolve("ca.crt");
    Path copy = directory.resolve("ca.crt");
    boolean copied = Files.exists(copy) && Files.mismatch(original, copy) < 0;
    options.files().requireFree(key, certificate);
    if (!copied) {
      options.files().requireFree(copy);
      options.files().copy(original, copy);
    }
    write(issued, certificate, key, options);
  }

  private void write(Issued issued, Path certificate, Path key, IssueOptions options)
      throws GeneralSecurityException {
    options.files().write(key, issued.key());
    options.files().write(certificate, issued.certificate());
    out()
        .printf(
            "wrote %s and %s, valid until %s%n",
            certificate, key, issued.certificate().getNotAfter().toInstant());
  }

  private PrintWriter out() {
    return Objects.requireNonNull(spec).commandLine().getOut();
  }

  private ParameterException usage(String command, String message) {
    return new ParameterException(Objects.requireNonNull(spec).subcommands().get(command), message);
  }

  /// The directory of the authority, which all `cert` commands take.
  static final class CertsOption {
    @Option(
        names = "--certs",
        paramLabel = "DIR",
        defaultValue = "${env:MASSIF_CERTS:-certs}",
        description = "directory of the certificates (default: MASSIF_CERTS, or certs)")
    private Path directory = Path.of("certs");

    Path directory() {
      return directory;
    }
  }
}
