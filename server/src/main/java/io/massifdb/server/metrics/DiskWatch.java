package io.massifdb.server.metrics;

import io.massifdb.cluster.metrics.MetricSource;
import io.massifdb.cluster.metrics.Scrape;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.task.PeriodicTask;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells how full the disk of the data directory is, and warns before it is full. Thread-safe.
public final class DiskWatch implements MetricSource, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);
  private static final Duration INTERVAL = Duration.ofSeconds(10);
  private static final long USED_VALID_NANOS = Duration.ofSeconds(1).toNanos();
  private static final double LOW = 0.15;

  /// Above [#LOW], so that the files of a compaction do not flip the warning.
  private static final double ENOUGH = 0.18;

  private final Disk disk;
  private final Clock clock;
  private volatile long quotaBytes;
  private volatile @Nullable Used used;
  private final PeriodicTask checks;

  /// Confined to the thread that checks.
  private boolean warned;

  private record Used(OptionalLong bytes, long atNanos) {}

  public DiskWatch(Disk disk, Clock clock) {
    this.disk = disk;
    this.clock = clock;
    this.checks =
        new PeriodicTask(
            "disk-watch",
            clock,
            () -> INTERVAL,
            () -> space().ifPresent(this::check),
            e -> LOG.warn("the disk was not checked", e));
  }

  /// The data directory may take no more than this, whatever its file system says; 0 for none.
  public void quota(long bytes) {
    quotaBytes = bytes;
  }

  /// Empty for a node without a file system, or one that cannot be read.
  public Optional<Disk.Space> space() {
    try {
      return disk.space().map(this::underQuota);
    } catch (IOException e) {
      LOG.debug("the size of the disk is not known", e);
      return Optional.empty();
    }
  }

  private Disk.Space underQuota(Disk.Space whole) {
    long quota = quotaBytes;
    if (quota == 0) {
      return whole;
    }
    long left = Math.max(0, quota - usedBytes().orElse(0));
    return new Disk.Space(
        Math.min(quota, whole.capacityBytes()), Math.min(left, whole.availableBytes()));
  }

  /// Anybody may ask for metrics, so the files are listed once a second at most.
  private OptionalLong usedBytes() {
    long now = clock.monotonicNanos();
    Used known = used;
    if (known == null || now - known.atNanos() >= USED_VALID_NANOS) {
      try {
        known = new Used(disk.usedBytes(), now);
      } catch (IOException e) {
        LOG.debug("the size of the data directory is not known", e);
        return OptionalLong.empty();
      }
      used = known;
    }
    return known.bytes();
  }

  @Override
  public void report(Scrape scrape) {
    if (scrape.wants("massif_disk_capacity") || scrape.wants("massif_disk_available")) {
      space().ifPresent(space -> report(scrape, space));
    }
    if (scrape.wants("massif_disk_used")) {
      usedBytes()
          .ifPresent(bytes ->
              scrape.gauge(
                  "massif_disk_used_bytes", "Size of the files in the data directory", bytes));
    }
  }

  private static void report(Scrape scrape, Disk.Space space) {
    scrape.gauge(
        "massif_disk_capacity_bytes",
        "Size of the data directory's file system, or --disk-quota if that is less",
        space.capacityBytes());
    scrape.gauge(
        "massif_disk_available_bytes", "What the node can still write", space.availableBytes());
  }

  /// Starts logging when the disk becomes nearly full and when it recovers.
  public void start(Scheduler scheduler) {
    checks.start(scheduler);
  }

  /// Returns whether the warning stands.
  boolean check(Disk.Space space) {
    double free = (double) space.availableBytes() / space.capacityBytes();
    if (!warned && free < LOW) {
      warned = true;
      LOG.warn(
          "the disk is nearly full: {} of {} MiB are available",
          space.availableBytes() >> 20,
          space.capacityBytes() >> 20);
    } else if (warned && free >= ENOUGH) {
      warned = false;
      LOG.warn("the disk has room again");
    }
    return warned;
  }

  @Override
  public void close() {
    checks.close();
  }
}
