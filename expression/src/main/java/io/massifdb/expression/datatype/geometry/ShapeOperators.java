package io.massifdb.expression.datatype.geometry;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.geometry.Shape.Box;
import io.massifdb.expression.datatype.geometry.Shape.Circle;
import io.massifdb.expression.datatype.geometry.Shape.Line;
import io.massifdb.expression.datatype.geometry.Shape.Path;
import io.massifdb.expression.datatype.geometry.Shape.Point;
import io.massifdb.expression.datatype.geometry.Shape.Segment;
import java.util.function.BinaryOperator;
import java.util.function.DoubleBinaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The operators between two shapes.
final class ShapeOperators {
  private static final String AREAS = "box polygon circle";
  private static final String STRAIGHT = "lseg line";

  private ShapeOperators() {}

  static void register(ShapeRegistry shapes) {
    transformation(shapes, "+", Point::plus, (radius, _) -> radius);
    transformation(shapes, "-", Point::minus, (radius, _) -> radius);
    transformation(shapes, "*", Point::times, (radius, factor) -> radius * factor);
    transformation(shapes, "/", Point::dividedBy, (radius, factor) -> radius / factor);
    shapes.binary(
        "+",
        "path",
        null,
        (a, b) ->
            ((Path) a).closed() || ((Path) b).closed()
                ? null
                : new Path(
                    Stream.concat(a.points().stream(), b.points().stream()).toList(), false));
    meetings(shapes);
    sides(shapes);
    directions(shapes);
    comparisons(shapes, "box", it -> ((Box) it).area());
    comparisons(shapes, "circle", it -> ((Circle) it).area());
    comparisons(shapes, "path", it -> it.points().size());
    comparisons(shapes, "lseg", it -> ((Segment) it).length());
    shapes.test("=", "box", (a, b) -> Fuzzy.equal(((Box) a).area(), ((Box) b).area()));
    shapes.test("=", "circle", (a, b) -> Fuzzy.equal(((Circle) a).area(), ((Circle) b).area()));
    shapes.test("<>", "circle", (a, b) -> !Fuzzy.equal(((Circle) a).area(), ((Circle) b).area()));
    shapes.test("=", "path", (a, b) -> a.points().size() == b.points().size());
    shapes.test("=", "line", (a, b) -> !Positions.meet(a, b) && Positions.areSame(a, b));
    shapes.test("=", "lseg", Positions::areSame);
    shapes.test("<>", "point lseg", (a, b) -> !Positions.areSame(a, b));
    shapes.test("~=", "point " + AREAS, Positions::areSame);
  }

  private static void transformation(
      ShapeRegistry shapes, String symbol, BinaryOperator<Point> move, DoubleBinaryOperator scale) {
    shapes.binary(
        symbol,
        "point box,point path,point circle,point",
        null,
        (shape, operand) -> {
          Point by = (Point) operand;
          return switch (shape) {
            case Box box -> Box.between(move.apply(box.high(), by), move.apply(box.low(), by));
            case Path path ->
                new Path(Each.map(path.points(), it -> move.apply(it, by)), path.closed());
            case Circle circle ->
                new Circle(
                    move.apply(circle.middle(), by),
                    scale.applyAsDouble(circle.radius(), Point.hypotenuse(by.x(), by.y())));
            default -> move.apply((Point) shape, by);
          };
        });
  }

  private static void meetings(ShapeRegistry shapes) {
    String mixed =
        "point,lseg point,line point,box point,path point,polygon point,circle box,lseg lseg,line"
            + " polygon,circle";
    shapes.binary(
        "<->",
        "point path " + STRAIGHT + " " + AREAS + " " + mixed + " " + swapped(mixed),
        "float8",
        Positions::distance);
    String inside = AREAS + " box,point path,point polygon,point circle,point";
    shapes.test("@>", inside, Positions::covers);
    shapes.test(
        "<@",
        swapped(inside) + " point,lseg point,line lseg,box lseg,line",
        (a, b) -> Positions.covers(b, a));
    shapes.test("&&", AREAS, Positions::meet);
    shapes.test("?#", "box path lseg line lseg,box lseg,line line,box", Positions::meet);
    shapes.binary(
        "##",
        "point,box point,lseg point,line",
        "point",
        (a, b) -> Positions.closest(b, (Point) a));
    shapes.binary("#", "lseg", "point", (a, b) -> ((Segment) a).crossing((Segment) b));
    shapes.binary("#", "line", "point", (a, b) -> ((Line) a).crossing((Line) b));
    shapes.binary("#", "box", null, (a, b) -> intersection((Box) a, (Box) b));
  }

