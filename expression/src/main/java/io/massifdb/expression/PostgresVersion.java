package io.massifdb.expression;

import io.massifdb.kvapi.settings.ClusterSetting;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The version of PostgreSQL that a cluster presents itself as. It decides only what clients
/// inspect: the reported version, the system tables, the key words and the text of definitions.
/// Statements behave as in PostgreSQL 18 at both.
///
/// Every question that depends on the version is a method here, so this class is the whole list.
/// Other code compares no versions.
public enum PostgresVersion {
  V15(15, 20),
  V18(18, 6);

  /// The version of a new cluster.
  public static final PostgresVersion DEFAULT = V18;

  /// The version of a catalog that stores none.
  public static final PostgresVersion UNSTATED = V15;

  /// Describes the setting. Unlike the other cluster settings, its value is stored in the catalog,
  /// so a statement sees one version from its plan to its rows.
  public static final ClusterSetting<String> SETTING =
      ClusterSetting.choice(
          "sql.postgresql_version",
          DEFAULT.toString(),
          List.of(V15.toString(), V18.toString()),
          "the version of PostgreSQL that the cluster reports, 15 or 18, which its system tables,"
              + " key words and texts of definitions follow");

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

  /// Whether `pg_constraint` has rows for NOT NULL and shows temporal keys as keys. If not, the
  /// constraints that `pg_dump` would lose pass for checks and exclusion constraints.
  public boolean listsLaterConstraints() {
    return this != V15;
  }

  /// Whether the system tables list the functions, roles, collations and text search objects that
  /// came after PostgreSQL 15. They can be used at both versions.
  public boolean listsLaterObjects() {
    return this != V15;
  }

  /// Whether `pg_attribute` shows a default statistics target as NULL rather than as a number.
  public boolean showsDefaultTargetAsNull() {
    return this != V15;
  }

  /// Whether `pg_depend` has a normal dependency of a view's rule on that view.
  public boolean listsViewAsUsedByItsRule() {
    return this == V15;
  }

  /// Whether `pg_subscription` knows the parallel mode of streaming, which is then the default.
  public boolean showsParallelStreaming() {
    return this != V15;
  }

  /// Whether subscribers, which go by the reported version, copy a publication's generated columns.
  public boolean publishesGeneratedColumns() {
    return this != V15;
  }

  /// Whether clients are told of `search_path` and `scram_iterations`. A pooler acts on that.
  public boolean reportsLaterSettings() {
    return this != V15;
  }

  /// Whether the text of a view over one table qualifies its columns with that table.
  public boolean qualifiesColumnsOfSoleTable() {
    return this == V15;
  }

  /// Whether `information_schema` shows a check as it is written in a definition, with its outer
  /// parentheses and NOT VALID.
  public boolean showsWholeCheckClause() {
    return this == V15;
  }

  /// Whether an `aclitem` has a letter for MAINTAIN. Roles hold that privilege at both versions.
  public boolean listsMaintain() {
    return this != V15;
  }

  /// Whether `pg_auth_members` has a row for each grant, with its grantor and options.
  public boolean listsEachGrantOfRole() {
    return this != V15;
  }

  /// Whether `json`, `system_user` and the like are key words, which printed names must quote.
  public boolean hasLaterKeyWords() {
    return this != V15;
  }

  /// Whether a cluster at this version also behaved like it, up to format version 15.
  public boolean hadBehaviourOfItsOwn() {
    return this == V15;
  }

  /// Serves the marks of listings, which say from or until which version a line holds.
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
