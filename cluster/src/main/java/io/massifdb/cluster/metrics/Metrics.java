package io.massifdb.cluster.metrics;

import io.massifdb.kvapi.seam.Clock;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.DoubleSupplier;
import java.util.function.LongConsumer;

/// The metrics of one node; each node in a process has its own registry. Statement metrics are
/// counted here, and all others are read from a [MetricSource] at each scrape. Exemplars are off,
/// because the library samples them with its own thread and clock. Thread-safe.
public final class Metrics implements Clock.Observer {
  private static final double[] SECONDS = {
    0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10,
    30
  };

  /// A rate misses the first increase of a series that appears with it, so these start at 0.
  private static final List<String> WATCHED_STATES =
      List.of("40001", "40003", "40P01", "53000", "53100", "53200", "57P03", "XX000");

  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final List<MetricSource> sources = new CopyOnWriteArrayList<>();
  private final Counter statements =
      counted("massif_sql_statements_total", "Statements by kind of outcome", "outcome");
  private final Counter errors =
      counted(
          "massif_sql_errors_total", "Errors that clients got for their statements", "sqlstate");
  private final Counter transactions =
      counted(
          "massif_transactions_total",
          "Ended transactions; one that is restarted may count as a rollback first",
          "outcome");
  private final Counter retries =
      counted(
          "massif_transaction_restarts_total",
          "Repeats of transactions that the server began after a conflict");
  private final Counter failedRetries =
      counted(
          "massif_transaction_failed_restarts_total",
          "Repeats whose results differed from what the client had seen, or that were cancelled");
  private final Counter deadlocks =
      counted(
          "massif_transaction_deadlocks_total",
          "Transactions that were aborted to end a deadlock, whether or not the client was told");
  private final Counter waits =
      counted(
          "massif_sql_wait_seconds_total",
          "Time that statements have waited for locks, for ranges (consensus) and for timestamps"
              + " (oracle)",
          "wait");
  private final Counter planning =
      counted("massif_sql_planning_seconds_total", "Time that statements have spent on planning");
  private final Counter planCache =
      counted("massif_plan_cache_lookups_total", "Lookups in the plan cache", "result");
  private final Counter taskRuns =
      counted("massif_task_runs_total", "Runs of periodic background tasks", "task");
  private final Counter taskFailures =
      counted(
          "massif_task_failures_total",
          "Runs of periodic tasks that failed; the task goes on",
          "task");
  private final Counter taskSeconds =
      counted("massif_task_seconds_total", "Time that runs of periodic tasks have taken", "task");
  private final Counter backoffs =
      counted("massif_retries_total", "Pauses before the node tried or looked again", "policy");
  private final LongConsumer latency =
      timer(
          "massif_sql_statement_seconds",
          "Time from the statement's arrival to its last row and its implicit commit");

  // Looked up once, since every statement updates them.
  private final CounterDataPoint successes = statements.labelValues("ok");
  private final CounterDataPoint failures = statements.labelValues("error");
  private final CounterDataPoint commits = transactions.labelValues("commit");
  private final CounterDataPoint rollbacks = transactions.labelValues("rollback");
  private final CounterDataPoint lockWaits = waits.labelValues("lock");
  private final CounterDataPoint consensusWaits = waits.labelValues("consensus");
  private final CounterDataPoint oracleWaits = waits.labelValues("oracle");
  private final CounterDataPoint planHits = planCache.labelValues("hit");
  private final CounterDataPoint planMisses = planCache.labelValues("miss");
  private final CounterDataPoint planShapes = planCache.labelValues("shape");

  private final Executor textWriter;

  /// Writes the text format on the thread that asks for it.
  public Metrics() {
    this(Runnable::run);
  }

  /// @param textWriter runs the library's writer of the text format. It puts single characters into
  ///   a `BufferedWriter`, which on a virtual thread copies its buffer for each of the first 8,192.
  ///   A node that is asked all the time needs platform threads here.
  public Metrics(Executor textWriter) {
    this.textWriter = textWriter;
    for (String state : WATCHED_STATES) {
      errors.initLabelValues(state);
    }
    // A metric without any series would be missing from the first scrapes.
    backoffs.initLabelValues("routing");
    List.of(taskRuns, taskFailures, taskSeconds).forEach(it -> it.initLabelValues("catalog-lease"));
  }

