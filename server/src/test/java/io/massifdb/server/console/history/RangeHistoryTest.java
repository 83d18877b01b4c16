package io.massifdb.server.console.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.health.RangeHealth.State;
import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.placement.SpanPlacements;
import io.massifdb.rangestore.load.RangeLoad;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RangeHistoryTest {
  private static final int END = -1;
  private static final List<NodeDescriptor> MEMBERS =
      nodes(1, 2, 3, 4).stream().map(id -> new NodeDescriptor(id, "", "", "", "")).toList();

  private final RangeHistory history = new RangeHistory();
  private RangeMap last;

  private static List<NodeId> nodes(int... numbers) {
    return Arrays.stream(numbers).mapToObj(NodeId::new).toList();
  }

  private static Key key(int number) {
    return number == 0 ? Key.MIN : number == END ? Key.MAX : Key.of(5, number >> 8, number & 255);
  }

  /// Holder 0 is none.
  private static RangeReport range(
      long id, int start, int end, int holder, float load, int... replicas) {
    return new RangeReport(
        id,
        key(start),
        key(end),
        nodes(replicas),
        List.of(),
        holder == 0 ? null : new NodeId(holder),
        1000,
        1,
        null,
        new RangeLoad(load, 0, null, false, null));
  }

  private void see(long second, List<NodeId> down, List<RangeReport> ranges) {
    last =
        RangeMap.of(
            second * 1000,
            new StatusReport(MEMBERS, ranges, down, Map.of(), List.of()),
            SpanPlacements.DEFAULT,
            last);
    history.add(last);
  }

  private void see(long second, List<NodeId> down, RangeReport... ranges) {
    see(second, down, List.of(ranges));
  }

  private List<String> mapAt(long millis) {
    RangeMap map = history.at(millis);
    return map.ranges().stream()
        .map(range ->
            "%d %s %s".formatted(range.id(), number(range.leaseholder()), map.state(range)))
        .toList();
  }

  private static String number(NodeId node) {
    return node == null ? "-" : String.valueOf(node.value());
  }

  @Test
  void splitsFailoversMovesAndMergesAreReplayed() {
    see(1, nodes(), range(1, 0, END, 1, 0, 1, 2, 3));
    see(2, nodes(), range(1, 0, 9, 1, 0, 1, 2, 3), range(2, 9, END, 1, 0, 1, 2, 3));
    see(3, nodes(1), range(1, 0, 9, 0, 0, 1, 2, 3), range(2, 9, END, 0, 0, 1, 2, 3));
    see(4, nodes(1), range(1, 0, 9, 2, 0, 1, 2, 3), range(2, 9, END, 2, 0, 1, 2, 3));
    see(5, nodes(1), range(1, 0, 9, 3, 0, 2, 3, 4), range(2, 9, END, 2, 0, 1, 2, 3));
    // A replica that lags still has range 2.
    see(6, nodes(), range(1, 0, END, 3, 0, 2, 3, 4), range(2, 9, END, 0, 0, 1, 2, 3));

    assertThat(history.eventsAfter(0))
        .extracting(it ->
            "%d %s %d %s>%s"
                .formatted(
                    it.time() / 1000, it.kind(), it.ranges(), number(it.from()), number(it.to())))
        .containsExactly(
            "2 SPLIT 1 ->-",
            "3 NODE_DOWN 0 ->1",
            "4 FAILOVER 2 1>2",
            "5 MOVE 1 1>4",
            "5 LEASE 1 2>3",
            "6 NODE_UP 0 ->1",
            "6 MERGE 1 ->-");
    assertThat(mapAt(0)).containsExactly("1 1 OK");
    assertThat(mapAt(2_999)).containsExactly("1 1 OK", "2 1 OK");
    assertThat(mapAt(3_000)).containsExactly("1 - UNDER_REPLICATED", "2 - UNDER_REPLICATED");
    assertThat(mapAt(5_500)).containsExactly("1 3 OK", "2 2 UNDER_REPLICATED");
    assertThat(mapAt(Long.MAX_VALUE)).containsExactly("1 3 OK");
  }

  @Test
  void aRangeWhoseNodesAreAllDownStaysOnTheMap() {
    see(1, nodes(), range(1, 0, 9, 4, 0, 2, 3, 4), range(2, 9, END, 1, 0, 1, 2, 3));
    see(2, nodes(1, 2, 3), range(1, 0, 9, 0, 0, 2, 3, 4));
    assertThat(mapAt(2_000)).containsExactly("1 - UNAVAILABLE", "2 - UNAVAILABLE");
    assertThat(last.hasGaps()).isFalse();
    assertThat(last.count(State.UNAVAILABLE)).isEqualTo(2);
  }

  private static List<RangeReport> thousands(int holder, float load) {
    return IntStream.range(0, 3_000)
        .mapToObj(i -> range(i + 1, i, i == 2_999 ? END : i + 1, holder, load, 1, 2, 3))
        .toList();
  }

  @Test
  void theRestlessLoadOfThousandsOfRangesDoesNotPushOutThePast() {
    List<List<RangeReport>> loads = List.of(thousands(1, 10), thousands(1, 100));
    for (int step = 0; step < 36; step++) {
      see(step * 600L, nodes(), loads.get(step % 2));
    }
    assertThat(history.oldestTime()).isZero();
    assertThat(history.at(0).ranges()).hasSize(3_000).allMatch(it -> it.load().reads() == 10);
    assertThat(history.at(600_000).ranges()).allMatch(it -> it.load().reads() == 100);
  }

  @Test
  void theOldestChangesMakeRoom() {
    List<List<RangeReport>> holders = List.of(thousands(1, 0), thousands(2, 0));
    for (int second = 0; second < 40; second++) {
      see(second, nodes(), holders.get(second % 2));
      assertThat(history.entries()).isLessThanOrEqualTo(RangeHistory.ENTRIES_MAX);
    }
    assertThat(history.oldestTime()).isEqualTo(13_000);
    assertThat(mapAt(0)).hasSize(3_000).allMatch(range -> range.endsWith(" 2 OK"));
    assertThat(mapAt(14_000)).allMatch(range -> range.endsWith(" 1 OK"));

    see(ChartHistory.KEPT.toSeconds() + 100, nodes(), holders.get(1));
    assertThat(history.oldestTime()).isEqualTo(100_000);
    assertThat(history.entries()).isZero();
    assertThat(history.eventsAfter(0)).isEmpty();
  }
}
