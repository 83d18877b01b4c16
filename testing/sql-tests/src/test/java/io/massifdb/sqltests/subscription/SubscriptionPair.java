package io.massifdb.sqltests.subscription;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.testkit.Await;
import java.sql.Connection;
import java.sql.SQLException;
import org.awaitility.core.ConditionTimeoutException;

/// A publisher and a subscriber with the publication `p` and the subscription `name`.
record SubscriptionPair(String name, String conninfo, Connection source, Connection target)
    implements AutoCloseable {

  void both(String... statements) throws SQLException {
    run(source, statements);
    run(target, statements);
  }

  /// Publishes, subscribes, and waits for the first copy.
  void subscribe(String publication, String options) throws Exception {
    run(source, "CREATE PUBLICATION p " + publication);
    run(
        target,
        "CREATE SUBSCRIPTION %s CONNECTION '%s' PUBLICATION p %s"
            .formatted(name, conninfo, options));
    awaitCopies();
  }

  void alter(String change) throws SQLException {
    run(target, "ALTER SUBSCRIPTION " + name + " " + change);
  }

  void awaitCopies() throws Exception {
    await(
        target,
        "SELECT 1 WHERE NOT EXISTS (SELECT FROM pg_subscription_rel WHERE srsubstate <> 'r')");
  }

  /// Waits as a cut-over does: until the slot has passed the publisher's present position.
  void catchUp() throws Exception {
    String now = rows(source, "SELECT pg_current_wal_lsn()").getFirst();
    await(
        source,
        "SELECT 1 FROM pg_replication_slots WHERE slot_name = '%s' AND confirmed_flush_lsn >= '%s'"
            .formatted(name, now));
  }

  void assertSame(String... tables) throws Exception {
    catchUp();
    for (String table : tables) {
      String digest =
          "SELECT count(*), md5(string_agg(whole::text, '' ORDER BY whole::text COLLATE \"C\"))"
              + " FROM "
              + table
              + " whole";
      assertThat(rows(target, digest)).as(table).isEqualTo(rows(source, digest));
    }
  }

  /// Waits for an error with this SQLSTATE, and returns a column of `pg_stat_subscription`.
  String awaitError(String sqlState, String column) throws Exception {
    return await(
        target,
        "SELECT %s FROM pg_stat_subscription WHERE subname = '%s' AND last_error_code = '%s'"
            .formatted(column, name, sqlState));
  }

  /// Returns the query's first row once it has one.
  String await(Connection side, String query) throws Exception {
    try {
      return Await.await(query).until(() -> rows(side, query), it -> !it.isEmpty()).getFirst();
    } catch (ConditionTimeoutException e) {
      throw new AssertionError(query + ": " + rows(target, "TABLE pg_stat_subscription"), e);
    }
  }

  @Override
  public void close() throws SQLException {
    try (source;
        target) {
      run(target, "DROP SUBSCRIPTION IF EXISTS " + name);
      assertThat(
              rows(source, "SELECT 1 FROM pg_replication_slots WHERE slot_name = '" + name + "'"))
          .isEmpty();
    }
  }
}
