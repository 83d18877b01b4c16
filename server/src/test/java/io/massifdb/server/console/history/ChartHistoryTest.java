package io.massifdb.server.console.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.metrics.Buckets;
import io.massifdb.cluster.metrics.MetricValues;
import io.massifdb.kvapi.NodeId;
import io.massifdb.server.console.history.ChartHistory.Point;
import io.massifdb.server.console.history.ChartHistory.Sample;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ChartHistoryTest {
  private static final NodeId ONE = new NodeId(1);
  private static final NodeId TWO = new NodeId(2);

  private static final ResourceCounters UNKNOWN =
      ResourceCounters.of(MetricValues.parse(new byte[0]));

  private final ChartHistory history = new ChartHistory();

  private static NodeFigures after(long statements) {
    Buckets latency =
        new Buckets(new double[] {0.01, Double.POSITIVE_INFINITY}, new long[] {statements, 0});
    return new NodeFigures(statements, 0, 0, 0, latency, 1, 100, 40, 0, 0, 0, UNKNOWN);
  }

  @Test
  void aNodeThatDiesAndStartsAgainMakesNoSpike() {
    history.add(new Sample(0, Map.of(ONE, after(1000), TWO, after(5000)), 0, 0));
    history.add(new Sample(1000, Map.of(ONE, after(1010), TWO, after(5020)), 0, 0));
    history.add(new Sample(2000, Map.of(ONE, after(1020)), 0, 4));
    history.add(new Sample(3000, Map.of(ONE, after(1030), TWO, after(700)), 0, 0));
    history.add(new Sample(4000, Map.of(ONE, after(1040), TWO, after(5)), 0, 0));
    List<Point> all = history.points(Duration.ofMinutes(1), null);
    assertThat(all).extracting(Point::statements).containsExactly(30.0, 10.0, 10.0, 15.0);
    assertThat(all)
        .extracting(point -> point.latency().count())
        .containsExactly(30L, 10L, 10L, 15L);
    assertThat(history.points(Duration.ofMinutes(1), TWO))
        .extracting(Point::statements)
        .containsExactly(20.0, Double.NaN, Double.NaN, 5.0);
  }

  @Test
  void aDayOfSamplesLeavesSixHoursWithTheirRatesAndTheirWorstMoments() {
    long day = Duration.ofDays(1).toSeconds();
    for (long second = 0; second <= day; second++) {
      int unavailable = second == day - 7_205 ? 3 : 0;
      history.add(new Sample(second * 1000, Map.of(ONE, after(second * 50)), unavailable, 0));
    }
    assertThat(history.size()).isLessThan(1_400);
    List<Point> points = history.points(ChartHistory.KEPT, null);
    assertThat(points).hasSizeBetween(500, 601).allMatch(point -> point.statements() == 50);
    assertThat(points.getLast().time() - points.getFirst().time())
        .isGreaterThan(ChartHistory.KEPT.minusMinutes(2).toMillis());
    assertThat(points).filteredOn(point -> point.unavailable() == 3).hasSize(1);
  }
}
