package io.massifdb.server.command.cert;

import io.massifdb.server.seam.FileFailures;
import io.massifdb.server.security.Credentials;
import io.massifdb.server.security.PemFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;

/// Prints the certificates of a directory, with what a node would find wrong with each.
final class CertificateList {
  private static final String ROW = "%-20s %-21s %-32s %s%n";
  private static final String SUFFIX = ".crt";

  private CertificateList() {}

  /// False if one of them cannot be used.
  static boolean print(Path directory, PrintWriter out) {
    List<String> files = files(directory);
    if (files.isEmpty()) {
      throw new IllegalArgumentException(directory + " holds no certificate");
    }
    out.printf(ROW, "file", "expires", "for", "state");
    boolean usable = true;
    for (String name : files) {
      String expires = "-";
      String names = "-";
      String state = "ok";
      try {
        X509Certificate certificate = PemFiles.certificates(directory.resolve(name)).getFirst();
        List<String> hosts = Credentials.hosts(certificate);
        expires = certificate.getNotAfter().toInstant().toString();
        names =
            hosts.isEmpty()
                ? certificate.getSubjectX500Principal().getName()
                : String.join(",", hosts);
        if (name.equals("ca.crt")) {
          Credentials.requireValidNow(certificate, directory.resolve(name));
        } else {
          var _ = Credentials.read(directory, name.substring(0, name.length() - SUFFIX.length()));
        }
      } catch (IllegalArgumentException e) {
        state = String.valueOf(e.getMessage());
        usable = false;
      }
      out.printf(ROW, name, expires, names, state);
    }
    return usable;
  }

  private static List<String> files(Path directory) {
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