  private static String swapped(String pairs) {
    return pairs.replaceAll("(\\w+),(\\w+)", "$2,$1");
  }

  private static @Nullable Box intersection(Box a, Box b) {
    return a.overlaps(b)
        ? new Box(
            Math.max(a.xLow(), b.xLow()),
            Math.max(a.yLow(), b.yLow()),
            Math.min(a.xHigh(), b.xHigh()),
            Math.min(a.yHigh(), b.yHigh()))
        : null;
  }

  private static void sides(ShapeRegistry shapes) {
    String all = "point " + AREAS;
    shapes.test("<<", all, (a, b) -> Fuzzy.less(a.bounds().xHigh(), b.bounds().xLow()));
    shapes.test(">>", all, (a, b) -> Fuzzy.less(b.bounds().xHigh(), a.bounds().xLow()));
    shapes.test("<<|", all, (a, b) -> Fuzzy.less(a.bounds().yHigh(), b.bounds().yLow()));
    shapes.test("|>>", all, (a, b) -> Fuzzy.less(b.bounds().yHigh(), a.bounds().yLow()));
    shapes.test("&<", AREAS, (a, b) -> Fuzzy.atMost(a.bounds().xHigh(), b.bounds().xHigh()));
    shapes.test("&>", AREAS, (a, b) -> Fuzzy.atMost(b.bounds().xLow(), a.bounds().xLow()));
    shapes.test("&<|", AREAS, (a, b) -> Fuzzy.atMost(a.bounds().yHigh(), b.bounds().yHigh()));
    shapes.test("|&>", AREAS, (a, b) -> Fuzzy.atMost(b.bounds().yLow(), a.bounds().yLow()));
    shapes.test("<^", "box", (a, b) -> Fuzzy.atMost(a.bounds().yHigh(), b.bounds().yLow()));
    shapes.test(">^", "box", (a, b) -> Fuzzy.atMost(b.bounds().yHigh(), a.bounds().yLow()));
    shapes.test("<^", "point", (a, b) -> Fuzzy.less(((Point) a).y(), ((Point) b).y()));
    shapes.test(">^", "point", (a, b) -> Fuzzy.less(((Point) b).y(), ((Point) a).y()));
  }

  private static void directions(ShapeRegistry shapes) {
    shapes.unary("?-", STRAIGHT, "bool", it -> slope(it) == 0);
    shapes.unary("?|", STRAIGHT, "bool", it -> Double.isInfinite(slope(it)));
    shapes.test("?-", "point", (a, b) -> Fuzzy.equal(((Point) a).y(), ((Point) b).y()));
    shapes.test("?|", "point", (a, b) -> Fuzzy.equal(((Point) a).x(), ((Point) b).x()));
    shapes.test("?||", STRAIGHT, (a, b) -> Fuzzy.equal(slope(a), slope(b)));
    shapes.test(
        "?-|",
        STRAIGHT,
        (a, b) ->
            slope(b) == 0 ? Double.isInfinite(slope(a)) : Fuzzy.equal(slope(a), -1 / slope(b)));
  }

  private static double slope(Shape shape) {
    return shape instanceof Segment(Point start, Point end)
        ? start.slope(end)
        : ((Line) shape).slope();
  }

  private static void comparisons(ShapeRegistry shapes, String type, ToDoubleFunction<Shape> size) {
    shapes.test("<", type, (a, b) -> Fuzzy.less(size.applyAsDouble(a), size.applyAsDouble(b)));
    shapes.test(">", type, (a, b) -> Fuzzy.less(size.applyAsDouble(b), size.applyAsDouble(a)));
    shapes.test("<=", type, (a, b) -> Fuzzy.atMost(size.applyAsDouble(a), size.applyAsDouble(b)));
    shapes.test(">=", type, (a, b) -> Fuzzy.atMost(size.applyAsDouble(b), size.applyAsDouble(a)));
  }
}
