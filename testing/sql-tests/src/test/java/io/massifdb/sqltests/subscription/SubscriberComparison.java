package io.massifdb.sqltests.subscription;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static io.massifdb.testkit.Await.await;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.core.ConditionTimeoutException;

/// Plays one [SubscriberCase]: MassifDB and PostgreSQL subscribe to one publisher, and must end
/// with the same rows. If a conflict stops one, it must stop the other at the same transaction.
final class SubscriberComparison implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(90);

  private final SubscriberCase played;
  private final String massifAddress;
  private final int postgresPort;
  private final Connection publisher;
  private final Connection postgres;
  private final Connection massif;
  private final List<String> differences = new ArrayList<>();
  private int beats;
  private boolean stopped;

  /// The PostgreSQL server is both the publisher and one of the subscribers.
  SubscriberComparison(SubscriberCase played, String massifAddress, int postgresPort)
      throws SQLException {
    this.played = played;
    this.massifAddress = massifAddress;
    this.postgresPort = postgresPort;
    this.publisher = create(postgresAddress(), played.source());
    this.postgres = create(postgresAddress(), played.database());
    this.massif = create(massifAddress, played.database());
  }

  private String postgresAddress() {
    return "127.0.0.1:" + postgresPort;
  }

  static Connection connect(String address, String database) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://%s/%s?preferQueryMode=simple".formatted(address, database),
        "massif",
        "");
  }

  private static Connection create(String address, String database) throws SQLException {
    try (Connection admin = connect(address, "massif")) {
      run(admin, "CREATE DATABASE " + database);
    }
    return connect(address, database);
  }

  /// Whether a conflict has stopped PostgreSQL.
  boolean hasStopped() {
    return stopped;
  }

  /// Returns the differences. It goes on after one, so that a frequent fault hides no other.
  List<String> play() throws Exception {
    prepare(publisher, played.publisher());
    prepare(postgres, played.subscriber());
    prepare(massif, played.subscriber());
    run(publisher, "ALTER PUBLICATION compared ADD TABLE beat");
    // PostgreSQL cannot create a slot on itself from within CREATE SUBSCRIPTION.
    run(publisher, "SELECT pg_create_logical_replication_slot('postgres', 'pgoutput')");
    subscribe(postgres, "slot_name = postgres, create_slot = false");
    awaitTrue(
        postgres, "NOT EXISTS (SELECT FROM pg_subscription_rel WHERE srsubstate <> 'r')", postgres);
    subscribe(massif, "slot_name = massif");
    compare("the first copy");
    if (bothRun() && !played.rejoin().isEmpty()) {
      run(massif, "ALTER SUBSCRIPTION compared DROP PUBLICATION again");
      run(publisher, played.rejoin().toArray(String[]::new));
      awaitPostgres();
      awaitMassif();
      run(massif, "ALTER SUBSCRIPTION compared ADD PUBLICATION again");
      compare("the second copy");
    }
    if (!bothRun()) {
      return differences;
    }
    run(postgres, played.observers().toArray(String[]::new));
    run(massif, played.observers().toArray(String[]::new));
    if (played.backlog()) {
      run(massif, "ALTER SUBSCRIPTION compared DISABLE");
    }
    played.history().forEach(step -> step.play(publisher));
    if (played.backlog()) {
      run(massif, "ALTER SUBSCRIPTION compared ENABLE");
    }
    compare("the history");
    return differences;
  }

  private boolean bothRun() throws SQLException {
    return !stopped && isEnabled(massif);
  }

  private static void prepare(Connection side, List<String> statements) throws SQLException {
    run(side, statements.toArray(String[]::new));
    run(side, "CREATE TABLE beat (n int)", SubscriberCase.PLAIN_TEXTS);
  }

  private void subscribe(Connection subscriber, String options) throws SQLException {
    run(
        subscriber,
        ("CREATE SUBSCRIPTION compared CONNECTION 'host=127.0.0.1 port=%d user=massif dbname=%s'"
                + " PUBLICATION compared, again WITH (%s, disable_on_error)")
            .formatted(postgresPort, played.source(), options));
  }

  private void compare(String phase) throws Exception {
    awaitMassif();
    String copied = "NOT EXISTS (SELECT FROM pg_subscription_rel WHERE srsubstate IN ('i', 'd'))";
    if (rows(massif, "SELECT 1 WHERE " + copied).isEmpty() && isEnabled(massif)) {
      differences.add("the slot has caught up before " + phase);
      awaitTrue(massif, copied, massif);
    }
    List<List<String>> ours = contents(massif);
    awaitPostgres();
    stopped = !isEnabled(postgres);
    if (stopped == isEnabled(massif)) {
      differences.add(
          stopped
              ? "only PostgreSQL stops in " + phase
              : "only MassifDB stops in %s: %s".formatted(phase, lastError()));
      return;
    }
    List<List<String>> theirs = contents(postgres);
    for (int i = 0; i < ours.size(); i++) {
      if (!ours.get(i).equals(theirs.get(i))) {
        differences.add(
            "the rows differ after %s%s: %s%n%s"
                .formatted(
                    phase,
                    stopped ? ", where both stop" : "",
                    played.queries().get(i),
                    firstDifference(theirs.get(i), ours.get(i))));
      }
    }
  }

  private List<List<String>> contents(Connection subscriber) throws SQLException {
    List<List<String>> contents = new ArrayList<>();
    for (String query : played.queries()) {
      contents.add(rows(subscriber, query));
    }
    return contents;
  }

  private static String firstDifference(List<String> theirs, List<String> ours) {
    int at = 0;
    while (at < theirs.size() && at < ours.size() && theirs.get(at).equals(ours.get(at))) {
      at++;
    }
    return "  PostgreSQL: %s%n  MassifDB:   %s".formatted(row(theirs, at), row(ours, at));
  }

  private static String row(List<String> rows, int at) {
    String text = at < rows.size() ? rows.get(at) : "none";
    return "row %d of %d is %s"
        .formatted(at + 1, rows.size(), text.substring(0, Math.min(text.length(), 400)));
  }

  private void awaitMassif() throws Exception {
    String mark = rows(publisher, "SELECT pg_current_wal_lsn()").getFirst();
    awaitTrue(
        publisher,
        "(SELECT confirmed_flush_lsn >= '%s' FROM pg_replication_slots WHERE slot_name = 'massif')"
            .formatted(mark),
        massif);
  }

  private void awaitPostgres() throws Exception {
    run(publisher, "INSERT INTO beat VALUES (" + ++beats + ")");
    awaitTrue(postgres, "EXISTS (SELECT FROM beat WHERE n = " + beats + ")", postgres);
  }

  /// Also returns when a conflict has disabled the subscriber.
  private void awaitTrue(Connection side, String condition, Connection subscriber)
      throws Exception {
    try {
      await(condition, PATIENCE)
          .until(
              () -> !rows(side, "SELECT 1 WHERE " + condition).isEmpty() || !isEnabled(subscriber));
    } catch (ConditionTimeoutException e) {
      throw new AssertionError("never true: " + condition + "; " + lastError(), e);
    }
  }

  private static boolean isEnabled(Connection subscriber) throws SQLException {
    return rows(subscriber, "SELECT subenabled FROM pg_subscription WHERE subname = 'compared'")
        .contains("t");
  }

  private String lastError() throws SQLException {
    return String.join(
        "",
        rows(
            massif,
            "SELECT concat(last_error) FROM pg_stat_subscription WHERE subname = 'compared'"));
  }

  @Override
  public void close() throws SQLException {
    try (publisher;
        postgres;
        massif) {
      run(massif, "DROP SUBSCRIPTION IF EXISTS compared");
      run(postgres, "DROP SUBSCRIPTION IF EXISTS compared");
    }
    drop(massifAddress, played.database());
    drop(postgresAddress(), played.database());
    drop(postgresAddress(), played.source());
  }

  private static void drop(String address, String database) throws SQLException {
    try (Connection admin = connect(address, "massif")) {
      run(admin, "DROP DATABASE " + database + " WITH (FORCE)");
    }
  }
}
