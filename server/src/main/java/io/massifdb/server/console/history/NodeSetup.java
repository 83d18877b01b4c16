package io.massifdb.server.console.history;

import io.massifdb.cluster.metrics.MetricValues;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a node's metrics say about its certificates, its encryption and its rules for time zones
/// and collations. A flag that the node does not report is false.
///
/// @param certificateExpirySeconds NaN for a node without certificates
/// @param encrypted null for a node of an older release
public record NodeSetup(
    double certificateExpirySeconds,
    boolean certificatesRefused,
    boolean certificateRevoked,
    @Nullable Boolean encrypted,
    boolean seesOtherTimeZoneRules,
    boolean seesOtherIcu) {
  private static final String EXPIRY = "massif_certificate_expiry_timestamp_seconds";
  private static final String REFUSED = "massif_certificate_reload_failed";
  private static final String REVOKED = "massif_certificate_revoked";
  private static final String ENCRYPTED = "massif_store_encrypted";
  private static final String TIME_ZONES = "massif_peers_with_other_time_zone_rules";
  private static final String ICU = "massif_peers_with_other_icu";

  static final List<String> METRICS = List.of(EXPIRY, REFUSED, REVOKED, ENCRYPTED, TIME_ZONES, ICU);

  public static NodeSetup of(MetricValues values) {
    double encrypted = values.sum(ENCRYPTED);
    return new NodeSetup(
        values.sum(EXPIRY),
        values.sum(REFUSED) > 0,
        values.sum(REVOKED) > 0,
        Double.isNaN(encrypted) ? null : (Boolean) (encrypted > 0),
        values.sum(TIME_ZONES) > 0,
        values.sum(ICU) > 0);
  }
}
