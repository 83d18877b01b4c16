package io.massifdb.expression;

import io.massifdb.kvapi.settings.ClusterSetting;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The version of PostgreSQL that a cluster presents itself as. It decides only what would change
/// the outcome of an existing program: the reported version, the shape of the system tables, and
/// the reach of CREATEROLE. New syntax works at every version.
public enum PostgresVersion {
  V15(15, 20),
  V18(18, 6);

  public static final PostgresVersion DEFAULT = V15;

  /// Describes the setting. Unlike the other cluster settings, its value is stored in the catalog,
  /// so a statement sees one version from its plan to its rows.
  public static final ClusterSetting<String> SETTING =
      ClusterSetting.choice(
          "sql.postgresql_version",
          DEFAULT.toString(),
          List.of(V15.toString(), V18.toString()),
          "the version of PostgreSQL that the cluster reports, 15 or 18, which its system tables"
              + " and CREATEROLE follow; it never falls");

  private final int major;
  private final int minor;

  PostgresVersion(int major, int minor) {
    this.major = major;
    this.minor = minor;
  }

  public static Optional<PostgresVersion> ofMajor(int major) {
    return Stream.of(values()).filter(it -> it.major == major).findFirst();
  }

  /// @throws IllegalArgumentException if the text is no value of the setting
  public static PostgresVersion parse(String text) {
    return ofMajor(Integer.parseInt(SETTING.parse(text))).orElseThrow();
  }

  public boolean isAtLeast(PostgresVersion other) {
    return major >= other.major;
  }

  public int major() {
    return major;
  }

  /// The value of `server_version`, such as `18.6`.
  public String release() {
    return major + "." + minor;
  }

  /// The value of `server_version_num`, such as 180006.
  public int number() {
    return major * 10_000 + minor;
  }

  /// The statement that moves a cluster to this version.
  public String statement() {
    return "SET CLUSTER SETTING %s = '%s'".formatted(SETTING.name(), this);
  }

  /// The value of the setting, such as `18`.
  @Override
  public String toString() {
    return Integer.toString(major);
  }
}
