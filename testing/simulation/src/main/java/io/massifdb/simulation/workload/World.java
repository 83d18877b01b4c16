package io.massifdb.simulation.workload;

import io.massifdb.changefeed.decode.StreamServices;
import io.massifdb.expression.SqlException;
import java.time.Duration;
import java.util.function.Consumer;

/// Where actors live.
public interface World {
  /// A connection to a node of the world's choice.
  ///
  /// @throws SqlException when that node cannot be reached now
  Connection connect(String client, String database);

  /// Starts work on a thread of some node, where it ends with a crash; not if that node is down.
  void onAnyNode(Consumer<StreamServices> work);

  /// Whether no node fails or stalls in this run.
  boolean isHealthy();

  void sleep(Duration duration);
}
