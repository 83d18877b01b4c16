package io.massifdb.simulation;

import io.massifdb.changefeed.subscription.source.ConnectionInfo;
import io.massifdb.changefeed.subscription.source.Publishers;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.Timeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Connects the subscriptions of one life of a node to a node of its own cluster, over simulated
/// sockets. Of the connection string only the database counts.
final class SimulatedPublishers implements Publishers {
  private final Timeline timeline;
  private final Clock clock;
  private final SeededRandom random;
  private final List<SimulatedMachine> machines;
  private final List<SimulatedClient> open = new ArrayList<>();

  SimulatedPublishers(
      Timeline timeline, Clock clock, SeededRandom random, List<SimulatedMachine> machines) {
    this.timeline = timeline;
    this.clock = clock;
    this.random = random;
    this.machines = machines;
  }

  @Override
  public Connection connect(ConnectionInfo info, boolean replication, Runnable cancelled) {
    List<SimulatedSqlPort> ports =
        machines.stream().map(SimulatedMachine::sql).filter(Objects::nonNull).toList();
    if (ports.isEmpty()) {
      throw new SqlException(SqlState.CONNECTION_FAILURE, "all nodes are down");
    }
    SimulatedClient client =
        new SimulatedClient(
            timeline, clock, "subscriber", ports.get(random.nextInt(ports.size())), cancelled);
    open.removeIf(SimulatedClient::isBroken);
    open.add(client);
    try {
      client.logIn(Objects.requireNonNull(info.value("dbname")), replication);
    } catch (SqlException e) {
      client.close();
      throw e;
    }
    return new Link(client);
  }

  /// The node is gone, and its publishers notice.
  void crash() {
    open.forEach(SimulatedClient::close);
  }

  private record Link(SimulatedClient client) implements Connection {
    @Override
    public List<List<@Nullable String>> query(String sql) {
      return client.query(sql).rows();
    }

    @Override
    public void beginCopy(String sql) {
      client.beginCopy(sql);
    }

    @Override
    public byte @Nullable [] nextCopyData() {
      return client.nextCopyData();
    }

    @Override
    public void beginStream(String command) {
      client.beginCopy(command);
    }

    @Override
    public byte @Nullable [] poll() {
      if (!client.hasNews()) {
        return null;
      }
      byte[] data = client.nextCopyData();
      if (data == null) {
        throw new SqlException(SqlState.CONNECTION_FAILURE, "the publisher has ended the stream");
      }
      return data;
    }

    @Override
    public void send(byte[] copyData) {
      client.sendCopyData(copyData);
    }

    @Override
    public void close() {
      client.close();
    }
  }
}
