package io.massifdb.cluster.allocator;

import io.massifdb.kvapi.settings.ClusterSetting;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.rangestore.load.LoadSettings;
import java.time.Duration;
import java.util.List;

/// When load and disk use move something, as the cluster settings say in one round.
///
/// @param byLoad whether load moves anything
/// @param splitLoad requests per second from which a range may be split
/// @param load requests per second below which no node counts as overloaded
/// @param loadTolerance by which part a node's load may exceed the mean
/// @param disk the part of a disk that must be in use before it sheds replicas
/// @param diskTolerance by which part of their capacities the use of two disks may differ
public record Thresholds(
    boolean byLoad,
    double splitLoad,
    double load,
    double loadTolerance,
    double disk,
    double diskTolerance) {
  public static final ClusterSetting<String> BALANCE_LOAD =
      ClusterSetting.choice(
          "allocator.balance_load",
          "auto",
          List.of("auto", "on", "off"),
          "whether load splits ranges and moves leases and replicas; auto is off if all nodes share"
              + " one host and no load threshold is set, except for tenant groups");

  public static final ClusterSetting<Long> LOAD =
      ClusterSetting.integer(
          "allocator.load_threshold",
          1_000,
          10,
          1_000_000_000,
          "requests per second, weighted by their cost, below which a node is not overloaded;"
              + " range.split_load counts if it is less");

  public static final ClusterSetting<Double> LOAD_TOLERANCE =
      ClusterSetting.decimal(
          "allocator.load_tolerance",
          0.25,
          0.1,
          1,
          "the part by which a node's load may exceed the mean");

  public static final ClusterSetting<Duration> LOAD_PATIENCE =
      ClusterSetting.duration(
          "allocator.load_patience",
          Duration.ofSeconds(10),
          Duration.ofSeconds(1),
          Duration.ofHours(1),
          "how long a node must be overloaded before something moves");

  public static final ClusterSetting<Double> DISK =
      ClusterSetting.decimal(
          "allocator.disk_threshold",
          0.7,
          0.01,
          1,
          "the part of a disk in use from which replicas move to emptier disks");

  public static final ClusterSetting<Double> DISK_TOLERANCE =
      ClusterSetting.decimal(
          "allocator.disk_tolerance",
          0.1,
          0.01,
          1,
          "the difference between the parts in use of two disks that moves nothing");

  public static final ClusterSetting<Boolean> HOMES =
      ClusterSetting.bool(
          "allocator.home_nodes",
          true,
          "whether the leases that a database uses gather on one node while that can serve them");
  public static final List<ClusterSetting<?>> SETTINGS =
      List.of(
          HOMES,
          BALANCE_LOAD,
          LOAD,
          LOAD_TOLERANCE,
          LOAD_PATIENCE,
          DISK,
          DISK_TOLERANCE,
          LoadSettings.SPLIT_LOAD,
          LoadSettings.MERGE_DELAY);

  /// Nodes on one host share its processors: to spread the load would only add messages.
  static Thresholds of(ClusterSettings settings, int hosts) {

    String mode = settings.get(BALANCE_LOAD);
    double splitLoad = settings.get(LoadSettings.SPLIT_LOAD).doubleValue();
    return new Thresholds(
        mode.equals("auto") ? hosts > 1 || isTuned(settings) : mode.equals("on"),
        splitLoad,
        Math.min(settings.get(LOAD).doubleValue(), splitLoad),
        settings.get(LOAD_TOLERANCE),
        settings.get(DISK),
        settings.get(DISK_TOLERANCE));
  }

  /// Whether tenant groups have rules of their own. Their owner has asked for that, so it also
  /// holds on one host.
  static boolean spreadsGroups(ClusterSettings settings) {
    return !settings.get(BALANCE_LOAD).equals("off");
  }

  private static boolean isTuned(ClusterSettings settings) {
    return settings.source(LOAD) != ClusterSettings.Source.DEFAULT
        || settings.source(LoadSettings.SPLIT_LOAD) != ClusterSettings.Source.DEFAULT;
  }

  /// The requests per second up to which a node may be the home of databases.
  static double homeLoad(ClusterSettings settings, int hosts, int processors) {
    if (!settings.get(HOMES)) {
      return 0;
    }
    Thresholds thresholds = of(settings, hosts);
    if (hosts <= 1 && !thresholds.byLoad) {
      return Double.POSITIVE_INFINITY;
    }
    return isTuned(settings) ? thresholds.load : thresholds.load * processors;
  }
}