  @Override
  public void taskRan(String task, long nanos, boolean failed) {
    taskRuns.labelValues(task).inc();
    taskFailures.labelValues(task).inc(failed ? 1 : 0);
    addSeconds(taskSeconds.labelValues(task), nanos);
  }

  @Override
  public void retried(String policy) {
    backoffs.labelValues(policy).inc();
  }

  public void statement(boolean failed, long nanos) {
    (failed ? failures : successes).inc();
    latency.accept(nanos);
  }

  public void error(String sqlState) {
    errors.labelValues(sqlState).inc();
  }

  public void transactionEnded(boolean committed) {
    (committed ? commits : rollbacks).inc();
  }

  public void waited(long lockNanos, long consensusNanos, long oracleNanos) {
    addSeconds(lockWaits, lockNanos);
    addSeconds(consensusWaits, consensusNanos);
    addSeconds(oracleWaits, oracleNanos);
  }

  public void planned(long nanos) {
    addSeconds(planning, nanos);
  }

  private static void addSeconds(CounterDataPoint seconds, long nanos) {
    if (nanos > 0) {
      seconds.inc(nanos / 1e9);
    }
  }

  public void deadlocks(int count) {
    if (count > 0) {
      deadlocks.inc(count);
    }
  }

  public void restart() {
    retries.inc();
  }

  public void failedRestart() {
    failedRetries.inc();
  }

  public void planCacheLookup(boolean hit) {
    (hit ? planHits : planMisses).inc();
  }

  /// A statement with new constants used the plan of its shape.
  public void planOfShape() {
    planShapes.inc();
  }

  public void source(MetricSource source) {
    sources.add(source);
  }

  public void gauge(String name, String help, DoubleSupplier value) {
    source(scrape -> {
      if (scrape.includes(name)) {
        scrape.gauge(name, help, value.getAsDouble());
      }
    });
  }

  /// Adds a counter that another component maintains and that is read at each scrape.
  public void counter(String name, String help, DoubleSupplier value) {
    source(scrape -> {
      if (scrape.includes(name)) {
        scrape.counter(name, help, value.getAsDouble());
      }
    });
  }

  /// Adds a histogram of seconds. The returned consumer takes nanoseconds.
  public LongConsumer timer(String name, String help) {
    return inNanos(histogram(name, help));
  }

  /// As [#timer], one for each value of a label.
  public List<LongConsumer> timers(String name, String help, String label, List<String> values) {
    Histogram histogram = histogram(name, help, label);
    return values.stream().map(value -> inNanos(histogram.labelValues(value))).toList();
  }

  private static LongConsumer inNanos(DistributionDataPoint seconds) {
    return nanos -> seconds.observe(nanos / 1e9);
  }

  private Histogram histogram(String name, String help, String... labels) {
    return Histogram.builder()
        .name(name)
        .help(help)
        .labelNames(labels)
        .classicUpperBounds(SECONDS)
        .classicOnly()
        .withoutExemplars()
        .register(registry);
  }

  private Counter counted(String name, String help, String... labels) {
    return Counter.builder()
        .name(name)
        .help(help)
        .labelNames(labels)
        .withoutExemplars()
        .register(registry);
  }

  /// All metrics in Prometheus' text exposition format 0.0.4.
  public byte[] text() {
    return text(List.of());
  }

  /// As [#text()], but only the metrics of these names, if there are any.
  public byte[] text(List<String> names) {
    Scrape scrape = new Scrape(Set.copyOf(names));
    registry.scrape(scrape::includes).forEach(scrape::add);
    sources.forEach(source -> source.report(scrape));
    return CompletableFuture.supplyAsync(() -> written(scrape), textWriter).join();
  }

  private static byte[] written(Scrape scrape) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    try {
      PrometheusTextFormatWriter.create().write(text, scrape.snapshots());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toByteArray();
  }

  /// The metrics of these names, or all if none is named.
  public MetricValues values(String... names) {
    return MetricValues.parse(text(List.of(names)));
  }
}
