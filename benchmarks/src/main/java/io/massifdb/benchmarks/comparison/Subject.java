package io.massifdb.benchmarks.comparison;

import io.massifdb.benchmarks.client.Endpoint;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/// A load with the program that makes it: our JDBC clients, pgbench or sysbench.
interface Subject {
  /// Subjects that give the same name share their tables.
  String tables();

  void prepare(Endpoint endpoint) throws Exception;

  /// The connections go to the endpoints in turn.
  Clients open(List<Endpoint> endpoints, int connections) throws SQLException;

  /// Fails unless what must hold afterwards does.
  default void verify(Endpoint endpoint) throws SQLException {}

  /// Clients that work when they are told to and rest in between.
  interface Clients extends AutoCloseable {
    Window run(Duration length, Meter meter) throws Exception;

    default void warmUp(Duration length) throws Exception {
      if (length.isPositive()) {
        var _ = run(length, Meter.NONE);
      }
    }

    @Override
    default void close() throws SQLException {}
  }
}
