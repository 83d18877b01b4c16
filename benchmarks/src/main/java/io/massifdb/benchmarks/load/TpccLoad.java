package io.massifdb.benchmarks.load;

import io.massifdb.benchmarks.client.Endpoint;
import io.massifdb.benchmarks.tpcc.Consistency;
import io.massifdb.benchmarks.tpcc.Kind;
import io.massifdb.benchmarks.tpcc.Layout;
import io.massifdb.benchmarks.tpcc.Population;
import io.massifdb.benchmarks.tpcc.Scale;
import io.massifdb.benchmarks.tpcc.Session;
import io.massifdb.benchmarks.tpcc.Terminal;
import io.massifdb.benchmarks.tpcc.Transaction;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/// The mix of TPC-C without think time. New orders are what counts.
public final class TpccLoad implements Load {
  private static final int LOADERS = 4;

  private final Scale scale;
  private final AtomicInteger terminals = new AtomicInteger();

  public TpccLoad(Scale scale) {
    this.scale = scale;
  }

  @Override
  public String tables() {
    return "tpcc";
  }

  @Override
  public void prepare(Endpoint endpoint) throws SQLException, InterruptedException {
    Population.load(endpoint, scale, Layout.PLAIN, LOADERS);
  }

  @Override
  public void verify(Connection connection) throws SQLException {
    List<String> violations = Consistency.violations(connection);
    Tables.require(violations.isEmpty(), String.join("; ", violations));
  }

  @Override
  public Operation client(Connection connection) throws SQLException {
    Terminal terminal = new Terminal(scale, terminals.getAndIncrement());
    Session session = new Session(connection);
    return new Operation() {
      private Transaction due = terminal.next();

      @Override
      public int run() throws SQLException {
        var _ = session.run(due);
        int newOrders = due.kind() == Kind.NEW_ORDER ? 1 : 0;
        due = terminal.next();
        return newOrders;
      }

      @Override
      public void close() throws SQLException {
        session.close();
      }
    };
  }
}
