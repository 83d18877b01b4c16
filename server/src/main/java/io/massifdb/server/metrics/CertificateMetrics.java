package io.massifdb.server.metrics;

import io.massifdb.cluster.metrics.MetricSource;
import io.massifdb.cluster.metrics.Scrape;
import io.massifdb.server.security.Credentials;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** When a secure node will be refused by its peers unless it gets new certificates. */
public record CertificateMetrics(Instant expiry) implements MetricSource {
  /** Of several authorities the last to expire counts: an old one may be on its way out. */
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
