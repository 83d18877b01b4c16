package io.massifdb.server.metrics;

import io.massifdb.cluster.metrics.MetricSource;
import io.massifdb.cluster.metrics.Scrape;
import io.massifdb.server.security.CertificateWatch;
import io.massifdb.server.security.Certificates;
import java.time.Instant;

/// The state of a secure node's certificates at one moment.
public record CertificateMetrics(
    Instant expiry, boolean refused, boolean revoked, long revocations, int authorities)
    implements MetricSource {
  /// Returns a source that follows renewals and revocations.
  public static MetricSource of(CertificateWatch watch) {
    return scrape -> {
      Certificates now = watch.enforced();
      new CertificateMetrics(
              now.node().expiry(),
              !watch.refusals().isEmpty(),
              now.isRevoked(),
              now.revocations().count(),
              now.node().authorities().size())
          .report(scrape);
    };
  }

  @Override
  public void report(Scrape scrape) {
    scrape.gauge(
        "massif_certificate_expiry_timestamp_seconds",
        "When the node's certificate or its authority expires; on secure nodes only",
        expiry.getEpochSecond());
    scrape.gauge(
        "massif_certificate_reload_failed",
        "1 while a file of --certs is refused and an earlier one is in force; on secure nodes only",
        refused ? 1 : 0);
    scrape.gauge(
        "massif_certificate_revoked",
        "1 while the node's own certificate is revoked; on secure nodes only",
        revoked ? 1 : 0);
    scrape.gauge(
        "massif_certificate_revocations",
        "Revoked certificates that the node knows of; on secure nodes only",
        revocations);
    scrape.gauge(
        "massif_certificate_authorities",
        "Authorities that the node trusts, two during a rotation; on secure nodes only",
        authorities);
  }
}
