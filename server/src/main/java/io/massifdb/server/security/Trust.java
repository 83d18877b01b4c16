package io.massifdb.server.security;

import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertStore;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.PKIXCertPathBuilderResult;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The authorities and their revocations. It judges a chain apart from a TLS handshake, which a
/// resumed session skips and an open connection has behind it.
record Trust(List<X509Certificate> authorities, Revocations revocations) {
  /// Returns why the chain is not trusted, as the end of a sentence about its certificate.
  ///
  /// @param at when the chain must have been valid; a revocation counts whatever its date
  Optional<String> fault(List<X509Certificate> chain, Instant at) {
    X509Certificate certificate = chain.getFirst();
    Instant until = certificate.getNotAfter().toInstant();
    if (at.isAfter(until)) {
      return Optional.of("expired at " + until);
    }
    try {
      return revocations.of(path(chain, at)).map(when -> "was revoked at " + when);
    } catch (GeneralSecurityException _) {
      return Optional.of("has no valid chain to an authority in ca.crt");
    }
  }

  /// The other side chooses what it sends, so only the path that PKIX builds from it counts.
  private List<X509Certificate> path(List<X509Certificate> chain, Instant at)
      throws GeneralSecurityException {
    X509CertSelector target = new X509CertSelector();
    target.setCertificate(chain.getFirst());
    var parameters =
        new PKIXBuilderParameters(
            authorities.stream().map(it -> new TrustAnchor(it, null)).collect(Collectors.toSet()),
            target);
    parameters.setRevocationEnabled(false);
    parameters.setDate(Date.from(at));
    parameters.addCertStore(
        CertStore.getInstance("Collection", new CollectionCertStoreParameters(chain)));
    var built = (PKIXCertPathBuilderResult) CertPathBuilder.getInstance("PKIX").build(parameters);
    return Stream.concat(
            built.getCertPath().getCertificates().stream().map(X509Certificate.class::cast),
            Stream.of(built.getTrustAnchor().getTrustedCert()))
        .toList();
  }
}
