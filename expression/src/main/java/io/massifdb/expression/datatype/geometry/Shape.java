package io.massifdb.expression.datatype.geometry;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A value of a geometric type.
public sealed interface Shape {
  /// The points that define it.
  List<Point> points();

  /// Its outline, as far as that is made of straight pieces.
  default List<Segment> edges() {
    List<Point> points = points();
    List<Segment> edges = new ArrayList<>();
    for (int i = 1; i < points.size(); i++) {
      edges.add(new Segment(points.get(i - 1), points.get(i)));
    }
    if (points.size() == 1
        || this instanceof Box
        || this instanceof Polygon
        || (this instanceof Path path && path.closed())) {
      edges.add(new Segment(points.getLast(), points.getFirst()));
    }
    return edges;
  }

  default Box bounds() {
    Box bounds = Box.between(points().getFirst(), points().getFirst());
    for (Point point : points()) {
      bounds = bounds.hull(Box.between(point, point));
    }
    return bounds;
  }

  /// The mean of its points.
  default Point center() {
    Point sum = points().stream().reduce(new Point(0, 0), Point::plus);
    return new Point(sum.x() / points().size(), sum.y() / points().size());
  }

  /// Also a complex number.
  record Point(double x, double y) implements Shape {
    @Override
    public List<Point> points() {
      return List.of(this);
    }

    Point plus(Point other) {
      return new Point(x + other.x, y + other.y);
    }

    Point minus(Point other) {
      return new Point(x - other.x, y - other.y);
    }

    Point times(Point other) {
      return new Point(x * other.x - y * other.y, x * other.y + y * other.x);
    }

    Point dividedBy(Point other) {
      double norm = other.x * other.x + other.y * other.y;
      if (norm == 0) {
        throw new SqlException(SqlState.DIVISION_BY_ZERO, "division by zero");
      }
      return new Point((x * other.x + y * other.y) / norm, (y * other.x - x * other.y) / norm);
    }

    double distance(Point other) {
      return hypotenuse(x - other.x, y - other.y);
    }

    /// Uses PostgreSQL's formula, so that the last digit agrees.
    static double hypotenuse(double one, double other) {
      double longer = Math.max(Math.abs(one), Math.abs(other));
      double ratio = Math.min(Math.abs(one), Math.abs(other)) / longer;
      return longer == 0 || Double.isInfinite(longer)
          ? longer
          : longer * Math.sqrt(1 + ratio * ratio);
    }

    boolean isSame(Point other) {
      return equals(other) || (Fuzzy.equal(x, other.x) && Fuzzy.equal(y, other.y));
    }

    double slope(Point other) {
      return Fuzzy.equal(x, other.x)
          ? Double.POSITIVE_INFINITY
          : Fuzzy.equal(y, other.y) ? 0 : (y - other.y) / (x - other.x);
    }
  }

  /// `lseg`.
  record Segment(Point start, Point end) implements Shape {
    @Override
    public List<Point> points() {
      return List.of(start, end);
    }

    double length() {
      return start.distance(end);
    }

    Line line() {
      return Line.through(start, start.slope(end));
    }

    boolean contains(Point point) {
      return Fuzzy.equal(point.distance(start) + point.distance(end), length());
    }

    Point closest(Point point) {
      Point foot = line().closest(point);
      return contains(foot) ? foot : point.distance(start) < point.distance(end) ? start : end;
    }

    @Nullable Point crossing(Line other) {
      Point point = line().crossing(other);
      return point == null || !contains(point)
          ? null
          : start.isSame(point) ? start : end.isSame(point) ? end : point;
    }

    @Nullable Point crossing(Segment other) {
      Point point = crossing(other.line());
      return point != null && other.contains(point) ? point : null;
    }
  }

  /// The points where ax + by + c = 0.
  record Line(double a, double b, double c) implements Shape {
    static Line through(Point point, double slope) {
      if (Double.isInfinite(slope)) {
        return new Line(-1, 0, point.x());
      }
      return new Line(slope, -1, slope == 0 ? point.y() : point.y() - slope * point.x() + 0.0);
    }

    @Override
    public List<Point> points() {
      return List.of(closest(new Point(0, 0)));
    }

    double slope() {
      return Fuzzy.equal(a, 0) ? 0 : Fuzzy.equal(b, 0) ? Double.POSITIVE_INFINITY : a / -b;
    }

    boolean contains(Point point) {
      return Fuzzy.equal(a * point.x() + b * point.y() + c, 0);
    }

    Point closest(Point point) {
      double across = Fuzzy.equal(a, 0) ? Double.POSITIVE_INFINITY : Fuzzy.equal(b, 0) ? 0 : b / a;
      Point foot = through(point, across).crossing(this);
      return foot == null ? point : foot;
    }

    /// Null for parallels.
    @Nullable Point crossing(Line other) {
      if (Fuzzy.equal(b, 0)) {
        return Fuzzy.equal(other.b, 0) ? null : other.crossing(this);
      }
      if (Fuzzy.equal(other.a, a * (other.b / b))) {
        return null;
      }
      double x = (b * other.c - other.b * c) / (a * other.b - other.a * b);
      return new Point(x + 0.0, -(a * x + c) / b + 0.0);
    }
  }

  /// With sides along the axes.
  record Box(double xLow, double yLow, double xHigh, double yHigh) implements Shape {
    static Box between(Point one, Point other) {
      return new Box(
          Math.min(one.x(), other.x()),
          Math.min(one.y(), other.y()),
          Math.max(one.x(), other.x()),
          Math.max(one.y(), other.y()));
    }

    Point low() {
      return new Point(xLow, yLow);
    }

    Point high() {
      return new Point(xHigh, yHigh);
    }

    @Override
    public List<Point> points() {
      return List.of(low(), new Point(xLow, yHigh), high(), new Point(xHigh, yLow));
    }

    @Override
    public Point center() {
      return new Segment(low(), high()).center();
    }

    double area() {
      return (xHigh - xLow) * (yHigh - yLow);
    }

    Box hull(Box other) {
      return new Box(
          Math.min(xLow, other.xLow),
          Math.min(yLow, other.yLow),
          Math.max(xHigh, other.xHigh),
          Math.max(yHigh, other.yHigh));
    }

    boolean contains(Point point) {
      return xLow <= point.x() && point.x() <= xHigh && yLow <= point.y() && point.y() <= yHigh;
    }

    boolean contains(Box other) {
      return Fuzzy.atMost(xLow, other.xLow)
          && Fuzzy.atMost(other.xHigh, xHigh)
          && Fuzzy.atMost(yLow, other.yLow)
          && Fuzzy.atMost(other.yHigh, yHigh);
    }

    boolean overlaps(Box other) {
      return Fuzzy.atMost(xLow, other.xHigh)
          && Fuzzy.atMost(other.xLow, xHigh)
          && Fuzzy.atMost(yLow, other.yHigh)
          && Fuzzy.atMost(other.yLow, yHigh);
    }
  }

  record Circle(Point middle, double radius) implements Shape {
    @Override
    public List<Point> points() {
      return List.of(middle);
    }

    @Override
    public Box bounds() {
      return new Box(
          middle.x() - radius, middle.y() - radius, middle.x() + radius, middle.y() + radius);
    }

    double area() {
      return radius * radius * Math.PI;
    }
  }

  record Path(List<Point> points, boolean closed) implements Shape {}

  record Polygon(List<Point> points) implements Shape {}
}
