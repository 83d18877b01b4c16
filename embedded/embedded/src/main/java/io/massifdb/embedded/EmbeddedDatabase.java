package io.massifdb.embedded;

import io.massifdb.jdbc.EmbeddedHandle;
import io.massifdb.jdbc.MassifDataSource;
import io.massifdb.jdbc.spi.ClusterControl;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.stream.Collectors;
import javax.sql.DataSource;

/// An embedded cluster, and the faults that a test can give it.
///
/// ```
/// try (EmbeddedDatabase db = EmbeddedDatabase.open("jdbc:massif:embedded:mem:x?nodes=3");
///     Connection connection = db.connect()) {
///   db.kill(db.nodeOf(connection));
///   connection.createStatement().execute("SELECT 1"); // on another node
/// }
/// ```
///
/// Nodes are numbered from 1; any other number is an [IllegalArgumentException]. A request that the
/// state of a node does not allow, such as pausing a killed one, is an [IllegalStateException].
/// Thread-safe.
public final class EmbeddedDatabase implements AutoCloseable {
  private final String url;
  private final EmbeddedHandle handle;
  private final ClusterControl control;

  private EmbeddedDatabase(String url, EmbeddedHandle handle) throws SQLException {
    this.url = url;
    this.handle = handle;
    this.control = handle.control();
  }

  /// Starts the database of a `jdbc:massif:embedded:` URL, or joins it if it is open. It stays open
  /// at least until [#close].
  public static EmbeddedDatabase open(String url) throws SQLException {
    return new EmbeddedDatabase(url, EmbeddedHandle.open(url));
  }

  /// The URL of this database, for a pool or a framework.
  public String url() {
    return url;
  }

  /// A source of connections that go to the running nodes in turn. It is not a pool.
  public DataSource dataSource() {
    return new MassifDataSource(url);
  }

  /// A connection to the next running node.
  public Connection connect() throws SQLException {
    return dataSource().getConnection();
  }

  /// A connection to this node, or to another while this one is killed or paused.
  public Connection connect(int node) throws SQLException {
    MassifDataSource source = new MassifDataSource(url);
    source.setProperty("massif.node", String.valueOf(node));
    return source.getConnection();
  }

  /// How many nodes the cluster has, running or not.
  public int nodes() {
    return control.nodes();
  }

  /// The node that serves a connection now. It runs a query on the connection to find out.
  public int nodeOf(Connection connection) throws SQLException {
    return handle.nodeOf(connection);
  }

  /// Stops a node like `kill -9`: its connections break, and it hands no lease over.
  public void kill(int node) {
    control.kill(node);
  }

  /// Starts a node on the data that it had, after killing it if it runs. Returns when the node
  /// serves, or at once if it cannot reach a majority of the nodes.
  public void restart(int node) {
    control.restart(node);
  }

  /// Freezes a node as others see it: what its peers and its clients send or expect waits until
  /// [#resume]. New connections go to other nodes.
  public void pause(int node) {
    control.pause(node);
  }

  /// Lets a paused node go on; what was held back arrives late.
  public void resume(int node) {
    control.resume(node);
  }

  /// Cuts these nodes off from the others, in place of an earlier partition. Clients still reach
  /// both sides; new connections go to the larger one.
  public void partition(int... side) {
    control.partition(Arrays.stream(side).boxed().collect(Collectors.toSet()));
  }

  /// Ends all faults: joins a partition, resumes paused nodes, restarts killed ones and forgets
  /// [#failNextCommits]. Returns when every node serves.
  public void heal() {
    control.heal();
  }

  /// Gives a node the leases of a table and its indexes, so that it serves their reads and writes.
  /// Small tables share a range, and so move together.
  ///
  /// @param table as written in SQL, with or without its schema
  public void moveLeases(String table, int node) throws SQLException {
    control.moveLeases(oid(table), node);
  }

  /// The node that holds the lease of a table's first range; waits while there is none.
  ///
  /// @param table as written in SQL, with or without its schema
  public int leaseholder(String table) throws SQLException {
    return control.leaseholder(oid(table));
  }

  private long oid(String table) throws SQLException {
    try (Connection connection = connect();
        PreparedStatement find = connection.prepareStatement("SELECT ?::regclass::oid")) {
      find.setString(1, table);
      try (ResultSet row = find.executeQuery()) {
        row.next();
        return row.getLong(1);
      }
    }
  }

  /// Fails the next commits with SQLSTATE 40001 and rolls their transactions back, on any
  /// connection. Only explicit transactions that have written count: the server itself retries a
  /// statement in auto-commit mode.
  ///
  /// @param count replaces an earlier one; 0 fails none
  public void failNextCommits(int count) {
    control.failNextCommits(count);
  }

  /// Heals, ends all sessions, drops every database and role, and runs the URL's init scripts. An
  /// open connection gets a new session when it is next used.
  public void reset() throws SQLException {
    handle.reset();
  }

  /// Saves the database `massif` and the roles, such as after migrations, in place of an earlier
  /// template. [#reset] drops the template.
  public void saveTemplate() throws SQLException {
    handle.saveTemplate();
  }

  /// Like [#reset], but `massif` is then a clone of the [template][#saveTemplate], and the roles
  /// are as they were saved. It runs no script.
  ///
  /// @return false if there is no template, in which case the data stays as it is
  public boolean resetToTemplate() throws SQLException {
    return handle.resetToTemplate();
  }

  /// Runs an SQL script as the superuser `massif`.
  ///
  /// @param location a file, or `classpath:NAME`
  public void runScript(String location) throws SQLException {
    handle.runScript(location);
  }

  /// Stops the cluster now, even if it has connections or its URL said `keepOpen=true`.
  public void shutDown() {
    handle.shutDown();
  }

  /// Stops the cluster unless it has connections, is open elsewhere or is to be kept open.
  @Override
  public void close() {
    handle.close();
  }
}
