package io.massifdb.importer;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/// Watches the subscription copy the rows and follow the changes.
final class Replication {
  /// A lag below this counts as having caught up.
  private static final Duration CLOSE_ENOUGH = Duration.ofSeconds(1);

  private static final Duration POLL = Duration.ofMillis(10);
  private static final Duration COPY_POLL = Duration.ofMillis(500);
  private static final Duration SCHEMA_CHECK_INTERVAL = Duration.ofSeconds(30);

  /// For so long the subscription may report an error, as it does after the loss of a node.
  private static final Duration ERROR_PATIENCE = Duration.ofMinutes(2);

  private final Server source;
  private final Slot slot;
  private final Subscription subscription;
  private final SchemaFingerprint schema;
  private final Output out;
  private final Stopwatch lastSchemaCheck = new Stopwatch();
  private final Stopwatch lastProgress = new Stopwatch();

  /// The user may have removed the cause of this error, so only its return counts.
  private final String earlierErrorTime;

  private Stopwatch errorAge = new Stopwatch();
  private String error = "";

  Replication(
      Server source, Slot slot, Subscription subscription, SchemaFingerprint schema, Output out)
      throws ImportException {
    this.source = source;
    this.slot = slot;
    this.subscription = subscription;
    this.schema = schema;
    this.out = out;
    earlierErrorTime = subscription.status().errorTime();
  }

  void awaitCopy() throws ImportException {
    Subscription.Tables tables = subscription.tables();
    while (tables.ready() < tables.all()) {
      watch();
      if (lastProgress.isDue(Output.PROGRESS_INTERVAL)) {
        out.line(
            "  %s of %s copied%s"
                .formatted(tables.ready(), Output.count(tables.all(), "table"), copies()));
      }
      Stopwatch.pause(COPY_POLL);
      tables = subscription.tables();
    }
    out.line("Copied " + Output.count(tables.all(), "table"));
  }

  /// The source counts the rows that it sends, and estimates how many there are.
  private String copies() throws ImportException {
    List<List<String>> rows =
        source.rows(
            """
            SELECT coalesce(c.oid::regclass::text, 'a table'), tuples_processed,
              coalesce(reltuples, -1)::bigint
            FROM pg_stat_progress_copy p LEFT JOIN pg_class c ON c.oid = p.relid
            WHERE datname = current_database() AND command = 'COPY TO' ORDER BY 1\
            """);
    return rows.stream()
        .map(row -> {
          long estimate = Long.parseLong(row.get(2));
          return "; %s: %s%s"
              .formatted(
                  row.get(0),
                  Output.count(Long.parseLong(row.get(1)), "row"),
                  estimate > 0 ? " of about " + Output.count(estimate, "row") : "");
        })
        .collect(Collectors.joining());
  }

  /// Waits until the target is only a moment behind, and returns that lag.
  String catchUp() throws ImportException {
    while (true) {
      Stopwatch lag = new Stopwatch();
      String mark = slot.mark();
      while (!awaitConfirmed(mark, CLOSE_ENOUGH)) {
        watch();
        if (lastProgress.isDue(Output.PROGRESS_INTERVAL)) {
          out.line("  lag: over %s, %s of WAL".formatted(lag.seconds(), slot.backlog()));
        }
      }
      if (!lag.isPast(CLOSE_ENOUGH)) {
        return lag.seconds();
      }
    }
  }

  /// Returns whether the target has applied, within the time, all that has committed so far.
  boolean awaitApplied(Duration patience) throws ImportException {
    return awaitConfirmed(slot.mark(), patience);
  }

  private boolean awaitConfirmed(String mark, Duration patience) throws ImportException {
    Stopwatch waited = new Stopwatch();
    while (!slot.hasConfirmed(mark)) {
      if (waited.isPast(patience)) {
        return false;
      }
      Stopwatch.pause(POLL);
    }
    return true;
  }

  /// Fails if the source's schema has changed or the subscription cannot go on.
  void verifyHealth() throws ImportException {
    schema.verify(source);
    watch();
  }

  /// As [#verifyHealth], but cheap enough to be called all the time.
  void watch() throws ImportException {
    slot.keepInUse();
    slot.requireUsable();
    Subscription.Status status = subscription.status();
    boolean isNew = !status.error().equals(error);
    if (isNew) {
      error = status.error();
      errorAge = new Stopwatch();
    }
    boolean stopped =
        !status.enabled() || (status.lasting() && !status.errorTime().equals(earlierErrorTime));
    // DDL at the source is the likeliest cause of an error, and the one that helps to know.
    if (isNew || stopped || lastSchemaCheck.isDue(SCHEMA_CHECK_INTERVAL)) {
      schema.verify(source);
    }
    if (stopped || (!error.isEmpty() && errorAge.isPast(ERROR_PATIENCE))) {
      throw new ImportException(
          "the subscription has stopped"
              + (error.isEmpty() ? "" : ": " + error)
              + ". Remove the cause and run this command again");
    }
    if (isNew && !error.isEmpty()) {
      out.line("  the subscription tries again after: " + error);
    }
  }
}
