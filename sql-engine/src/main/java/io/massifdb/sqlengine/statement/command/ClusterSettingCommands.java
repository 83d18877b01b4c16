package io.massifdb.sqlengine.statement.command;

import io.massifdb.cluster.settings.StoredSettings;
import io.massifdb.cluster.version.ClusterVersion;
import io.massifdb.cluster.version.VersionRange;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.settings.ClusterSetting;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.kvapi.settings.ClusterSettings.Source;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlengine.execution.portal.TextRows;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlfrontend.tree.Utility.ClusterSettingStatement;
import io.massifdb.systemcatalog.state.ClusterSettingRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// SET, RESET and SHOW CLUSTER SETTING. The active format version is shown as the setting
/// `version`, and setting that finalizes an upgrade.
public final class ClusterSettingCommands {
  private static final String VERSION = "version";
  private static final String NEWEST = Integer.toString(VersionRange.THIS_BUILD.newest());

  private final ClusterVersion clusterVersion;
  private final ClusterSettings settings;
  private final StoredSettings storedSettings;
  private final Supplier<PostgresVersion> postgresVersion;
  private final ResultSink results;
  private final TextRows rows;
  private final BlockStatus status;

  public ClusterSettingCommands(
      ClusterVersion clusterVersion,
      ClusterSettings settings,
      StoredSettings storedSettings,
      Supplier<PostgresVersion> postgresVersion,
      ResultSink results,
      TextRows rows,
      BlockStatus status) {
    this.clusterVersion = clusterVersion;
    this.settings = settings;
    this.storedSettings = storedSettings;
    this.postgresVersion = postgresVersion;
    this.results = results;
    this.rows = rows;
    this.status = status;
  }

  public static List<Column> columns(ClusterSettingStatement.Show show) {
    String name = show.name();
    return (name != null
            ? Stream.of(name)
            : Stream.of(
                "variable", "value", "setting_type", "source", "default_value", "description"))
        .map(TextRows::column)
        .toList();
  }

  /// Returns the settings in effect on this node, ordered by name.
  public static List<ClusterSettingRow> rows(
      ClusterVersion clusterVersion, ClusterSettings settings, PostgresVersion postgresVersion) {
    List<ClusterSettingRow> all = new ArrayList<>();
    for (ClusterSetting<?> setting : settings.all()) {
      all.add(
          setting.equals(PostgresVersion.SETTING) ? row(postgresVersion) : row(setting, settings));
    }
    all.add(
        new ClusterSettingRow(
            VERSION,
            Integer.toString(clusterVersion.active()),
            "version",
            "cluster",
            NEWEST,
            null,
            null,
            "the active format version; setting it to the newest finalizes an upgrade"));
    all.sort(Comparator.comparing(ClusterSettingRow::name));
    return all;
  }

  private static <T extends Comparable<T>> ClusterSettingRow row(
      ClusterSetting<T> setting, ClusterSettings settings) {
    return row(setting, settings.get(setting), settings.source(setting));
  }

  private static ClusterSettingRow row(PostgresVersion version) {
    return row(
        PostgresVersion.SETTING,
        version.toString(),
        version == PostgresVersion.DEFAULT ? Source.DEFAULT : Source.CLUSTER);
  }

  private static <T extends Comparable<T>> ClusterSettingRow row(
      ClusterSetting<T> setting, T value, Source source) {
    T min = setting.min();
    T max = setting.max();
    return new ClusterSettingRow(
        setting.name(),
        setting.format(value),
        setting.typeName(),
        source.name().toLowerCase(Locale.ROOT),
        setting.format(setting.defaultValue()),
        min == null ? null : setting.format(min),
        max == null ? null : setting.format(max),
        setting.description());
  }

  /// A plain SET accepts any name with a dot, so forgetting CLUSTER SETTING raises no error.
  public void warnIfNamed(String variable) {
    if (variable.contains(".")
        && settings.all().stream().anyMatch(it -> it.name().equals(variable))) {
      results.notice(
          "WARNING",
          "01000",
          "SET does not change the cluster setting \"" + variable + "\"; use SET CLUSTER SETTING");
    }
  }

  public void set(ClusterSettingStatement.Set set) {
    String name = set.name();
    String value = set.value();
    if (status.inBlock() || status.isNested()) {
      throw new SqlException(
          SqlState.ACTIVE_SQL_TRANSACTION, set.tag() + " cannot run inside a transaction block");
    }
    if (name.equals(VERSION)) {
      setVersion(value);
    } else if (value == null) {
      storedSettings.reset(name);
    } else {
      storedSettings.set(name, value);
    }
  }

  private void setVersion(@Nullable String value) {
    int active = clusterVersion.active();
    for (int version = active; version <= VersionRange.THIS_BUILD.newest(); version++) {
      if (Integer.toString(version).equals(value)) {
        List<String> leftovers = version > active ? clusterVersion.leftovers() : List.of();
        clusterVersion.finalizeUpgrade(version);
        leftovers.forEach(it -> results.notice("WARNING", SqlState.WARNING.code(), it));
        return;
      }
    }
    throw new SqlException(
        SqlState.INVALID_PARAMETER_VALUE,
        "cluster setting \"version\" must be between " + active + " and " + NEWEST,
        "The active version never falls, and cannot pass the newest format version of this node.",
        null);
  }

  public void show(ClusterSettingStatement.Show show, boolean describeRows) {
    String name = show.name();
    if (name != null && !name.equals(VERSION)) {
      var _ = storedSettings.named(name);
    }
    rows.describe(columns(show), describeRows);
    for (ClusterSettingRow row : rows(clusterVersion, settings, postgresVersion.get())) {
      if (name == null) {
        rows.row(
            row.name(),
            row.value(),
            row.type(),
            row.source(),
            row.defaultValue(),
            row.description());
      } else if (row.name().equals(name)) {
        rows.row(row.value());
      }
    }
  }
}
