package io.massifdb.server.console.api;

import static io.massifdb.server.console.api.Overview.CRITICAL;
import static io.massifdb.server.console.api.Overview.WARNING;

import io.massifdb.kvapi.NodeId;
import io.massifdb.server.console.api.Overview.Problem;
import io.massifdb.server.console.history.NodeSetup;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Finds certificates that need renewing, and nodes that are set up unlike the others. The
/// thresholds are those of `deploy/monitoring/alerts.yml`.
final class SetupProblems {
  private static final Duration EXPIRY_WARNING = Duration.ofDays(14);

  private SetupProblems() {}

  static List<Problem> of(Map<NodeId, NodeSetup> nodes, long nowMillis) {
    List<Problem> found = new ArrayList<>();
    Collection<NodeSetup> all = nodes.values();
    boolean someEncrypted = all.stream().anyMatch(it -> Boolean.TRUE.equals(it.encrypted()));
    new TreeMap<>(nodes)
        .forEach((node, setup) -> {
          int id = node.value();
          certificates(id, setup, nowMillis, found);
          if (someEncrypted && Boolean.FALSE.equals(setup.encrypted())) {
            String text = "Node " + id + " is not encrypted, but others are";
            found.add(new Problem(WARNING, "partly_encrypted", id, text));
          }
        });
    if (all.stream().anyMatch(NodeSetup::seesOtherTimeZoneRules)) {
      String text = "The nodes have different time-zone rules";
      found.add(new Problem(WARNING, "time_zone_rules", null, text));
    }
    if (all.stream().anyMatch(NodeSetup::seesOtherIcu)) {
      String text = "The nodes have different versions of ICU";
      found.add(new Problem(WARNING, "icu_versions", null, text));
    }
    return found;
  }

  private static void certificates(int id, NodeSetup setup, long nowMillis, List<Problem> found) {
    if (setup.certificateRevoked()) {
      String text = "The certificate of node " + id + " is revoked";
      found.add(new Problem(CRITICAL, "certificate_revoked", id, text));
    }
    if (setup.certificatesRefused()) {
      String text = "Node " + id + " refuses its new certificate files; its log says why";
      found.add(new Problem(WARNING, "certificates_refused", id, text));
    }
    double expiry = setup.certificateExpirySeconds();
    if (expiry * 1000 - nowMillis < EXPIRY_WARNING.toMillis()) {
      String text =
          "A certificate of node "
              + id
              + " is valid only until "
              + Instant.ofEpochSecond((long) expiry);
      found.add(new Problem(WARNING, "certificate_expiring", id, text));
    }
  }
}
