package io.massifdb.expression.datatype.geometry;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.geometry.Shape.Box;
import io.massifdb.expression.datatype.geometry.Shape.Circle;
import io.massifdb.expression.datatype.geometry.Shape.Line;
import io.massifdb.expression.datatype.geometry.Shape.Path;
import io.massifdb.expression.datatype.geometry.Shape.Point;
import io.massifdb.expression.datatype.geometry.Shape.Polygon;
import io.massifdb.expression.datatype.geometry.Shape.Segment;
import io.massifdb.kvapi.admission.Work;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Spatial relations between two shapes. Boxes, circles and polygons have an interior.
final class Positions {
  private Positions() {}

  static boolean contains(Shape shape, Point point) {
    return switch (shape) {
      case Point other -> other.isSame(point);
      case Segment segment -> segment.contains(point);
      case Line line -> line.contains(point);
      case Box box -> box.contains(point);
      case Circle circle -> circle.middle().distance(point) <= circle.radius();
      case Path path when !path.closed() -> Each.any(path.edges(), edge -> edge.contains(point));
      case Path _, Polygon _ -> encloses(shape.edges(), point);
    };
  }

  /// By the winding number; the outline counts.
  private static boolean encloses(List<Segment> edges, Point point) {
    Work.checkpoint();
    int windings = 0;
    for (Segment edge : edges) {
      Point from = edge.start().minus(point);
      Point to = edge.end().minus(point);
      double side = from.x() * to.y() - from.y() * to.x();
      if (Fuzzy.equal(side, 0) && edge.bounds().contains(point.bounds())) {
        return true;
      }
      if ((from.y() <= 0) != (to.y() <= 0) && (side > 0) == (to.y() > 0)) {
        windings += side > 0 ? 1 : -1;
      }
    }
    return windings != 0;
  }

  static boolean covers(Shape outer, Shape inner) {
    if (outer instanceof Box box && inner instanceof Box other) {
      return box.contains(other);
    }
    if (outer instanceof Circle circle && inner instanceof Circle other) {
      return Fuzzy.atMost(
          circle.middle().distance(other.middle()), circle.radius() - other.radius());
    }
    return Each.all(inner.points(), point -> contains(outer, point))
        && (!(inner instanceof Polygon)
            || Each.all(inner.edges(), edge -> staysWithin(outer, edge)));
  }

  /// Between two places where it meets the outline, an edge is all inside or all outside.
  private static boolean staysWithin(Shape polygon, Segment edge) {
    List<Point> cuts = new ArrayList<>(edge.points());
    for (Segment side : polygon.edges()) {
      Optional.ofNullable(edge.crossing(side)).ifPresent(cuts::add);
    }
    cuts.sort(Comparator.comparingDouble(edge.start()::distance));
    return Each.all(new Path(cuts, false).edges(), piece -> contains(polygon, piece.center()));
  }

  static boolean meet(Shape one, Shape other) {
    if (one instanceof Box box && other instanceof Box second) {
      return box.overlaps(second);
    }
    if (one instanceof Circle circle && other instanceof Circle second) {
      return Fuzzy.atMost(
          circle.middle().distance(second.middle()), circle.radius() + second.radius());
    }
    if (one instanceof Line line) {
      return other instanceof Line second
          ? line.crossing(second) != null
          : Each.any(other.edges(), edge -> edge.crossing(line) != null);
    }
    if (other instanceof Line) {
      return meet(other, one);
    }
    List<Segment> sides = other.edges();
    for (Segment edge : one.edges()) {
      Work.checkpoint();
      if (Each.any(sides, side -> edge.crossing(side) != null)) {
        return true;
      }
    }
    return hasInside(one, other.points().getFirst()) || hasInside(other, one.points().getFirst());
  }

  private static boolean hasInside(Shape shape, Point point) {
    return (shape instanceof Box || shape instanceof Polygon) && contains(shape, point);
  }

  static double distance(Shape one, Shape other) {
    if (one instanceof Circle circle) {
      return Math.max(
          0,
          other instanceof Circle second
              ? circle.middle().distance(second.middle()) - (circle.radius() + second.radius())
              : distance(circle.middle(), other) - circle.radius());
    }
    if (other instanceof Circle || (other instanceof Point && !(one instanceof Point))) {
      return distance(other, one);
    }
    if (one instanceof Point point) {
      return point.distance(closest(other, point));
    }
    if (one instanceof Box && other instanceof Box) {
      return one.center().distance(other.center());
    }
    return meet(one, other) ? 0 : Math.min(fromPoints(one, other), fromPoints(other, one));
  }

  private static double fromPoints(Shape from, Shape to) {
    return from.points().stream().mapToDouble(point -> distance(point, to)).min().orElseThrow();
  }

  /// The point of the shape that is nearest to another.
  static Point closest(Shape shape, Point point) {
    Work.checkpoint();
    if (shape instanceof Point only) {
      return only;
    }
    if (shape instanceof Line line) {
      return line.closest(point);
    }
    return hasInside(shape, point)
        ? point
        : Collections.min(
            Each.map(shape.edges(), edge -> edge.closest(point)),
            Comparator.comparingDouble(point::distance));
  }

  /// The point of a segment that is nearest to another segment.
  static Point closest(Segment on, Segment to) {
    Point crossing = on.crossing(to);
    return crossing != null
        ? crossing
        : nearest(List.of(on.closest(to.start()), on.closest(to.end()), on.start(), on.end()), to);
  }

  /// The point of a segment that is nearest to a line; null for parallels.
  static @Nullable Point closest(Segment on, Line to) {
    if (on.start().slope(on.end()) == to.slope()) {
      return null;
    }
    Point crossing = on.crossing(to);
    return crossing != null ? crossing : nearest(List.of(on.end(), on.start()), to);
  }

  /// The point of a box that is nearest to a segment. Of a segment that meets the box, PostgreSQL
  /// takes the point that is nearest to the center.
  static Point closest(Box on, Segment to) {
    return meet(on, to)
        ? to.closest(on.center())
        : nearest(Each.map(on.edges(), edge -> closest(edge, to)), to);
  }

  private static Point nearest(List<Point> points, Shape to) {
    return Collections.min(points, Comparator.comparingDouble(point -> distance(point, to)));
  }

  static boolean areSame(Shape one, Shape other) {
    if (one instanceof Circle circle
        && other instanceof Circle second
        && !Fuzzy.equal(circle.radius(), second.radius())) {
      return false;
    }
    List<Point> points = one.points();
    List<Point> others = other.points();
    // A polygon may begin anywhere, and run either way.
    int starts = one instanceof Polygon ? points.size() : 1;
    for (int start = 0; start < starts && points.size() == others.size(); start++) {
      Work.checkpoint();
      if (match(points, others, start)
          || (one instanceof Polygon && match(points, others.reversed(), start))) {
        return true;
      }
    }
    return false;
  }

  private static boolean match(List<Point> points, List<Point> others, int start) {
    for (int i = 0; i < points.size(); i++) {
      if (!points.get(i).isSame(others.get((start + i) % points.size()))) {
        return false;
      }
    }
    return true;
  }
}
