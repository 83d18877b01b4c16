package io.massifdb.expression.datatype.geometry;

import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.codec.BinaryFormat;
import io.massifdb.expression.datatype.geometry.Shape.Box;
import io.massifdb.expression.datatype.geometry.Shape.Circle;
import io.massifdb.expression.datatype.geometry.Shape.Line;
import io.massifdb.expression.datatype.geometry.Shape.Path;
import io.massifdb.expression.datatype.geometry.Shape.Point;
import io.massifdb.expression.datatype.geometry.Shape.Polygon;
import io.massifdb.expression.datatype.geometry.Shape.Segment;
import io.massifdb.expression.type.TypeKind;
import java.util.ArrayList;
import java.util.List;

/// Datums of the geometric types. They are PostgreSQL's binary forms: coordinates as float8, of a
/// box the upper right corner first; before those of a polygon the number of points, and before
/// that of a path whether it is closed.
public final class Shapes {
  private Shapes() {}

  public static Box bounds(Object datum, TypeKind kind) {
    return of(datum, kind).bounds();
  }

  static Shape of(Object datum, TypeKind kind) {
    return read(new ByteReader((byte[]) datum), kind);
  }

  static Shape read(ByteReader in, TypeKind kind) {
    return switch (kind) {
      case POINT -> point(in);
      case LSEG -> new Segment(point(in), point(in));
      case LINE -> new Line(number(in), number(in), number(in));
      case BOX -> Box.between(point(in), point(in));
      case CIRCLE -> new Circle(point(in), number(in));
      case PATH -> {
        boolean closed = in.readByte() != 0;
        yield new Path(points(in), closed);
      }
      case POLYGON -> new Polygon(points(in));
      default -> throw new AssertionError("not geometric: " + kind);
    };
  }

  private static double number(ByteReader in) {
    return Double.longBitsToDouble(in.readLong());
  }

  private static Point point(ByteReader in) {
    return new Point(number(in), number(in));
  }

  private static List<Point> points(ByteReader in) {
    int count = in.readInt();
    if (count <= 0) {
      throw BinaryFormat.malformed("invalid number of points in external value");
    }
    List<Point> points = new ArrayList<>();
    while (points.size() < count) {
      points.add(point(in));
    }
    return points;
  }

  static byte[] datum(Shape shape) {
    ByteWriter out = new ByteWriter(32);
    if (shape instanceof Path path) {
      out.writeByte(path.closed() ? 1 : 0);
    }
    if (shape instanceof Path || shape instanceof Polygon) {
      out.writeInt(shape.points().size());
    }
    switch (shape) {
      case Line line -> write(out, line.a(), line.b(), line.c());
      case Box box -> write(out, box.xHigh(), box.yHigh(), box.xLow(), box.yLow());
      case Circle(Point middle, double radius) -> write(out, middle.x(), middle.y(), radius);
      case Point _, Segment _, Path _, Polygon _ ->
          shape.points().forEach(it -> write(out, it.x(), it.y()));
    }
    return out.toBytes();
  }

  private static void write(ByteWriter out, double... numbers) {
    for (double number : numbers) {
      out.writeLong(Double.doubleToLongBits(number));
    }
  }
}
