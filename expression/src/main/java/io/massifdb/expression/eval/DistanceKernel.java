package io.massifdb.expression.eval;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.embedding.DistanceFunctions;
import io.massifdb.expression.datatype.embedding.Embeddings;
import io.massifdb.expression.distance.Metric;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.vector.BytesVector;
import io.massifdb.expression.vector.DoubleVector;
import io.massifdb.expression.vector.Rows;
import io.massifdb.expression.vector.Vector;
import org.jspecify.annotations.Nullable;

/// Computes the distances between embeddings where they lie in a batch, without copying them.
final class DistanceKernel extends CompiledExpression {
  private final Metric metric;
  private final TypeKind kind;
  private final CompiledExpression left;
  private final CompiledExpression right;

  private DistanceKernel(
      Metric metric, TypeKind kind, CompiledExpression left, CompiledExpression right) {
    super(SqlType.FLOAT8);
    this.metric = metric;
    this.kind = kind;
    this.left = left;
    this.right = right;
  }

  /// Returns null if this kernel does not handle the call.
  static @Nullable CompiledExpression find(
      Expression.Call call, CompiledExpression left, CompiledExpression right) {
    Metric metric = DistanceFunctions.metricOf(call.function());
    return metric == null
        ? null
        : new DistanceKernel(metric, call.function().arguments().getFirst().kind(), left, right);
  }

  @Override
  Vector evaluate(Rows rows, EvaluationContext context) {
    BytesVector a = (BytesVector) left.evaluate(rows, context);
    BytesVector b = (BytesVector) right.evaluate(rows, context);
    DoubleVector result = (DoubleVector) rows.result(type());
    Decoded wideA = new Decoded(a);
    Decoded wideB = new Decoded(b);
    int width = Embeddings.width(kind);
    context.checkCancelled();
    for (int i = 0; i < rows.count(); i++) {
      int row = rows.row(i);
      if (a.isNull(row) || b.isNull(row)) {
        result.setNull(row);
        continue;
      }
      int dimensions = a.length(row) / width;
      Embeddings.checkSame(dimensions, b.length(row) / width, kind);
      result.setDouble(
          row,
          kind == TypeKind.VECTOR
              ? metric.between(a.data(), a.start(row), b.data(), b.start(row), dimensions)
              : metric.between(wideA.of(row, dimensions), wideB.of(row, dimensions)));
    }
    return result;
  }

  /// The floats of the last `halfvec` of an operand. All rows of a constant or a parameter begin at
  /// the same byte, so it is decoded once for the batch.
  private static final class Decoded {
    private final BytesVector source;
    private float[] elements = {};
    private int start = -1;

    Decoded(BytesVector source) {
      this.source = source;
    }

    float[] of(int row, int dimensions) {
      if (source.start(row) != start || elements.length != dimensions) {
        start = source.start(row);
        elements = elements.length == dimensions ? elements : new float[dimensions];
        Embeddings.decode(source.data(), start, TypeKind.HALFVEC, elements);
      }
      return elements;
    }
  }
}
