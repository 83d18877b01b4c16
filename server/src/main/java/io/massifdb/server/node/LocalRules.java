package io.massifdb.server.node;

import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.zone.ZoneDatabase;
import io.massifdb.kvapi.RuleVersions;

/// The versions of the time zone rules and of ICU in this process.
public final class LocalRules {
  private LocalRules() {}

  /// For embedded nodes, which share one JDK and should start quickly.
  public static RuleVersions versions() {
    return new RuleVersions(ZoneDatabase.version(), "", Collation.actualVersion());
  }

  public static RuleVersions withFingerprint() {
    return new RuleVersions(
        ZoneDatabase.version(), ZoneDatabase.fingerprint(), Collation.actualVersion());
  }
}
