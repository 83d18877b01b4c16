package io.massifdb.expression.datatype.geometry;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.datatype.geometry.Shape.Box;
import io.massifdb.expression.datatype.geometry.Shape.Circle;
import io.massifdb.expression.datatype.geometry.Shape.Line;
import io.massifdb.expression.datatype.geometry.Shape.Path;
import io.massifdb.expression.datatype.geometry.Shape.Point;
import io.massifdb.expression.datatype.geometry.Shape.Polygon;
import io.massifdb.expression.datatype.geometry.Shape.Segment;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.ArrayList;
import java.util.List;

/// Reads the text forms of the geometric types, in which most parentheses may be left out.
final class ShapeParser {
  private final String text;
  private final LongLoop loop = new LongLoop();

  private final SqlType type;
  private int at;
  private boolean open;

  ShapeParser(String text, SqlType type) {
    this.text = text;
    this.type = type;
  }

  Shape parse() {
    Shape shape =
        switch (type.kind()) {
          case POINT -> point();
          case LSEG -> segment();
          case LINE -> line();
          case BOX -> segment().bounds();
          case CIRCLE -> circle();
          case PATH -> new Path(points(), !open);
          default -> new Polygon(points());
        };
    boolean mayBeOpen = !(shape instanceof Box || shape instanceof Polygon);
    require(peek() == 0 && ShapeType.isValid(shape) && (mayBeOpen || !open));
    return shape;
  }

  private Segment segment() {
    List<Point> points = points();
    require(points.size() == 2);
    return new Segment(points.getFirst(), points.getLast());
  }

  private Line line() {
    if (!accept('{')) {
      Segment segment = segment();
      require(!segment.start().isSame(segment.end()));
      return segment.line();
    }
    return new Line(numberBefore(','), numberBefore(','), numberBefore('}'));
  }

  private Circle circle() {
    boolean enclosed = accept('<') || acceptOuterParenthesis(false);
    Point middle = point();
    accept(',');
    Circle circle = new Circle(middle, number());
    require(!enclosed || accept('>') || accept(')'));
    return circle;
  }

  private List<Point> points() {
    open = accept('[');
    boolean enclosed = open || acceptOuterParenthesis(true);
    // In types with exactly two points, the comma between them is optional.
    boolean hasTwoPoints = type.kind() != TypeKind.PATH && type.kind() != TypeKind.POLYGON;
    List<Point> points = new ArrayList<>();
    do {
      Headroom.requireNext(points.size());
      points.add(point());
    } while (accept(',') || (hasTwoPoints && peek() == '('));
    require(!enclosed || accept(open ? ']' : ')'));
    return points;
  }

  /// Accepts an opening parenthesis that does not belong to the first point.
  private boolean acceptOuterParenthesis(boolean whenAlone) {
    int start = at;
    if (accept('(') && (peek() == '(' || (whenAlone && text.indexOf('(', at) < 0))) {
      return true;
    }
    at = start;
    return false;
  }

  private Point point() {
    boolean enclosed = accept('(');
    return new Point(numberBefore(','), enclosed ? numberBefore(')') : number());
  }

  private double numberBefore(char next) {
    double number = number();
    require(accept(next));
    return number;
  }

  private double number() {
    int start = at;
    while (at < text.length() && ",()[]{}<>".indexOf(text.charAt(at)) < 0) {
      LongLoop.turn(at++);
    }
    try {
      return (Double)
          TextParser.parse(text.substring(start, at), SqlType.FLOAT8, EvaluationContext.NONE);
    } catch (SqlException e) {
      throw e.state().equals(SqlState.INVALID_TEXT_REPRESENTATION) ? type.invalidInput(text) : e;
    }
  }

  private boolean accept(char wanted) {
    boolean found = peek() == wanted;
    at += found ? 1 : 0;
    return found;
  }

  private char peek() {
    loop.turn();
    while (at < text.length() && Texts.isSpace(text.charAt(at))) {
      at++;
    }
    return at < text.length() ? text.charAt(at) : 0;
  }

  private void require(boolean condition) {
    if (!condition) {
      throw type.invalidInput(text);
    }
  }
}
