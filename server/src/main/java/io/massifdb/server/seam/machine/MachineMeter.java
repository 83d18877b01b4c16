package io.massifdb.server.seam.machine;

import io.massifdb.cluster.metrics.MetricSource;
import io.massifdb.cluster.metrics.Scrape;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Tells at each scrape how many processors the process may use, and how much of them anybody has
/// used. Thread-safe.
public final class MachineMeter implements MetricSource {
  /// Linux reports times in this unit, whatever its own tick.
  private static final double TICKS_PER_SECOND = 100;

  /// The groups are the processor's number and its user, nice, system, idle and iowait times.
  private static final Pattern TIMES =
      Pattern.compile("cpu(\\d+) (\\d+) (\\d+) (\\d+) (\\d+) (\\d+)");

  private final KernelFiles files;
  private final ReentrantLock lock = new ReentrantLock();
  private @Nullable ControlGroups groups;
  private Map<Integer, Long> lastIdleTicks = Map.of();

  /// A sum of increases, so that it does not jump when the process is given other processors.
  private long idleTicks;

  public MachineMeter() {
    this(Path.of("/"));
  }

  MachineMeter(Path root) {
    this.files = new KernelFiles(root);
  }

  @Override
  public void report(Scrape scrape) {
    if (Stream.of(
            MachineMetrics.PROCESSORS,
            MachineMetrics.IDLE,
            MachineMetrics.CONTAINER,
            MachineMetrics.READ)
        .anyMatch(scrape::wants)) {
      read().report(scrape);
    }
  }

  MachineMetrics read() {
    lock.lock();
    try {
      Map<Integer, Long> idle = idleTicksOfAllowedProcessors();
      idle.forEach((processor, ticks) ->
          idleTicks += Math.max(0, ticks - lastIdleTicks.getOrDefault(processor, ticks)));
      lastIdleTicks = idle;
      int ofMachine = idle.isEmpty() ? Runtime.getRuntime().availableProcessors() : idle.size();
      if (groups == null) {
        groups = new ControlGroups(files);
      }
      // Without the machine's times, the JVM's count has the limit in it already.
      ControlGroups.Limit limit =
          groups
              .limit()
              .filter(
                  it -> idle.isEmpty() ? it.processors() <= ofMachine : it.processors() < ofMachine)
              .orElse(new ControlGroups.Limit(ofMachine, Double.NaN));
      return new MachineMetrics(
          limit.processors(),
          idle.isEmpty() ? Double.NaN : idleTicks / TICKS_PER_SECOND,
          limit.usedSeconds(),
          files.number("/proc/self/io", "read_bytes:"));
    } finally {
      lock.unlock();
    }
  }

  /// Waiting for a disk counts as idle, and time that a hypervisor took does not.
  private Map<Integer, Long> idleTicksOfAllowedProcessors() {
    Map<Integer, Long> all = new HashMap<>();
    for (String line : files.lines("/proc/stat")) {
      Matcher times = TIMES.matcher(line);
      if (times.lookingAt()) {
        long idle = Long.parseLong(times.group(5)) + Long.parseLong(times.group(6));
        // A sandbox such as gVisor reports only zeros, which would look like no idle time.
        if (idle > 0 || !times.group(2).equals("0")) {
          all.put(Integer.valueOf(times.group(1)), idle);
        }
      }
    }
    List<String> spans =
        KernelFiles.split(',', files.text("/proc/self/status", "Cpus_allowed_list:"));
    Map<Integer, Long> allowed = new HashMap<>(all);
    allowed.keySet().removeIf(processor -> spans.stream().noneMatch(it -> holds(it, processor)));
    // A container may show its processors under other numbers.
    return allowed.isEmpty() ? all : allowed;
  }

  /// @param span as `3` or `0-7`
  private static boolean holds(String span, int processor) {
    List<String> ends = KernelFiles.split('-', span);
    return KernelFiles.number(ends.getFirst()) <= processor
        && processor <= KernelFiles.number(ends.getLast());
  }
}
