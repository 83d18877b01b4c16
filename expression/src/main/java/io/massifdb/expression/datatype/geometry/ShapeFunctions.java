package io.massifdb.expression.datatype.geometry;

import static io.massifdb.expression.datatype.geometry.ShapeRegistry.shape;
import static io.massifdb.expression.function.Arguments.real;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.datatype.geometry.Shape.Box;
import io.massifdb.expression.datatype.geometry.Shape.Circle;
import io.massifdb.expression.datatype.geometry.Shape.Line;
import io.massifdb.expression.datatype.geometry.Shape.Path;
import io.massifdb.expression.datatype.geometry.Shape.Point;
import io.massifdb.expression.datatype.geometry.Shape.Segment;
import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.function.FunctionRegistry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The constructors and measures of shapes. A conversion written as a call, `box(circle)`, is a
/// cast.
public final class ShapeFunctions {
  /// `point[0]`.
  public static final String COORDINATE = "point_coordinate";

  private ShapeFunctions() {}

  /// The forms of `##` that have a segment on one side.
  public static void registerClosest(FunctionRegistry registry) {
    ShapeRegistry shapes = new ShapeRegistry(registry);
    shapes.binary(
        "##",
        "lseg",
        "point",
        (a, b) ->
            ((Segment) a).line().slope() == ((Segment) b).line().slope()
                ? null
                : Positions.closest((Segment) b, (Segment) a));
    shapes.binary("##", "line,lseg", "point", (a, b) -> Positions.closest((Segment) b, (Line) a));
    shapes.binary("##", "lseg,box", "point", (a, b) -> Positions.closest((Box) b, (Segment) a));
  }

  public static void register(FunctionRegistry registry) {
    ShapeRegistry shapes = new ShapeRegistry(registry);
    ShapeOperators.register(shapes);
    constructors(registry, shapes);
    shapes.unary("area", "box circle path", "float8", ShapeFunctions::area);
    shapes.unary("center", "box circle", "point", Shape::center);
    shapes.unary("@@", "box circle lseg polygon", "point", Shape::center);
    shapes.unary("radius", "circle", "float8", it -> ((Circle) it).radius());
    shapes.unary("diameter", "circle", "float8", it -> 2 * ((Circle) it).radius());
    shapes.unary("width", "box", "float8", it -> ((Box) it).xHigh() - ((Box) it).xLow());
    shapes.unary("height", "box", "float8", it -> ((Box) it).yHigh() - ((Box) it).yLow());
    shapes.unary("diagonal", "box", "lseg", it -> new Segment(((Box) it).high(), ((Box) it).low()));
    shapes.unary("isclosed", "path", "bool", it -> ((Path) it).closed());
    shapes.unary("isopen", "path", "bool", it -> !((Path) it).closed());
    shapes.unary("pclose", "path", "path", it -> new Path(it.points(), true));
    shapes.unary("popen", "path", "path", it -> new Path(it.points(), false));
    shapes.binary("slope", "point", "float8", (a, b) -> ((Point) a).slope((Point) b));
    for (String name : List.of("length", "@-@")) {
      shapes.unary(
          name,
          "lseg path",
          "float8",
          it -> it.edges().stream().map(Segment::length).reduce(0.0, Double::sum));
    }
    for (String name : List.of("npoints", "#")) {
      shapes.unary(name, "path polygon", "int4", it -> (long) it.points().size());
    }
    registry.strict(
        COORDINATE + "(point,int4) float8",
        (a, site) -> {
          Point point = (Point) shape(a, 0, site.arguments());
          int index = Arguments.small(a, 1);
          return index == 0 || index == 1 ? (Object) (index == 0 ? point.x() : point.y()) : null;
        });
  }

  private static void constructors(FunctionRegistry registry, ShapeRegistry shapes) {
    registry.strict(
        "point(float8,float8) point", (a, _) -> Shapes.datum(new Point(real(a, 0), real(a, 1))));
    registry.strict(
        "circle(point,float8) circle",
        (a, site) -> {
          // PostgreSQL makes such a circle, but refuses its text, so that no dump of it loads.
          if (real(a, 1) < 0) {
            throw SqlException.invalidParameter("the radius of a circle cannot be negative");
          }
          return Shapes.datum(new Circle((Point) shape(a, 0, site.arguments()), real(a, 1)));
        });
    registry.strict(
        "polygon(int4,circle) polygon",
        (a, site) ->
            Shapes.datum(
                ShapeType.polygon(Arguments.small(a, 0), (Circle) shape(a, 1, site.arguments()))));
    shapes.binary("box", "point", "box", (a, b) -> Box.between((Point) a, (Point) b));
    shapes.binary("bound_box", "box", "box", (a, b) -> ((Box) a).hull((Box) b));
    shapes.binary("lseg", "point", "lseg", (a, b) -> new Segment((Point) a, (Point) b));
    shapes.binary(
        "line",
        "point",
        "line",
        (a, b) -> {
          if (Positions.areSame(a, b)) {
            throw new SqlException(
                SqlState.INVALID_PARAMETER_VALUE,
                "invalid line specification: must be two distinct points");
          }
          return new Segment((Point) a, (Point) b).line();
        });
  }

  private static @Nullable Object area(Shape shape) {
    return switch (shape) {
      case Box box -> box.area();
      case Circle circle -> circle.area();
      case Path path when !path.closed() -> null;
      default -> {
        double twice = 0;
        for (Segment edge : shape.edges()) {
          twice += edge.start().x() * edge.end().y();
          twice -= edge.start().y() * edge.end().x();
        }
        yield Math.abs(twice) / 2;
      }
    };
  }
}
