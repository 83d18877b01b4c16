package io.massifdb.server.node;

import com.ibm.icu.util.VersionInfo;
import io.massifdb.expression.zone.ZoneDatabase;
import io.massifdb.kvapi.RuleVersions;

/// The versions of the time zone rules and of ICU in this process.
public final class LocalRules {
  private LocalRules() {}

  /// Holds the fingerprint, which is computed at its first use.
  private static final class Fingerprint {
    static final String VALUE = ZoneDatabase.fingerprint();
  }

  /// For embedded nodes, which share one JDK and should start quickly.
  public static RuleVersions versions() {
    return new RuleVersions(
        ZoneDatabase.version(),
        "",
        VersionInfo.ICU_VERSION.getMajor() + "." + VersionInfo.ICU_VERSION.getMinor());
  }

  public static RuleVersions withFingerprint() {
    return new RuleVersions(
        ZoneDatabase.version(),
        Fingerprint.VALUE,
        VersionInfo.ICU_VERSION.getMajor() + "." + VersionInfo.ICU_VERSION.getMinor());
  }
}
