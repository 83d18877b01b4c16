package io.massifdb.expression.datatype.cube;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.inverted.Extent;
import io.massifdb.expression.inverted.OperatorClass;
import io.massifdb.expression.inverted.TermQuery;
import io.massifdb.expression.inverted.TermScheme;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A term for each of the first axes: the cube's [Extent] along it, or a mark that it lacks the
/// axis. Searches always accept that mark, because containment ignores such an axis.
public final class CubeTerms implements TermScheme {
  /// Enough for places on the earth. Each further axis would add a term to write and a span to
  /// read.
  private static final int AXES = 3;

  private static final Set<String> OPERATORS = Set.of("=", "&&", "@>", "<@");
  private static final Set<String> DISTANCES = Set.of("<->", "<#>", "<=>");
  private static final List<Double> RADII =
      Stream.iterate(1e-4, it -> it < 1e10, it -> 4 * it).toList();

  private CubeTerms() {}

  public static OperatorClass operatorClass() {
    return new OperatorClass(
        "gist_cube_ops",
        "gist",
        true,
        "cube",
        "cube",
        it -> it.kind() == TypeKind.CUBE,
        new CubeTerms());
  }

  @Override
  public void terms(Object value, SqlType type, Consumer<byte[]> terms) {
    Cube cube = new Cube(value);
    for (int axis = 0; axis < AXES; axis++) {
      terms.accept(axis < cube.dimensions() ? extent(cube, axis, 0).term(axis) : lacking(axis));
    }
  }

  private static byte[] lacking(int axis) {
    return new byte[] {(byte) axis};
  }

  /// A coordinate that is NaN passes every test of containment or overlap.
  private static Extent extent(Cube cube, int axis, double margin) {
    double low = Math.min(cube.first(axis), cube.second(axis)) - margin;
    double high = Math.max(cube.first(axis), cube.second(axis)) + margin;
    return low <= high
        ? new Extent(Extent.position(low), Extent.position(high))
        : new Extent(Long.MIN_VALUE, Long.MAX_VALUE);
  }

  @Override
  public boolean supports(Operator operator) {
    return OPERATORS.contains(operator.name()) && operator.operand().kind() == TypeKind.CUBE;
  }

  @Override
  public TermQuery query(Operator operator, Object operand, EvaluationContext context) {
    return near(new Cube(operand), 0);
  }

  @Override
  public List<Double> radii(Operator distance) {
    return DISTANCES.contains(distance.name()) && distance.operand().kind() == TypeKind.CUBE
        ? RADII
        : List.of();
  }

  /// The margin covers the rounding of the distance.
  @Override
  public TermQuery within(Operator distance, Object operand, double radius) {
    return near(new Cube(operand), radius * (1 + 1e-9));
  }

  private static TermQuery near(Cube cube, double margin) {
    List<TermQuery> axes = new ArrayList<>();
    for (int axis = 0; axis < Math.min(AXES, cube.dimensions()); axis++) {
      axes.add(
          TermQuery.or(
              List.of(
                  TermQuery.term(lacking(axis)), extent(cube, axis, margin).overlapping(axis))));
    }
    return TermQuery.and(axes);
  }
}
