package io.massifdb.server.console.api;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.NodeId;
import io.massifdb.server.console.api.Overview.Problem;
import io.massifdb.server.console.history.SampledMetrics;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OverloadProblemsTest {
  private static final NodeId ONE = new NodeId(1);
  private static final String PROCESSORS = "massif_processors";
  private static final String STARTED = "process_start_time_seconds";
  private static final String OWN = "process_cpu_seconds_total";
  private static final String IDLE = "massif_machine_idle_seconds_total";
  private static final String CONTAINER = "massif_container_cpu_seconds_total";
  private static final String PAUSES = "jvm_gc_collection_seconds_sum{gc=\"G1 Young Generation\"}";
  private static final Map<String, Double> CALM = Map.of(OWN, 0.2, IDLE, 3.7);
  private static final Map<String, Double> FULL = Map.of(OWN, 3.8, IDLE, 0.0);

  private final SampledMetrics nodes = new SampledMetrics();

  @BeforeEach
  void fourProcessors() {
    nodes.values.put(PROCESSORS, 4.0);
    nodes.values.put(STARTED, 1000.0);
  }

  private List<String> problems() {
    return OverloadProblems.of(List.of(ONE, new NodeId(2)), nodes.figures(), nodes.history).stream()
        .map(Problem::text)
        .toList();
  }

  private void assertOneProblem(String... parts) {
    assertThat(problems()).singleElement().asString().contains(parts);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 10})
  void aBurstRaisesNothingAndHalfAMinuteDoesUntilItEnds(int step) {
    nodes.pass(60, step, CALM, 1);
    nodes.pass(20, step, FULL, 1);
    assertThat(problems()).isEmpty();
    nodes.pass(10, step, FULL, 1);
    assertOneProblem("Node 1 is overloaded", "95 % of its 4 processors", "add processors or nodes");
    nodes.pass(10, step, CALM, 1);
    assertThat(problems()).isEmpty();
  }

  @Test
  void otherProcessesAreNamedAsTheCause() {
    nodes.pass(40, 1, Map.of(OWN, 0.2, IDLE, 0.0), 1);
    assertOneProblem("Node 1", "other processes take", "100 % busy while it gets 5 %");
  }

  @Test
  void aContainerIsFullOnAnIdleHostAndHasRoomOnABusyOne() {
    nodes.values.put(PROCESSORS, 0.5);
    nodes.pass(40, 1, Map.of(OWN, 0.48, CONTAINER, 0.49, IDLE, 60.0), 1);
    assertOneProblem("98 % of its limit of 0.5 processors", "Raise the limit");
    nodes.pass(70, 1, Map.of(OWN, 0.1, CONTAINER, 0.1, IDLE, 2.0), 1);
    assertThat(problems()).isEmpty();
    nodes.pass(40, 1, Map.of(OWN, 0.1, CONTAINER, 0.1, IDLE, 0.0), 1);
    assertOneProblem("other processes take");
  }

  @Test
  void theCompilersGetAMinute() {
    Map<String, Double> warmUp =
        Map.of(OWN, 4.0, IDLE, 0.0, "jvm_compilation_time_seconds_total", 2.0);
    nodes.pass(55, 1, warmUp, 1);
    assertThat(problems()).isEmpty();
    nodes.pass(10, 1, warmUp, 1);
    assertOneProblem("Node 1 is overloaded");
  }

  @Test
  void nodesOfOneProcessGetOneWarning() {
    nodes.values.put("massif_process_shared", 1.0);
    nodes.pass(40, 1, FULL, 1, 2);
    assertOneProblem("The process that runs nodes 1, 2 is overloaded");
    assertThat(resources().processNodes()).containsExactly(1, 2);
  }

  @Test
  void aMissedSampleKeepsTheWarningButSilenceAndARestartEndIt() {
    nodes.pass(40, 1, FULL, 1);
    nodes.pass(2, 1, FULL);
    assertOneProblem("Node 1");
    assertThat(NodeResources.of(ONE, nodes.figures(), nodes.history)).isNull();
    nodes.pass(5, 1, FULL);
    assertThat(problems()).isEmpty();
    nodes.values.put(STARTED, 2000.0);
    nodes.pass(25, 1, FULL, 1);
    assertThat(problems()).isEmpty();
  }

  @Test
  void oneLongPauseAndConcurrentCyclesAreNoShortageOfMemory() {
    nodes.pass(
        40,
        1,
        Map.of(PAUSES, 0.0, "jvm_gc_collection_seconds_sum{gc=\"ZGC Major Cycles\"}", 0.9),
        1);
    nodes.pass(9, 1, Map.of(PAUSES, 1.0), 1);
    assertThat(problems()).isEmpty();
    nodes.pass(30, 1, Map.of(PAUSES, 0.3), 1);
    assertOneProblem("Node 1 is short of memory", "30 %", "larger heap");
  }

  @Test
  void slowSyncsStalledWritesAndRefusalsAreEachNamed() {
    nodes.pass(
        40,
        1,
        Map.of(
            "massif_raft_log_sync_seconds_count", 5.0,
            "massif_raft_log_sync_seconds_sum", 0.6,
            "massif_rocksdb_write_stall_seconds_total", 0.5,
            "massif_admission_refusals_total", 0.2),
        1);
    assertThat(problems())
        .satisfiesExactly(
            it -> assertThat(it).contains("disk of node 1", "120 ms"),
            it -> assertThat(it).contains("disk of node 1", "compactions 50 %"),
            it -> assertThat(it).contains("Node 1", "refuses long statements"));
  }

  @Test
  void anotherSystemIsJudgedByItsOwnUseAndAnOlderReleaseIsUnknown() {
    nodes.pass(40, 1, Map.of(OWN, 3.8), 1);
    assertOneProblem("95 % of its 4 processors");
    assertThat(resources().use())
        .containsEntry("busy_percent", null)
        .containsEntry("process_percent", 95.0);

    nodes.values.remove(PROCESSORS);
    nodes.pass(40, 1, Map.of(OWN, 3.8, "massif_rpc_sent_bytes_total", 100.0), 1);
    assertThat(problems()).isEmpty();
    assertThat(resources().use().values()).containsOnlyNulls();
  }

  @Test
  void chartsHaveGapsAndManyNodesShareOneLine() {
    nodes.pass(2, 1, FULL, 1, 2);
    nodes.pass(1, 1, FULL, 1);
    assertThat(charts().nodes().getLast().use().get("busy_percent")).containsExactly(100.0, null);
    nodes.pass(2, 1, FULL, 1, 2, 3, 4, 5, 6, 7, 8);
    assertThat(charts().nodes()).singleElement().extracting(ResourceCharts.Lines::node).isNull();
  }

  private ResourceCharts charts() {
    return ResourceCharts.of(nodes.history.resources(Duration.ofMinutes(1)), null);
  }

  private NodeResources resources() {
    return requireNonNull(NodeResources.of(ONE, nodes.figures(), nodes.history));
  }
}
