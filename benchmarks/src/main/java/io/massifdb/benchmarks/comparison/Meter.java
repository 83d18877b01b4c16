package io.massifdb.benchmarks.comparison;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/// Reads what the servers of one system spend: from Linux's /proc for the processes and their
/// children, and from the /metrics of MassifDB's nodes.
public record Meter(List<Long> processes, List<URI> metrics) {
  static final Meter NONE = new Meter(List.of(), List.of());

  /// Linux reports times in hundredths of a second, whatever its own tick is.
  private static final int MICROS_PER_TICK = 10_000;

  private static final int PATIENCE_MILLIS = 10_000;

  private record ThreadCost(Path thread, Cost cost) {}

  /// The counters, and when they were read.
  static final class Reading {
    private final Map<Cost, Double> totals = new EnumMap<>(Cost.class);

    /// By thread, since a thread's count ends with it.
    private final Map<ThreadCost, Long> ofThreads = new HashMap<>();

    private long metricsNanos;
    private long processesNanos;

    Map<Cost, Double> since(Reading earlier) {
      Map<Cost, Double> spent = new EnumMap<>(Cost.class);
      totals.forEach((cost, total) -> {
        Double before = earlier.totals.get(cost);
        if (before != null) {
          spent.put(cost, total - before);
        }
      });
      ofThreads.forEach((key, count) ->
          spent.merge(
              key.cost, (double) count - earlier.ofThreads.getOrDefault(key, 0L), Double::sum));
      return spent;
    }

    /// For clients that go on while the counters are read: the rates of spending, times seconds.
    Map<Cost, Double> since(Reading earlier, long seconds) {
      Map<Cost, Double> spent = since(earlier);
      long metrics = metricsNanos - earlier.metricsNanos;
      long processes = processesNanos - earlier.processesNanos;
      spent.replaceAll(
          (cost, total) -> total * seconds * 1e9 / (cost.metric == null ? processes : metrics));
      return spent;
    }
  }

  /// The processor time that the processes have used so far, or NaN if it is not known.
  public double processorSeconds() throws IOException {
    Reading reading = new Reading();
    readProcesses(reading);
    return reading.totals.getOrDefault(Cost.PROCESSOR, Double.NaN) / 1e6;
  }

  /// The most resident memory that one of the processes has had since its start, without its
  /// children, or NaN if it is not known.
  public double peakMebibytes() throws IOException {
    if (processes.isEmpty() || !hasProcFiles()) {
      return Double.NaN;
    }
    long kibibytes = 0;
    for (long id : processes) {
      kibibytes = Math.max(kibibytes, status(Path.of("/proc", Long.toString(id)), "VmHWM:"));
    }
    return kibibytes / 1024.0;
  }

  /// Adds up each node's series whose name and labels match the regular expression. Returns the
  /// highest of these sums, or NaN if no node has such a series.
  public double highest(String series) throws IOException {
    Pattern pattern = Pattern.compile("(?:" + series + ") (?<value>\\S+)");
    DoubleStream.Builder sums = DoubleStream.builder();
    for (URI node : metrics) {
      page(node).stream()
          .map(pattern::matcher)
          .filter(Matcher::matches)
          .mapToDouble(line -> Double.parseDouble(line.group("value")))
          .reduce(Double::sum)
          .ifPresent(sums);
    }
    return sums.build().max().orElse(Double.NaN);
  }

  /// The processes last, so that answering for /metrics is not charged to the window.
  Reading start() throws IOException {
    Reading reading = new Reading();
    readMetrics(reading);
    readProcesses(reading);
    return reading;
  }

  Reading end() throws IOException {
    Reading reading = new Reading();
    readProcesses(reading);
    readMetrics(reading);
    return reading;
  }

  private void readMetrics(Reading reading) throws IOException {
    reading.metricsNanos = System.nanoTime();
    for (URI node : metrics) {
      for (String line : page(node)) {
        for (Cost cost : Cost.values()) {
          if (cost.metric != null && line.startsWith(cost.metric + " ")) {
            reading.totals.merge(
                cost, Double.valueOf(line.substring(cost.metric.length())), Double::sum);
          }
        }
      }
    }
  }

  private static List<String> page(URI node) throws IOException {
    var connection = node.toURL().openConnection(Proxy.NO_PROXY);
    connection.setConnectTimeout(PATIENCE_MILLIS);
    connection.setReadTimeout(PATIENCE_MILLIS);
    try (InputStream page = connection.getInputStream()) {
      return new String(page.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    }
  }

  private void readProcesses(Reading reading) throws IOException {
    if (!hasProcFiles()) {
      return;
    }
    reading.processesNanos = System.nanoTime();
    for (long id : processes) {
      ProcessHandle server =
          ProcessHandle.of(id).orElseThrow(() -> new IOException("there is no process " + id));
      readProcess(id, reading);
      for (ProcessHandle child : server.children().toList()) {
        try {
          readProcess(child.pid(), reading);
        } catch (IOException e) {
          if (child.isAlive()) {
            throw e;
          }
        }
      }
    }
  }

  private static void readProcess(long id, Reading reading) throws IOException {
    Path folder = Path.of("/proc", Long.toString(id));
    double micros = (double) processorMicros(Files.readString(folder.resolve("stat")), 4);
    reading.totals.merge(Cost.PROCESSOR, micros, Double::sum);
    try (Stream<Path> threads = Files.list(folder.resolve("task"))) {
      for (Path thread : threads.toList()) {
        readThread(thread, reading);
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private static void readThread(Path thread, Reading reading) throws IOException {
    try {
      reading.ofThreads.put(
          new ThreadCost(thread, Cost.WAKE_UPS), status(thread, "voluntary_ctxt_switches:"));
      String stat = Files.readString(thread.resolve("stat"), StandardCharsets.ISO_8859_1);
      // Linux cuts a thread's name after 15 characters, as in "C2 CompilerThre".
      if (stat.contains(" CompilerThre)")) {
        reading.ofThreads.put(new ThreadCost(thread, Cost.COMPILING), processorMicros(stat, 2));
      }
    } catch (IOException e) {
      if (Files.exists(thread)) {
        throw e;
      }
    }
  }

  /// Sums the times of a file `stat`. Fields 14 and 15 are its own user and system time, and 16 and
  /// 17 those of the children that have ended.
  private static long processorMicros(String stat, int fields) {
    return MICROS_PER_TICK
        * Stream.of(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1))
            .skip(11)
            .limit(fields)
            .mapToLong(Long::parseLong)
            .sum();
  }

  /// The number that the file `status` of a process or thread gives for the field.
  private static long status(Path folder, String field) throws IOException {
    for (String line : Files.readAllLines(folder.resolve("status"), StandardCharsets.ISO_8859_1)) {
      if (line.startsWith(field)) {
        return Long.parseLong(line.replaceAll("\\D", ""));
      }
    }
    throw new IOException(folder + " has no " + field);
  }

  private static boolean hasProcFiles() {
    return Files.exists(Path.of("/proc/self/task"));
  }
}
