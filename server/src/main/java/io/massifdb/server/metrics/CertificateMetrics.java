package io.massifdb.server.metrics;

import io.massifdb.cluster.metrics.MetricSource;
import io.massifdb.cluster.metrics.Scrape;
import io.massifdb.server.security.Credentials;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Reports when a secure node's certificates expire, after which its peers refuse it.
public record CertificateMetrics(Instant expiry) implements MetricSource {
  /// With several authorities the latest expiry counts, since an old one may be being phased out.
  public static CertificateMetrics of(Credentials node) {
    Instant own = ends(node.chain()).min(Comparator.naturalOrder()).orElseThrow();
    Instant authority = ends(node.authorities()).max(Comparator.naturalOrder()).orElseThrow();
    return new CertificateMetrics(own.isBefore(authority) ? own : authority);
  }

  private static Stream<Instant> ends(List<X509Certificate> certificates) {
    return certificates.stream().map(it -> it.getNotAfter().toInstant());
  }

  @Override
  public void report(Scrape scrape) {
    scrape.gauge(
        "massif_certificate_expiry_timestamp_seconds",
        "When the node's certificate or its authority expires; on secure nodes only",
        expiry.getEpochSecond());
  }
}
