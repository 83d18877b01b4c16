package io.massifdb.jdbc.spi;

import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Set;

/// The nodes of an embedded server, and the faults that a test can give them. Nodes are numbered
/// from 1; any other number is an [IllegalArgumentException]. A request that the state of a node
/// does not allow is an [IllegalStateException]. Thread-safe.
public interface ClusterControl {
  /// How many nodes there are, running or not.
  int nodes();

  /// The nodes that a new connection should go to: they run, and are not cut off from the rest.
  List<Integer> servingNodes();

  /// Opens a connection that speaks the PostgreSQL protocol.
  ///
  /// @throws IOException if the node is killed or paused
  Socket connect(int node) throws IOException;

  /// The node of the session with this `pg_backend_pid()`.
  int nodeOfSession(int processId);

  /// Whether nothing was defined since the cluster was created or reset.
  boolean isEmpty();

  /// Heals, ends all sessions, and leaves the databases and roles of a new cluster.
  void reset();

  /// Remembers the present roles, and a database to which nobody can connect.
  ///
  /// @throws UnsupportedOperationException if the server is of a release without templates
  default void keep(String template) {
    throw new UnsupportedOperationException("this embedded server cannot keep a template");
  }

  /// Like [#reset], but leaves what [#keep] has remembered, and no database `massif`. Returns false
  /// if the template is gone, and then changes no data.
  default boolean resetToKept() {
    return false;
  }

  /// Stops a node without notice to its clients or peers.
  void kill(int node);

  /// Starts a node on its data, after killing it if it runs.
  void restart(int node);

  /// Holds back everything that the node sends or is sent.
  void pause(int node);

  /// Delivers what [#pause] held back.
  void resume(int node);

  /// Drops the messages between these nodes and all others, in place of an earlier partition.
  void partition(Set<Integer> side);

  /// Ends all faults, and returns when every node serves.
  void heal();

  /// Gives a node the leases of the ranges that hold rows of the table with this oid.
  void moveLeases(long table, int node);

  /// The node that holds the lease of the table's first range.
  int leaseholder(long table);

  /// Fails the commits of the next transaction blocks that have written with SQLSTATE 40001.
  void failNextCommits(int count);
}
