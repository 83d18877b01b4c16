package io.massifdb.server.security;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509CRL;
import java.security.cert.X509CRLEntry;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Certificate revocation lists whose signatures have been verified. Immutable.
///
/// A list counts also after its `nextUpdate`, and an authority needs no list. The JDK's
/// `PKIXRevocationChecker` would refuse every certificate in both cases, and so stop the cluster.
public record Revocations(List<Signed> lists) {
  public static final String FILE = "ca.crl";
  public static final Revocations NONE = new Revocations(List.of());

  /// A list and the authority that signed it. Two authorities may have the same name and use the
  /// same serial numbers, so only the key tells whose certificates a list means.
  public record Signed(X509CRL list, X509Certificate authority) {
    public List<X509CRLEntry> entries() {
      Set<? extends X509CRLEntry> entries = list.getRevokedCertificates();
      return entries == null ? List.of() : List.copyOf(entries);
    }

    public boolean isOf(X509Certificate other) {
      return authority.getPublicKey().equals(other.getPublicKey())
          && authority.getSubjectX500Principal().equals(other.getSubjectX500Principal());
    }

    private boolean covers(Signed other) {
      return isOf(other.authority)
          && other.entries().stream()
              .allMatch(entry -> list.getRevokedCertificate(entry.getSerialNumber()) != null);
    }

    private boolean isNewerThan(Signed other) {
      return isOf(other.authority)
          && list.getThisUpdate().toInstant().isAfter(other.list.getThisUpdate().toInstant());
    }
  }

  /// Reads `ca.crl`, which may be absent.
  ///
  /// @throws IllegalArgumentException if it is damaged, or none of `authorities` has signed a list
  public static Revocations in(Path directory, List<X509Certificate> authorities) {
    Path file = directory.resolve(FILE);
    return Files.notExists(file) ? NONE : read(file, authorities);
  }

  static Revocations read(Path file, List<X509Certificate> authorities) {
    List<Signed> lists = new ArrayList<>();
    for (X509CRL list : PemFiles.revocationLists(file)) {
      lists.add(signed(list, authorities).orElseThrow(() -> foreign(file, list)));
    }
    return new Revocations(List.copyOf(lists));
  }

  /// Returns the list with the one of `authorities` that has signed it.
  public static Optional<Signed> signed(X509CRL list, List<X509Certificate> authorities) {
    for (X509Certificate authority : authorities) {
      try {
        if (authority.getSubjectX500Principal().equals(list.getIssuerX500Principal())) {
          list.verify(authority.getPublicKey());
          return Optional.of(new Signed(list, authority));
        }
      } catch (GeneralSecurityException _) {
        // Another authority of the same name may have signed it.
      }
    }
    return Optional.empty();
  }

  static IllegalArgumentException foreign(Path file, X509CRL list) {
    return new IllegalArgumentException(
        "%s holds a list of %s that no authority in ca.crt has signed"
            .formatted(file, list.getIssuerX500Principal().getName()));
  }

  /// Returns when the first revoked one of these certificates was revoked.
  public Optional<Instant> of(List<X509Certificate> certificates) {
    for (X509Certificate certificate : certificates) {
      for (Signed signed : lists) {
        X509CRLEntry entry = signed.list.getRevokedCertificate(certificate);
        if (entry != null && Credentials.vouches(signed.authority, certificate)) {
          return Optional.of(entry.getRevocationDate().toInstant());
        }
      }
    }
    return Optional.empty();
  }

  /// Returns the union. A list is left out only if another one has all its entries.
  Revocations and(Revocations more) {
    var kept = new Revocations(lists.stream().filter(own -> !more.covers(own)).toList());
    Stream<Signed> added = more.lists.stream().filter(other -> !kept.covers(other));
    return new Revocations(Stream.concat(added, kept.lists.stream()).distinct().toList());
  }

  boolean covers(Signed other) {
    return other.entries().isEmpty() || lists.stream().anyMatch(own -> own.covers(other));
  }

  boolean hasNewerThan(Signed other) {
    return lists.stream().anyMatch(own -> own.isNewerThan(other));
  }

  /// The number of revoked certificates.
  public long count() {
    return lists.stream()
        .flatMap(signed ->
            signed.entries().stream()
                .map(entry -> List.of(signed.authority.getPublicKey(), entry.getSerialNumber())))
        .distinct()
        .count();
  }
}
