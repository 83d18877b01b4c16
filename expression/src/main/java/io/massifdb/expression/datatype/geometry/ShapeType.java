package io.massifdb.expression.datatype.geometry;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.BinaryFormat;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.datatype.geometry.Shape.Box;
import io.massifdb.expression.datatype.geometry.Shape.Circle;
import io.massifdb.expression.datatype.geometry.Shape.Line;
import io.massifdb.expression.datatype.geometry.Shape.Path;
import io.massifdb.expression.datatype.geometry.Shape.Point;
import io.massifdb.expression.datatype.geometry.Shape.Polygon;
import io.massifdb.expression.datatype.geometry.Shape.Segment;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.Tids;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// All seven geometric types.
public final class ShapeType implements DataType {
  private static final int CORNERS_OF_CIRCLE = 12;

  /// The text of a saved `ctid`. No point is printed with so many digits.
  private static final Pattern CTID = Pattern.compile("\\(\\d{16,},\\d{1,5}\\)");

  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    if (type.kind() == TypeKind.POINT && CTID.matcher(text).matches()) {
      throw Tids.noPages();
    }
    return Shapes.datum(new ShapeParser(text, type).parse());
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    return switch (Shapes.of(value, type.kind())) {
      case Point point -> text(List.of(point), context);
      case Segment segment -> "[" + text(segment.points(), context) + "]";
      case Line line ->
          "{"
              + text(line.a(), context)
              + ","
              + text(line.b(), context)
              + ","
              + text(line.c(), context)
              + "}";
      case Box box -> text(List.of(box.high(), box.low()), context);
      case Circle circle ->
          "<" + text(circle.points(), context) + "," + text(circle.radius(), context) + ">";
      case Path path when !path.closed() -> "[" + text(path.points(), context) + "]";
      case Shape closed -> "(" + text(closed.points(), context) + ")";
    };
  }

  private static String text(List<Point> points, EvaluationContext context) {
    return String.join(
        ",",
        LongLoop.map(
            points, it -> "(" + text(it.x(), context) + "," + text(it.y(), context) + ")"));
  }

  private static String text(double number, EvaluationContext context) {
    return TextFormat.format(number, SqlType.FLOAT8, context);
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    out.writeBytes((byte[]) value);
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    Shape shape = Shapes.read(in, type.kind());
    if (!isValid(shape)) {
      throw BinaryFormat.malformed("invalid external \"" + type + "\" value");
    }
    return Shapes.datum(shape);
  }

  static boolean isValid(Shape shape) {
    return !(shape instanceof Circle circle && circle.radius() < 0)
        && !(shape instanceof Line line && Fuzzy.equal(line.a(), 0) && Fuzzy.equal(line.b(), 0));
  }

  @Override
  public boolean isOrdered() {
    return false;
  }

  @Override
  public String casts(Casts.Context context) {
    return switch (context) {
      case IMPLICIT -> "";
      case ASSIGNMENT -> "point>box path>polygon box>polygon polygon>path";
      case EXPLICIT ->
          "lseg>point box>point,lseg,circle polygon>point,box,circle circle>point,box,polygon";
    };
  }

  @Override
  public Object convert(
      Object value, SqlType from, SqlType to, boolean explicit, EvaluationContext context) {
    Shape shape = Shapes.of(value, from.kind());
    return Shapes.datum(
        switch (to.kind()) {
          case POINT -> shape.center();
          case LSEG -> new Segment(shape.bounds().high(), shape.bounds().low());
          case BOX ->
              shape instanceof Circle circle
                  ? new Circle(circle.middle(), circle.radius() / Math.sqrt(2)).bounds()
                  : shape.bounds();
          case CIRCLE -> circle(shape);
          case PATH -> new Path(shape.points(), true);
          default -> polygon(shape);
        });
  }

  private static Circle circle(Shape shape) {
    Point center = shape.center();
    List<Point> corners = shape instanceof Box box ? List.of(box.high()) : shape.points();
    double sum = 0;
    for (Point corner : corners) {
      sum += corner.distance(center);
    }
    return new Circle(center, sum / corners.size());
  }

  private static Polygon polygon(Shape shape) {
    if (shape instanceof Path path && !path.closed()) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "open path cannot be converted to polygon");
    }
    return shape instanceof Circle circle
        ? polygon(CORNERS_OF_CIRCLE, circle)
        : new Polygon(shape.points());
  }

  static Polygon polygon(int corners, Circle circle) {
    if (Fuzzy.equal(circle.radius(), 0)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "cannot convert circle with radius zero to polygon");
    }
    if (corners < 2) {
      throw new SqlException(SqlState.INVALID_PARAMETER_VALUE, "must request at least 2 points");
    }
    Headroom.require(64L * corners);
    List<Point> points = new ArrayList<>();
    for (int i = 0; i < corners; i++) {
      LongLoop.turn(i);
      double angle = 2 * Math.PI / corners * i;
      points.add(
          circle
              .middle()
              .plus(
                  new Point(
                      -circle.radius() * StrictMath.cos(angle),
                      circle.radius() * StrictMath.sin(angle))));
    }
    return new Polygon(points);
  }
}
