package io.massifdb.server.security;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/// A certificate with its key and the authorities of `ca.crt`, known to fit together.
public record Credentials(
    List<X509Certificate> chain, PrivateKey key, List<X509Certificate> authorities) {
  private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
  private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
  private static final String ANY_USAGE = "2.5.29.37.0";
  private static final int DNS_NAME = 2;
  private static final int IP_ADDRESS = 7;

  /// Reads `ca.crt`, `OWNER.crt` and `OWNER.key`.
  ///
  /// @throws IllegalArgumentException with the file and what is wrong with it
  public static Credentials read(Path directory, String owner) {
    Path authority = directory.resolve("ca.crt");
    Path file = directory.resolve(owner + ".crt");
    List<X509Certificate> authorities = PemFiles.certificates(authority);
    List<X509Certificate> chain = PemFiles.certificates(file);
    PrivateKey key = PemFiles.keyOf(file, directory.resolve(owner + ".key"));
    requireValidNow(chain.getFirst(), file);
    Credentials read = new Credentials(chain, key, authorities);
    if (!read.isSignedByOneOf(authorities)) {
      throw new IllegalArgumentException(file + " is not signed by the authority in " + authority);
    }
    return read;
  }

  boolean isSignedByOneOf(List<X509Certificate> candidates) {
    return signersAmong(candidates).findAny().isPresent();
  }

  private Stream<X509Certificate> signersAmong(List<X509Certificate> candidates) {
    return candidates.stream().filter(ca -> chain.stream().anyMatch(link -> vouches(ca, link)));
  }

  /// Those who may sign a revocation list: the authorities, and the intermediate ones of the chain.
  List<X509Certificate> issuers() {
    return Stream.concat(authorities.stream(), chain.stream().skip(1)).toList();
  }

  /// When the chain or the authority that signed it expires.
  public Instant expiry() {
    Stream<Instant> authority = signersAmong(authorities).map(Credentials::end);
    return Stream.concat(
            chain.stream().map(Credentials::end), authority.max(Comparator.naturalOrder()).stream())
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  private static Instant end(X509Certificate certificate) {
    return certificate.getNotAfter().toInstant();
  }

  Optional<Instant> revokedAt(Revocations revocations) {
    return revocations.of(chain).or(() -> revocations.of(signersAmong(authorities).toList()));
  }

  public void requireNotRevoked(Revocations revocations, Path file) {
    Instant when = revokedAt(revocations).orElse(null);
    if (when != null) {
      throw new IllegalArgumentException(
          "%s was revoked at %s: make a new one with `massif cert renew`".formatted(file, when));
    }
  }

  /// Formats a serial number as OpenSSL does.
  public static String serial(BigInteger number) {
    String digits = number.toString(16).toUpperCase(Locale.ROOT);
    return digits.length() % 2 == 0 ? digits : "0" + digits;
  }

  public static void requireValidNow(X509Certificate certificate, Path file) {
    Instant from = certificate.getNotBefore().toInstant();
    Instant until = certificate.getNotAfter().toInstant();
    if (Instant.now().isAfter(until)) {
      throw new IllegalArgumentException(
          "%s expired at %s: make a new one with `massif cert`".formatted(file, until));
    }
    if (Instant.now().isBefore(from)) {
      throw new IllegalArgumentException(
          "%s is not valid before %s: check the clock".formatted(file, from));
    }
  }

  public static boolean vouches(X509Certificate authority, X509Certificate certificate) {
    try {
      certificate.verify(authority.getPublicKey());
      return true;
    } catch (GeneralSecurityException _) {
      return authority.equals(certificate);
    }
  }

  public X509Certificate certificate() {
    return chain.getFirst();
  }

  public X509ExtendedTrustManager trust() {
    try {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      for (X509Certificate authority : authorities) {
        store.setCertificateEntry("ca" + store.size(), authority);
      }
      TrustManagerFactory factory =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init(store);
      return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalArgumentException("ca.crt cannot be used: " + e.getMessage(), e);
    }
  }

  /// Nodes call each other, so a node's certificate must serve on both ends of TLS.
  public boolean servesBothEnds() {
    try {
      List<String> usages = certificate().getExtendedKeyUsage();
      return usages == null
          || usages.contains(ANY_USAGE)
          || usages.containsAll(List.of(SERVER_AUTH, CLIENT_AUTH));
    } catch (CertificateParsingException _) {
      return false;
    }
  }

  /// The DNS names and IP addresses among the alternative names.
  public static List<String> hosts(X509Certificate certificate) {
    try {
      Collection<List<?>> names = certificate.getSubjectAlternativeNames();
      return names == null
          ? List.of()
          : names.stream()
              .filter(name -> name.get(0).equals(DNS_NAME) || name.get(0).equals(IP_ADDRESS))
              .map(name -> String.valueOf(name.get(1)))
              .toList();
    } catch (CertificateParsingException _) {
      return List.of();
    }
  }

  /// Whether a client that connects to this host would reject the certificate for its names.
  public boolean excludes(String host) {
    List<String> names = hosts(certificate());
    if (isAddress(host)) {
      return names.stream()
          .filter(Credentials::isAddress)
          .noneMatch(name -> InetAddress.ofLiteral(name).equals(InetAddress.ofLiteral(host)));
    }
    List<String> dns = names.stream().filter(name -> !isAddress(name)).toList();
    // Without a DNS name the common name counts.
    return (dns.isEmpty() ? List.of(CertificateRoles.commonName(certificate())) : dns)
        .stream().noneMatch(name -> matches(name, host));
  }

  private static boolean matches(String name, String host) {
    String pattern = "\\Q" + name.toLowerCase(Locale.ROOT).replace("*", "\\E[^.]*\\Q") + "\\E\\.?";
    return host.toLowerCase(Locale.ROOT).matches(pattern);
  }

  public static boolean isAddress(String host) {
    if (!host.contains(":") && !host.matches("[0-9]+(\\.[0-9]+){3}")) {
      return false;
    }
    try {
      var _ = InetAddress.ofLiteral(host);
      return true;
    } catch (IllegalArgumentException _) {
      return false;
    }
  }
}
