package io.massifdb.server.console.api;

import io.massifdb.server.console.history.ChartHistory.Point;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/// The series of the charts, each as long as `time`. Null is a gap.
public record Charts(
    List<Long> time,
    List<@Nullable Double> statements,
    List<@Nullable Double> errors,
    List<@Nullable Double> commits,
    List<@Nullable Double> retries,
    List<@Nullable Double> p50Ms,
    List<@Nullable Double> p95Ms,
    List<@Nullable Double> p99Ms,
    List<@Nullable Double> connections,
    List<@Nullable Double> diskUsedPercent,
    List<Integer> unavailableRanges,
    List<Integer> underReplicatedRanges) {
  public static Charts of(List<Point> points) {
    return new Charts(
        points.stream().map(Point::time).toList(),
        series(points, Point::statements),
        series(points, Point::errors),
        series(points, Point::commits),
        series(points, Point::retries),
        series(points, point -> point.latency().quantile(0.5) * 1000),
        series(points, point -> point.latency().quantile(0.95) * 1000),
        series(points, point -> point.latency().quantile(0.99) * 1000),
        series(points, Point::connections),
        series(points, Point::diskUsedPercent),
        points.stream().map(Point::unavailable).toList(),
        points.stream().map(Point::underReplicated).toList());
  }

  private static List<@Nullable Double> series(List<Point> points, ToDoubleFunction<Point> value) {
    List<@Nullable Double> series = new ArrayList<>();
    points.forEach(point -> series.add(Numbers.rounded(value.applyAsDouble(point))));
    return series;
  }
}
