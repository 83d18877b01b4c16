package io.massifdb.benchmarks.bulk;

import io.massifdb.benchmarks.client.Endpoint;
import io.massifdb.benchmarks.comparison.Meter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `massif workload bulk`: exit code 1 when a statement fails or leaves the wrong rows.
@Command(
    name = "bulk",
    description =
        "Large writes to one table, each followed by a scan and a rest, beside small writes; prints"
            + " a line for each.",
    mixinStandardHelpOptions = true)
public final class BulkCommand implements Callable<Integer> {
  private static final String HEADER =
      "step\trows\ts\tscan s\tduring p50 ms\tp99 ms\tmax ms\tafter p50 ms\tp99 ms\tmax ms"
          + "\tduring CPU s\tafter CPU s\tcollection CPU s\tpeak MiB\tcount and sum\tstatement";
  private static final String UNKNOWN = "-";
  private static final int ROWS_MIN = 100;
  private static final int ROWS_MAX = 1_000_000_000;
  private static final double EXTRA_CORES_MAX = 0.1;
  private static final int BASELINE_SECONDS_MAX = 20;
  private static final int REST_AFTER_INGESTION_MAX = 10;

  @Option(names = "--url", required = true, paramLabel = "JDBC-URL", description = "the server")
  private String url = "";

  @Option(names = "--user", description = "user (default ${DEFAULT-VALUE})")
  private String user = "massif";

  @Option(
      names = "--rows",
      paramLabel = "N",
      description = "of the table at its largest (default ${DEFAULT-VALUE})")
  private int rows = 1_000_000;

  @Option(
      names = "--rest",
      paramLabel = "S",
      description = "seconds between a scan and the next statement (default ${DEFAULT-VALUE})")
  private int rest = 60;

  @Option(
      names = "--idle",
      paramLabel = "S",
      description = "ends a rest early once the servers of --pids were nearly idle for S seconds")
  private int idle;

  @Option(
      names = "--until",
      paramLabel = "STEP",
      description =
          "the last step, of load, index, insert, update, delete, gap, copy, keep, clear, refill,"
              + " mistake, undo (default undo, and copy on PostgreSQL)")
  private Step.@Nullable Name until;

  @Option(
      names = "--pids",
      split = ",",
      paramLabel = "PID",
      description = "the servers on this machine, for processor time and memory")
  private List<Long> processes = new ArrayList<>();

  @Option(names = "--out", paramLabel = "FILE", description = "file to which the lines go as well")
  private @Nullable Path out;

  /// What the servers use for the small writes and their periodic tasks alone.
  private double idleCores;

  /// For the command line.
  public BulkCommand() {}

  @Override
  public Integer call() throws Exception {
    if (rows < ROWS_MIN || rows > ROWS_MAX || rest < 0) {
      System.err.println(
          "massif workload: --rows takes " + ROWS_MIN + " to " + ROWS_MAX + ", --rest 0 or more");
      return 2;
    }
    if (idle < 0 || (idle > 0 && processes.isEmpty())) {
      System.err.println("massif workload: --idle takes 0 or more, and needs --pids");
      return 2;
    }
    Endpoint endpoint = Endpoint.of(url, user, List.of());
    Path copyFile = Files.createTempFile("massif-bulk", ".tsv");
    try (Connection large = endpoint.connect();
        Connection second = endpoint.connect()) {
      boolean isMassif = isMassif(large);
      Step.Name possible = isMassif ? Step.Name.UNDO : Step.Name.COPY;
      Step.Name last = until == null ? possible : until;
      if (last.compareTo(possible) > 0) {
        System.err.println("massif workload: the steps after copy need MassifDB");
        return 2;
      }
      if (out != null) {
        Files.writeString(out, "");
      }
      report(HEADER);
      LargeTable table = new LargeTable(large, copyFile, isMassif);
      table.drop();
      try (SmallWrites small = SmallWrites.start(second)) {
        measureIdleCores();
        for (Step step : Step.all(rows)) {
          if (step.name().compareTo(last) <= 0) {
            measure(step, table, small);
          }
        }
        if (small.failures() > 0) {
          throw new IllegalStateException(small.failures() + " small writes failed");
        }
        return 0;
      }
    } finally {
      Files.delete(copyFile);
    }
  }

