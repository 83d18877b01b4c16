package io.massifdb.simulation;

import io.massifdb.expression.SqlException;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.simulation.workload.InvariantViolation;
import io.massifdb.testkit.SeededRandom;
import java.time.Duration;
import java.util.List;

/// A client that stays with one node and knows how long it has been waiting. It repeats a failed
/// transaction, so its wait includes the retries.
final class TimedClient {
  /// Row 0 is common to all clients, and each node's client has the row of its number.
  static final List<String> SETUP =
      List.of(
          "CREATE TABLE timed (id int PRIMARY KEY, n int NOT NULL)",
          "INSERT INTO timed SELECT i, 0 FROM generate_series(0, 5) i",
          "ALTER TABLE timed SPLIT AT VALUES (1), (3)");

  private static final Duration RETRY = Duration.ofMillis(20);
  private static final int PAUSE_MILLIS_MAX = 400;
  private static final double ALTER_CHANCE = 0.03;

  final SimulatedMachine machine;
  private final SimulatedClient connection;
  private final Clock clock;
  private final SeededRandom random;
  private final boolean alters;
  private List<String> running = List.of();
  private long begunNanos;
  private String lastError = "none";
  private boolean hasColumn;

  /// @param alters whether the client also changes the table's columns
  TimedClient(
      SimulatedMachine machine,
      SimulatedClient connection,
      Clock clock,
      SeededRandom random,
      boolean alters) {
    this.machine = machine;
    this.connection = connection;
    this.clock = clock;
    this.random = random;
    this.alters = alters;
  }

  /// How long the present transaction has taken so far.
  Duration waited() {
    return running.isEmpty()
        ? Duration.ZERO
        : Duration.ofNanos(clock.monotonicNanos() - begunNanos);
  }

  String describe() {
    return "the client of %s has waited %d ms for %s; its last error: %s"
        .formatted(machine.id(), waited().toMillis(), running, lastError);
  }

  /// Runs one transaction until it succeeds. Returns false if the connection is lost.
  boolean transact() throws InterruptedException {
    clock.sleep(Duration.ofMillis(random.nextInt(PAUSE_MILLIS_MAX)));
    running = draw();
    begunNanos = clock.monotonicNanos();
    lastError = "none";
    while (!attempt()) {
      if (connection.isBroken()) {
        return false;
      }
      clock.sleep(RETRY);
    }
    running = List.of();
    return true;
  }

  private List<String> draw() {
    int node = machine.id().value();
    if (alters && random.chance(ALTER_CHANCE)) {
      hasColumn = !hasColumn;
      String change = hasColumn ? "ADD IF NOT EXISTS c%d int" : "DROP IF EXISTS c%d";
      return List.of("ALTER TABLE timed " + change.replace("%d", String.valueOf(node)));
    }
    String own = "UPDATE timed SET n = n + 1 WHERE id = " + node;
    return switch (random.nextInt(3)) {
      case 0 -> List.of(own);
      case 1 -> List.of("SELECT sum(n) FROM timed");
      default -> List.of("BEGIN", "UPDATE timed SET n = n + 1 WHERE id = 0", own, "COMMIT");
    };
  }

  private boolean attempt() {
    try {
      running.forEach(connection::query);
      return true;
    } catch (SqlException e) {
      lastError = e.state().code() + " " + e.message();
      if (lastError.startsWith("XX") || lastError.startsWith("42")) {
        throw new InvariantViolation("unexpected error " + lastError);
      }
      rollBack();
      return false;
    }
  }

  private void rollBack() {
    try {
      var _ = connection.query("ROLLBACK");
    } catch (SqlException _) {
      connection.close();
    }
  }
}
