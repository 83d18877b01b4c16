package io.massifdb.server.command.cert;

import io.massifdb.server.command.cert.Authority.Issued;
import io.massifdb.server.security.CertificateRoles;
import io.massifdb.server.security.Credentials;
import io.massifdb.server.security.PemFiles;
import io.massifdb.server.security.Revocations;
import java.io.IOException;
import java.io.PrintWriter;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `massif cert` and its subcommands.
@Command(
    name = "cert",
    description = "Make, renew, revoke and list the certificates of a cluster.",
    mixinStandardHelpOptions = true)
public final class CertCommand {
  private static final Duration AUTHORITY_LIFETIME = Duration.ofDays(3650);
  private static final Duration LIFETIME = Duration.ofDays(1825);
  private static final String LABEL = "[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?";
  private static final String OUT =
      "write it there, with copies of ca.crt and ca.crl (default: the directory of --certs)";

  @Spec private @Nullable CommandSpec spec;

  @Command(
      name = "create-ca",
      aliases = "ca",
      description = "Make the cluster's authority: ca.crt and ca.key.",
      mixinStandardHelpOptions = true)
  int createAuthority(
      @Mixin CertsOption certs, @Mixin IssueOptions options, @Mixin OverwriteOption overwrite)
      throws GeneralSecurityException, IOException {
    Path certificate = certs.directory().resolve("ca.crt");
    Path key = options.authorityIn(certs.directory()).key();
    Path list = certs.directory().resolve(Revocations.FILE);
    overwrite.files().requireFree(key, certificate, list);
    write(Authority.create(options.until(AUTHORITY_LIFETIME)), certificate, key, overwrite.files());
    // The list of a replaced authority would keep nodes from starting.
    Files.deleteIfExists(list);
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
      @Mixin IssueOptions options,
      @Mixin OverwriteOption overwrite)
      throws GeneralSecurityException, IOException {
    hosts.forEach(this::requireHost);
    Authority authority = authority(certs.directory(), options);
    Issued issued = authority.node(hosts.stream().distinct().toList(), until(authority, options));
    deliver(issued, "node", certs.directory(), target, overwrite.files());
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
      @Mixin IssueOptions options,
      @Mixin OverwriteOption overwrite)
      throws GeneralSecurityException, IOException {
    if (!name.matches("\\w[\\w.@-]{0,63}")) {
      throw usage("create-client", "'" + name + "' is no name of up to 64 letters and digits");
    }
    Authority authority = authority(certs.directory(), options);
    Issued issued = authority.client(name, until(authority, options));
    deliver(issued, "client." + name, certs.directory(), target, overwrite.files());
    if (!name.equals(CertificateRoles.ADMINISTRATOR)) {
      out()
          .println(
              "nodes give it no rights: admin commands need the name massif, and SQL users log in"
                  + " with a password");
    }
    return 0;
  }

  @Command(
      name = "renew",
      description =
          "Replace a certificate and its key by new ones for the same names, and bring ca.crt and"
              + " ca.crl beside it up to date.",
      mixinStandardHelpOptions = true)
  int renew(
      @Parameters(
              arity = "1..*",
              paramLabel = "FILE",
              description = "a node's or a client's certificate, as db1/node.crt")
          List<Path> files,
      @Mixin CertsOption certs,
      @Mixin IssueOptions options)
      throws GeneralSecurityException, IOException {
    Authority authority = authority(certs.directory(), options);
    for (Path file : files) {
      if (!file.toString().endsWith(".crt")) {
        throw usage("renew", file + " does not end in .crt");
      }
    }
    Map<Path, X509Certificate> earlier = leaves(files);
    // Else the authority would vouch for whatever names a stranger's file has.
    earlier.forEach((file, it) -> options.authorityIn(certs.directory()).issuerOf(it, file));
    for (var entry : earlier.entrySet()) {
      Path file = entry.getKey();
      deliver(
          authority.renewal(entry.getValue(), until(authority, options)),
          String.valueOf(file.getFileName()).replaceFirst("\\.crt$", ""),
          certs.directory(),
          Objects.requireNonNullElse(file.getParent(), Path.of("")),
          new CertificateFiles(true));
      out()
          .println(
              "the earlier one stays valid until it expires or is revoked: --serial "
                  + Credentials.serial(entry.getValue().getSerialNumber()));
    }
    return 0;
  }