  private static boolean isMassif(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet version = statement.executeQuery("SELECT version()")) {
      return version.next() && version.getString(1).contains("MassifDB");
    }
  }

  /// Takes the quietest quarter of a pause, since new servers still compile and settle. Too low a
  /// baseline only makes a clean-up look longer.
  private void measureIdleCores() throws IOException, InterruptedException {
    if (processes.isEmpty() || rest == 0) {
      return;
    }
    Meter meter = new Meter(processes, List.of());
    Duration quarter = Duration.ofSeconds(Math.min(rest, BASELINE_SECONDS_MAX)).dividedBy(4);
    idleCores = Double.POSITIVE_INFINITY;
    for (int i = 0; i < 4; i++) {
      double before = meter.processorSeconds();
      Thread.sleep(quarter);
      idleCores =
          Math.min(idleCores, (meter.processorSeconds() - before) * 1e3 / quarter.toMillis());
    }
  }

  private void measure(Step step, LargeTable table, SmallWrites small)
      throws IOException, SQLException, InterruptedException {
    Meter meter = new Meter(processes, List.of());
    table.prepare(step);
    double usedAtStart = meter.processorSeconds();
    long start = System.nanoTime();
    table.run(step);
    long written = System.nanoTime();
    double usedWhenWritten = meter.processorSeconds();
    long scanning = System.nanoTime();
    String answer = table.scan();
    long scanned = System.nanoTime();
    table.checkScan(step, answer);
    rest(step.name().isIngested() ? Math.min(rest, REST_AFTER_INGESTION_MAX) : rest, meter);
    long rested = System.nanoTime();
    double usedWhenRested = meter.processorSeconds();
    double idleSeconds = idleCores * (rested - written) / 1e9;
    double collection = step.name() == Step.Name.DELETE ? collect(table, meter) : Double.NaN;
    // This check comes last, so that it does not help with the clean-up that is being measured.
    if (step.name() != Step.Name.LOAD) {
      table.checkIndex(step, rows + rows / 2);
    }
    report(
        String.join(
            "\t",
            step.name().name().toLowerCase(Locale.ROOT),
            Long.toString(step.written()),
            number("%.3f", (written - start) / 1e9),
            number("%.3f", (scanned - scanning) / 1e9),
            latencies(small.between(start, written)),
            latencies(small.between(written, rested)),
            number("%.1f", usedWhenWritten - usedAtStart),
            number("%.1f", Math.max(0, usedWhenRested - usedWhenWritten - idleSeconds)),
            number("%.1f", collection),
            number("%.0f", meter.peakMebibytes()),
            answer,
            step.label()));
  }

  /// Returns the processor seconds that it takes to remove the dead versions and free their space.
  private double collect(LargeTable table, Meter meter)
      throws IOException, SQLException, InterruptedException {
    if (processes.isEmpty() || rest == 0) {
      return Double.NaN;
    }
    double usedAtStart = meter.processorSeconds();
    long start = System.nanoTime();
    table.collectGarbage();
    rest(rest, meter);
    double idleSeconds = idleCores * (System.nanoTime() - start) / 1e9;
    return Math.max(0, meter.processorSeconds() - usedAtStart - idleSeconds);
  }

  private void rest(int seconds, Meter meter) throws IOException, InterruptedException {
    List<Double> used = new ArrayList<>();
    for (int second = 0; second < seconds; second++) {
      if (idle > 0) {
        used.add(meter.processorSeconds());
        if (second >= idle
            && used.getLast() - used.get(second - idle) < (idleCores + EXTRA_CORES_MAX) * idle) {
          return;
        }
      }
      Thread.sleep(Duration.ofSeconds(1));
    }
  }

  private static String latencies(Histogram micros) {
    List<String> cells = new ArrayList<>();
    for (int percentile : List.of(50, 99, 100)) {
      boolean known = micros.getTotalCount() > 0;
      cells.add(known ? number("%.1f", micros.getValueAtPercentile(percentile) / 1e3) : UNKNOWN);
    }
    return String.join("\t", cells);
  }

  private static String number(String format, double value) {
    return Double.isNaN(value) ? UNKNOWN : String.format(Locale.ROOT, format, value);
  }

  private void report(String line) throws IOException {
    System.out.println(line);
    if (out != null) {
      Files.writeString(out, line + "\n", StandardOpenOption.APPEND);
    }
  }
}
