package io.massifdb.sqltests;

import static io.massifdb.testkit.Await.await;

import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.server.process.NodeProcess;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// A cluster for the tests of one class, and PgJDBC connections to its nodes.
public final class TestCluster implements BeforeAllCallback, AfterAllCallback {
  /// Idle nodes use some processor time, which after this long is more than a new start needs.
  private static final Duration SHARED_IDLE_MAX = Duration.ofSeconds(30);

  /// Classes take turns on the shared nodes, because views such as `pg_locks` show all databases.
  private static final Semaphore SHARED_TURN = new Semaphore(1);

  private static @Nullable EmbeddedCluster sharedNodes;
  private static long sharedReleasedNanos;
  private static int sharedDatabases;

  static {
    Runtime.getRuntime().addShutdownHook(new Thread(TestCluster::stopShared));
  }

  private final int nodes;
  private final boolean shared;
  private String database = "massif";
  private boolean hasTurn;
  private @Nullable EmbeddedCluster running;

  /// Starts a cluster that only this class uses.
  public TestCluster(int nodes) {
    this(nodes, false);
  }

  private TestCluster(int nodes, boolean shared) {
    this.nodes = nodes;
    this.shared = shared;
  }

  /// Gives the class a new database on three nodes that other classes use before and after it,
  /// because three nodes need seconds to start. The class must not change anything outside of that
  /// database, such as roles or cluster settings.
  public static TestCluster shared() {
    return new TestCluster(3, true);
  }

  /// Stops the shared nodes, for a test that measures the whole process.
  public static synchronized void stopShared() {
    if (sharedNodes != null) {
      discard(sharedNodes);
      sharedNodes = null;
    }
  }

  private static synchronized void stopSharedIfIdle() {
    if (SHARED_TURN.availablePermits() > 0
        && System.nanoTime() - sharedReleasedNanos > SHARED_IDLE_MAX.toNanos()) {
      stopShared();
    }
  }

  /// Nodes that drain together spend over a second on offering their leases to each other.
  private static void discard(EmbeddedCluster cluster) {
    if (cluster.nodes().size() > 1) {
      cluster.nodes().forEach(NodeProcess::kill);
    }
    cluster.close();
  }

  @Override
  public void beforeAll(ExtensionContext context) throws SQLException, InterruptedException {
    if (!shared) {
      stopSharedIfIdle();
      running = EmbeddedCluster.start(nodes, 0, 0, null);
      return;
    }
    SHARED_TURN.acquire();
    hasTurn = true;
    synchronized (TestCluster.class) {
      if (sharedNodes == null) {
        sharedNodes = EmbeddedCluster.start(nodes, 0, 0, null);
      }
      running = sharedNodes;
      database = "shared" + ++sharedDatabases;
    }
    try (Connection connection = connect(0, "massif", "massif")) {
      run(connection, "CREATE DATABASE " + database);
    }
  }

  @Override
  public void afterAll(ExtensionContext context) {
    if (hasTurn) {
      synchronized (TestCluster.class) {
        sharedReleasedNanos = System.nanoTime();
      }
      hasTurn = false;
      SHARED_TURN.release();
    } else if (running != null) {
      discard(running);
    }
  }

  public EmbeddedCluster running() {
    return Objects.requireNonNull(running);
  }

  /// The database that [#connect(int)] opens.
  public String database() {
    return database;
  }

  public Connection connect(int node) throws SQLException {
    return connect(node, "massif", database);
  }

  /// `database` with the URL's parameters, if there are any.
  public Connection connect(int node, String user, String database) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:" + running().sqlPort(node) + "/" + database, user, "");
  }

  public static void run(Connection connection, String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  /// Returns when `watcher` sees a session wait for a lock, or when `statement` has ended.
  public static void awaitLockWait(Connection watcher, Future<?> statement) {
    await("a statement waits for a lock")
        .until(() ->
            statement.isDone()
                || !rows(watcher, "SELECT 1 FROM pg_locks WHERE NOT granted").isEmpty());
  }

  /// The columns of each row are joined by bars.
  public static List<String> rows(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(sql)) {
      List<String> rows = new ArrayList<>();
      while (result.next()) {
        StringBuilder row = new StringBuilder();
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
          row.append(i == 1 ? "" : "|").append(result.getString(i));
        }
        rows.add(row.toString());
      }
      return rows;
    }
  }
}
