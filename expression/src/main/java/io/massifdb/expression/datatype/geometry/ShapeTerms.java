package io.massifdb.expression.datatype.geometry;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.geometry.Shape.Box;
import io.massifdb.expression.inverted.Extent;
import io.massifdb.expression.inverted.TermQuery;
import io.massifdb.expression.inverted.TermScheme;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Two terms for a point, box, polygon or circle: the [Extent] of its bounding box along each axis.
public final class ShapeTerms implements TermScheme {
  private static final int X = 0;
  private static final int Y = 1;
  private static final Set<TypeKind> BOUNDED =
      Set.of(TypeKind.POINT, TypeKind.BOX, TypeKind.POLYGON, TypeKind.CIRCLE);
  private static final Set<String> OPERATORS =
      Set.of(
          "&&", "@>", "<@", "~=", "<<", ">>", "&<", "&>", "<<|", "|>>", "&<|", "|&>", "<^", ">^");

  /// From ten metres in degrees to the size of the earth in centimetres.
  private static final List<Double> RADII =
      Stream.iterate(1e-4, it -> it < 1e10, it -> 4 * it).toList();

  @Override
  public void terms(Object value, SqlType type, Consumer<byte[]> terms) {
    Box box = Shapes.bounds(value, type.kind());
    // The bounds of a circle are rounded.
    boolean exact = type.kind() != TypeKind.CIRCLE;
    terms.accept(extent(box.xLow(), box.xHigh(), exact).term(X));
    terms.accept(extent(box.yLow(), box.yHigh(), exact).term(Y));
  }

  /// @param exact or else with a margin for rounding and for what comparisons ignore
  private static Extent extent(double low, double high, boolean exact) {
    double margin =
        exact ? 0 : 2 * Fuzzy.EPSILON + 4 * Math.ulp(Math.max(Math.abs(low), Math.abs(high)));
    return low - margin <= high + margin
        ? new Extent(Extent.position(low - margin), Extent.position(high + margin))
        : new Extent(Long.MIN_VALUE, Long.MAX_VALUE); // NaN
  }

  @Override
  public boolean supports(Operator operator) {
    return OPERATORS.contains(operator.nameWithColumnFirst())
        && BOUNDED.contains(operator.operand().kind());
  }

  @Override
  public TermQuery query(Operator operator, Object operand, EvaluationContext context) {
    Box box = Shapes.bounds(operand, operator.operand().kind());
    Extent x = extent(box.xLow(), box.xHigh(), false);
    Extent y = extent(box.yLow(), box.yHigh(), false);
    return switch (operator.nameWithColumnFirst()) {
      case "<<", "&<" -> x.andBefore().overlapping(X);
      case ">>", "&>" -> x.andAfter().overlapping(X);
      case "<<|", "&<|", "<^" -> y.andBefore().overlapping(Y);
      case "|>>", "|&>", ">^" -> y.andAfter().overlapping(Y);
      default -> TermQuery.and(List.of(x.overlapping(X), y.overlapping(Y)));
    };
  }

  @Override
  public List<Double> radii(Operator distance) {
    return distance.name().equals("<->") && BOUNDED.contains(distance.operand().kind())
        ? RADII
        : List.of();
  }

  @Override
  public TermQuery within(Operator distance, Object operand, double radius) {
    Box box = Shapes.bounds(operand, distance.operand().kind());
    return TermQuery.and(
        List.of(
            extent(box.xLow() - radius, box.xHigh() + radius, false).overlapping(X),
            extent(box.yLow() - radius, box.yHigh() + radius, false).overlapping(Y)));
  }
}
