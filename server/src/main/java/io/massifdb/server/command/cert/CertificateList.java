package io.massifdb.server.command.cert;

import io.massifdb.server.seam.FileFailures;
import io.massifdb.server.security.Credentials;
import io.massifdb.server.security.PemFiles;
import io.massifdb.server.security.Revocations;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509CRLEntry;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Prints the certificates and revocations of a directory, with what a node would find wrong.
final class CertificateList {
  private static final String SUFFIX = ".crt";
  private static final String AUTHORITIES = "ca.crt";

  private final Path directory;
  private final boolean showsSerials;
  private final PrintWriter out;
  private boolean usable = true;

  private CertificateList(Path directory, boolean showsSerials, PrintWriter out) {
    this.directory = directory;
    this.showsSerials = showsSerials;
    this.out = out;
  }

  /// False if one of the files cannot be used.
  static boolean print(Path directory, boolean showsSerials, PrintWriter out) {
    return new CertificateList(directory, showsSerials, out).print();
  }

  private boolean print() {
    List<String> files = files(directory);
    if (files.isEmpty()) {
      throw new IllegalArgumentException(directory + " holds no certificate");
    }
    printRow("file", "serial", "expires", "for", "state");
    Revocations revocations = revocations(files);
    for (String name : files) {
      try {
        List<X509Certificate> all = PemFiles.certificates(directory.resolve(name));
        for (X509Certificate certificate : name.equals(AUTHORITIES) ? all : all.subList(0, 1)) {
          printCertificate(name, certificate, revocations);
        }
      } catch (IllegalArgumentException e) {
        printRow(name, "-", "-", "-", fault(e));
      }
    }
    if (showsSerials) {
      revocations.lists().forEach(this::printList);
    }
    return usable;
  }

  private Revocations revocations(List<String> files) {
    List<X509Certificate> issuers = new ArrayList<>();
    for (String name : files) {
      try {
        issuers.addAll(PemFiles.certificates(directory.resolve(name)));
      } catch (IllegalArgumentException _) {
        // The row of that file shows the fault.
      }
    }
    try {
      return Revocations.in(directory, issuers);
    } catch (IllegalArgumentException e) {
      printRow(Revocations.FILE, "-", "-", "-", fault(e));
      return Revocations.NONE;
    }
  }

  private void printCertificate(String name, X509Certificate certificate, Revocations revocations) {
    Path file = directory.resolve(name);
    String state = "ok";
    try {
      if (name.equals(AUTHORITIES)) {
        Credentials.requireValidNow(certificate, file);
      } else {
        Credentials own =
            Credentials.read(directory, name.substring(0, name.length() - SUFFIX.length()));
        own.requireNotRevoked(revocations, file);
        if (own.authorities().size() > 1) {
          state += ", signed by " + own.chain().getLast().getIssuerX500Principal().getName();
        }
      }
    } catch (IllegalArgumentException e) {
      state = fault(e);
    }
    List<String> hosts = Credentials.hosts(certificate);
    printRow(
        name,
        Credentials.serial(certificate.getSerialNumber()),
        certificate.getNotAfter().toInstant().toString(),
        hosts.isEmpty() ? certificate.getSubjectX500Principal().getName() : String.join(",", hosts),
        state);
  }

  private void printList(Revocations.Signed signed) {
    String issuer = signed.authority().getSubjectX500Principal().getName();
    if (signed.entries().isEmpty()) {
      printRow(Revocations.FILE, "-", "-", issuer, "revokes nothing");
    }
    signed.entries().stream()
        .sorted(Comparator.comparing(X509CRLEntry::getSerialNumber))
        .forEach(entry ->
            printRow(
                Revocations.FILE,
                Credentials.serial(entry.getSerialNumber()),
                "-",
                issuer,
                "revoked at " + entry.getRevocationDate().toInstant()));
  }

  /// Scripts read the columns by their position, so the serial number comes only on request.
  private void printRow(String file, String serial, String expires, String names, String state) {
    out.printf(
        "%-20s %s%-21s %-32s %s%n",
        file, showsSerials ? "%-34s ".formatted(serial) : "", expires, names, state);
  }

  private String fault(IllegalArgumentException e) {
    usable = false;
    return String.valueOf(e.getMessage());
  }

  /// The names of the certificate files, sorted.
  static List<String> files(Path directory) {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> name.endsWith(SUFFIX))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot list certificates: " + FileFailures.reason(e), e);
    }
  }
}
