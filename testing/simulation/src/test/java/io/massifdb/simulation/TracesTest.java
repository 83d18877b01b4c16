package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.SqlException;
import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.server.node.NodeSettings;
import io.massifdb.simulation.workload.Connection.Call;
import io.massifdb.testkit.RecordingTracer.Ended;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A statement's spans form one tree below the client's, across the nodes.
class TracesTest {
  private static final long CLIENT_SPAN = 0xabc;

  /// With more nodes than replicas, the allocator would even out the numbers of replicas, and might
  /// take one from the node to which the tests have given the leases.
  private final ScriptedCluster world = new ScriptedCluster(3, NodeSettings.DEFAULT);

  private final List<SimulatedMachine> machines = world.cluster().machines();
  private final SimulatedMachine gateway = machines.get(0);
  private final SimulatedMachine remote = machines.get(1);

  private static String parent(int trace) {
    return "00-%016x%016x-%016x-01".formatted(1, trace, CLIENT_SPAN);
  }

  private static String comment(int trace) {
    return " /*traceparent='" + parent(trace) + "'*/";
  }

  private List<Ended> trace(int trace) {
    world.sleep(Duration.ofSeconds(1));
    return machines.stream()
        .flatMap(machine -> machine.tracer().ended().stream())
        .filter(span -> span.context().traceHigh() == 1 && span.context().traceLow() == trace)
        .toList();
  }

  /// Each span as its ancestors' names and its own, with their nodes.
  private List<String> paths(int trace) {
    List<Ended> spans = trace(trace);
    return spans.stream().map(span -> path(span, spans)).toList();
  }

  private static String path(Ended span, List<Ended> all) {
    String own = span.name() + "@" + span.node();
    if (span.parent() == CLIENT_SPAN) {
      return own;
    }
    Ended parent =
        all.stream().filter(it -> it.context().span() == span.parent()).findAny().orElseThrow();
    return path(parent, all) + " > " + own;
  }

  private List<String> statements(int trace) {
    return trace(trace).stream().filter(it -> it.parent() == CLIENT_SPAN).map(Ended::name).toList();
  }

  private SimulatedClient clientOfRemoteTable() {
    SimulatedClient client = world.connect(gateway, "client");
    client.query("CREATE TABLE t (id int PRIMARY KEY, v text)");
    client.query("INSERT INTO t VALUES (1, 'a'), (2, 'b')");
    for (SimulatedMachine machine : machines) {
      machine.replicas().stream()
          .filter(ReplicaStatus::isLeaseholder)
          .forEach(status -> machine.transfer(status.descriptor(), remote.id()));
    }
    world.sleep(Duration.ofSeconds(1));
    client.query("SELECT count(*) FROM t");
    return client;
  }

  @Test
  void aWriteIsFollowedToTheRangeAndToEachVoter() {
    world.play(() -> {
      SimulatedClient client = clientOfRemoteTable();
      client.query("UPDATE t SET v = 'private' WHERE id = 1;" + comment(1));

      String proposal = "UPDATE@n1 > range send@n1 > range execute@n2 > raft propose@n2";
      assertThat(paths(1))
          .contains(
              "UPDATE@n1 > plan@n1",
              proposal + " > raft sync@n2",
              proposal + " > raft replicate@n2");
      List<Ended> spans = trace(1);
      assertThat(spans).allMatch(span -> span.failure() == null);
      assertThat(spans.toString())
          .contains("UPDATE t SET v = $1 WHERE id = $2")
          .doesNotContain("private");

      machines.get(2).crash();
      client.query("UPDATE t SET v = $1 WHERE id = 2" + comment(2), "x");
      assertThat(trace(2))
          .filteredOn(span -> "no answer".equals(span.failure()))
          .extracting(span -> span.attributes().get("massif.peer.node.id"))
          .containsOnly(3L);
    });
  }

  @Test
  void waitsFlowsAndErrorsAreShown() {
    world.play(() -> {
      SimulatedClient client = clientOfRemoteTable();
      SimulatedClient holder = world.connect(gateway, "holder");
      holder.query("BEGIN");
      holder.query("SELECT * FROM t WHERE id = 1 FOR UPDATE");
      client.query("SET lock_timeout = 100");
      assertThatThrownBy(() -> client.query("UPDATE t SET v = 'c' WHERE id = 1" + comment(1)))
          .isInstanceOf(SqlException.class);
      holder.query("COMMIT");
      assertThat(paths(1)).anyMatch(path -> path.endsWith("range execute@n2 > lock wait@n2"));
      assertThat(trace(1)).extracting(Ended::failure).contains("55P03");

      client.query("SET flow_min_rows = 0");
      client.query("SELECT id, v FROM t ORDER BY -id" + comment(2));
      assertThat(paths(2)).contains("SELECT@n1 > flow@n2 > range execute@n2");

      assertThatThrownBy(() -> client.query("ALTER ROLE massif PASSWORD hunter" + comment(3)))
          .isInstanceOf(SqlException.class);
      assertThat(trace(3).toString()).contains("42601").doesNotContain("hunter");
    });
  }

  @Test
  void clientsNameTheirSpanInManyWays() {
    world.play(() -> {
      SimulatedClient client = clientOfRemoteTable();
      Stream.of(
              "BEGIN",
              comment(1) + "DELETE FROM t WHERE id = 2",
              "COMMIT",
              "SELECT 1",
              "SET traceparent = '" + parent(2) + "'",
              "TABLE t",
              "VALUES (1)" + comment(3),
              "RESET traceparent",
              "SET pg_tracing.trace_context = 'traceparent=''" + parent(4) + "'''",
              "RESET ALL",
              "SET application_name = '" + parent(5) + "'",
              "RESET ALL",
              "SELECT 2" + comment(6).replace("-01'", "-00'"))
          .forEach(client::query);
      assertThat(statements(1)).containsExactly("DELETE", "COMMIT");
      assertThat(statements(2)).containsExactly("TABLE", "RESET");
      assertThat(statements(3)).containsExactly("VALUES");
      assertThat(statements(4)).containsExactly("RESET");
      assertThat(statements(5)).containsExactly("RESET");
      assertThat(statements(6)).isEmpty();
      assertThatThrownBy(() -> client.query("SET traceparent = 'nonsense'"))
          .hasMessageContaining("invalid value for parameter");

      List<Call> batch = new ArrayList<>();
      for (int id = 10; id < 13; id++) {
        batch.add(Call.of("INSERT INTO t VALUES ($1)" + comment(7), id));
      }
      client.pipeline(batch);
      client.query("SELECT $1::int", 1);
      assertThat(statements(7)).containsExactly("INSERT", "INSERT", "INSERT");
      assertThat(paths(7)).anyMatch(path -> path.endsWith("raft propose@n2"));
    });
  }
}