  @Command(
      name = "revoke",
      description = "Add certificates to the revocation list ca.crl, for good.",
      mixinStandardHelpOptions = true)
  int revoke(
      @Parameters(arity = "0..*", paramLabel = "FILE", description = "a certificate to revoke")
          @Nullable List<Path> files,
      @Option(
              names = "--serial",
              paramLabel = "HEX",
              description =
                  "a certificate by its serial number, as list --serials and renew show it")
          @Nullable List<String> serials,
      @Mixin CertsOption certs,
      @Mixin KeyOption key)
      throws GeneralSecurityException, IOException {
    if (files == null && serials == null) {
      throw usage("revoke", "name a certificate's file, or its number with --serial");
    }
    AuthorityFolder folder = key.in(certs.directory());
    List<Map.Entry<Authority, BigInteger>> entries = new ArrayList<>();
    leaves(files == null ? List.of() : files)
        .forEach(
            (file, it) -> entries.add(Map.entry(folder.issuerOf(it, file), it.getSerialNumber())));
    for (String serial : serials == null ? List.<String>of() : serials) {
      if (!serial.matches("\\p{XDigit}(:?\\p{XDigit}){0,41}")) {
        throw usage("revoke", "'" + serial + "' is no serial number in hexadecimal digits");
      }
      // During a rotation, a number does not tell which of the two authorities has signed it.
      BigInteger number = new BigInteger(serial.replace(":", ""), 16);
      folder.all().forEach(authority -> entries.add(Map.entry(authority, number)));
    }
    for (var entry : entries) {
      out()
          .printf(
              "%s of %s %s%n",
              Credentials.serial(entry.getValue()),
              entry.getKey().certificate().getSubjectX500Principal().getName(),
              folder.revoke(entry.getKey(), entry.getValue())
                  ? "is revoked"
                  : "was revoked before");
    }
    out().println("copy " + folder.revocations() + " into the --certs directory of every node");
    return 0;
  }

  @Command(
      name = "rotate-ca",
      description =
          "Make a new authority that signs from now on. ca.crt keeps the earlier one, whose key"
              + " becomes ca.key.old.",
      mixinStandardHelpOptions = true)
  int rotateAuthority(@Mixin CertsOption certs, @Mixin IssueOptions options)
      throws GeneralSecurityException, IOException {
    AuthorityFolder folder = options.authorityIn(certs.directory());
    X509Certificate next = folder.rotate(options.until(AUTHORITY_LIFETIME));
    out()
        .printf(
            "added %s to %s, valid until %s%n",
            next.getSubjectX500Principal().getName(),
            folder.certificates(),
            next.getNotAfter().toInstant());
    out()
        .println(
            "give that file to all nodes and clients, then renew every certificate, then run"
                + " `massif cert retire-ca`");
    return 0;
  }

  @Command(
      name = "retire-ca",
      description = "End a rotation: take the earlier authority out, and delete its key.",
      mixinStandardHelpOptions = true)
  int retireAuthority(@Mixin CertsOption certs, @Mixin KeyOption key)
      throws GeneralSecurityException, IOException {
    AuthorityFolder folder = key.in(certs.directory());
    String name = folder.retire().getSubjectX500Principal().getName();
    out().println("removed " + name + " from " + folder.certificates());
    out().println("give that file, and ca.crl if there is one, to all nodes and clients");
    return 0;
  }

  /// Reads all files before the first change.
  private static Map<Path, X509Certificate> leaves(List<Path> files) {
    Map<Path, X509Certificate> certificates = new LinkedHashMap<>();
    for (Path file : files) {
      X509Certificate certificate = PemFiles.certificates(file).getFirst();
      if (certificate.getBasicConstraints() >= 0 || file.endsWith("ca.crt")) {
        throw new IllegalArgumentException(
            file + " is an authority: replace it with `massif cert rotate-ca`");
      }
      certificates.put(file, certificate);
    }
    return certificates;
  }

  @Command(
      name = "list",
      description = "Show and check the certificates of a directory; exit code 1 if one is bad.",
      mixinStandardHelpOptions = true)
  int list(
      @Mixin CertsOption certs,
      @Option(
              names = "--serials",
              description = "also show serial numbers, and those that are revoked")
          boolean showsSerials) {
    return CertificateList.print(certs.directory(), showsSerials, out()) ? 0 : 1;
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
    AuthorityFolder folder = options.authorityIn(directory);
    Authority authority = folder.current();
    Credentials.requireValidNow(authority.certificate(), folder.certificates());
    return authority;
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
      Issued issued, String owner, Path certs, @Nullable Path target, CertificateFiles files)
      throws GeneralSecurityException, IOException {
    Path directory = target == null ? certs : target;
    Path certificate = directory.resolve(owner + ".crt");
    Path key = directory.resolve(owner + ".key");
    List<String> outdated = new ArrayList<>();
    for (String name : List.of("ca.crt", Revocations.FILE)) {
      Path copy = directory.resolve(name);
      if (Files.exists(certs.resolve(name))
          && (Files.notExists(copy) || Files.mismatch(certs.resolve(name), copy) >= 0)) {
        outdated.add(name);
      }
    }
    files.requireFree(key, certificate);
    outdated.forEach(name -> files.requireFree(directory.resolve(name)));
    for (String name : outdated) {
      files.copy(certs.resolve(name), directory.resolve(name));
    }
    write(issued, certificate, key, files);
  }

  private void write(Issued issued, Path certificate, Path key, CertificateFiles files)
      throws GeneralSecurityException {
    files.write(key, issued.key());
    files.writeCertificates(certificate, List.of(issued.certificate()));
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

  /// The option of the commands that make a first certificate.
  static final class OverwriteOption {
    @Option(names = "--overwrite", description = "replace a certificate and key that exist")
    private boolean overwrite;

    CertificateFiles files() {
      return new CertificateFiles(overwrite);
    }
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
