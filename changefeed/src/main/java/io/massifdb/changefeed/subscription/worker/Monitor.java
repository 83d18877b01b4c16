package io.massifdb.changefeed.subscription.worker;

import io.massifdb.changefeed.subscription.apply.ApplyException;
import io.massifdb.changefeed.subscription.store.WorkerReport;
import io.massifdb.cluster.job.JobProgress;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.systemcatalog.state.SubscriptionStatus;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// What the threads of one subscription's job report about their work. Thread-safe.
final class Monitor {
  private static final int TEXT_MAX = 4096;

  private final SubscriptionMetrics metrics;
  private final AtomicLong applyErrors;
  private final AtomicLong syncErrors;
  private final AtomicLong missingDeletes;
  private final AtomicLong rows;
  private final AtomicLong bytes;
  private volatile int processId;
  private volatile boolean copying;
  private volatile double fraction;
  private volatile int awaitedCopies;
  private volatile SubscriptionStatus.Stream stream = SubscriptionStatus.Stream.NONE;
  private volatile long appliedMicros;
  private volatile SubscriptionStatus.@Nullable Failure failure;

  /// Continues the counts of an earlier run.
  Monitor(WorkerReport last, JobProgress progress, SubscriptionMetrics metrics) {
    this.metrics = metrics;
    this.applyErrors = new AtomicLong(last.counts().applyErrors());
    this.syncErrors = new AtomicLong(last.counts().syncErrors());
    this.missingDeletes = new AtomicLong(last.counts().missingDeletes());
    this.rows = new AtomicLong(progress.rows());
    this.bytes = new AtomicLong(progress.bytes());
    this.fraction = progress.fraction();
    this.appliedMicros = last.appliedMicros();
    this.failure = last.failure();
  }

  /// @param id 0 when the worker has ended
  void runsAs(int id) {
    processId = id;
    stream = SubscriptionStatus.Stream.NONE;
  }

  void copying(boolean is) {
    copying = is;
  }

  void copied(int tables, int ofAll) {
    fraction = ofAll == 0 ? 1 : (double) tables / ofAll;
    awaitedCopies = ofAll - tables;
  }

  int awaitedCopies() {
    return awaitedCopies;
  }

  void leftOutUpdates(long count) {
    metrics.leftOutUpdates(count);
  }

  void wrote(long rowCount, long byteCount, long deletesOfMissingRows) {
    rows.addAndGet(rowCount);
    bytes.addAndGet(byteCount);
    missingDeletes.addAndGet(deletesOfMissingRows);
    metrics.wrote(rowCount);
  }

  void streams(SubscriptionStatus.Stream state) {
    stream = state;
  }

  /// Notes that everything before a position and a time of the publisher is applied.
  ///
  /// @param micros 0 if unknown
  void reached(long lsn, long micros) {
    appliedMicros = micros == 0 ? appliedMicros : micros;
    SubscriptionStatus.Failure last = failure;
    if (last != null && lsn > last.lsn()) {
      failure = null;
    }
  }

  /// Forgets an error that a new connection has overcome, since the copy that follows may be long.
  void connected() {
    SubscriptionStatus.Failure last = failure;
    if (last != null && ApplyException.isTransient(new SqlState(last.sqlState()))) {
      failure = null;
    }
  }

  /// @param lsn the commit position of the transaction at fault; 0 if there is none
  void failed(SqlException error, long lsn, long nowMicros) {
    (copying ? syncErrors : applyErrors).incrementAndGet();
    metrics.failed();
    show(error, lsn, nowMicros);
  }

  /// Shows an error without counting it.
  void show(SqlException error, long lsn, long nowMicros) {
    failure = new SubscriptionStatus.Failure(error.state().code(), text(error), nowMicros, lsn);
  }

  /// Returns all parts of the error, in the lines that psql would print.
  static String text(SqlException error) {
    return cut(error.message())
        + line("DETAIL", error.detail())
        + line("CONTEXT", error.context())
        + line("HINT", error.hint());
  }

  private static String line(String label, @Nullable String text) {
    return text == null ? "" : "\n" + label + ": " + cut(text);
  }

  private static String cut(String text) {
    return text.length() <= TEXT_MAX / 4 ? text : text.substring(0, TEXT_MAX / 4) + "...";
  }

  WorkerReport report(long nowMicros) {
    return new WorkerReport(
        nowMicros,
        processId,
        stream,
        appliedMicros,
        new SubscriptionStatus.Counts(applyErrors.get(), syncErrors.get(), missingDeletes.get()),
        failure);
  }

  JobProgress progress() {
    return new JobProgress(fraction, rows.get(), bytes.get());
  }
}
