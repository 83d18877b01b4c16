package io.massifdb.expression.datatype.embedding;

import io.massifdb.expression.aggregate.BoxedAccumulator;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.CheckedArithmetic;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `sum` and `avg` of embeddings. The sums are exact and are rounded only for the result, which
/// therefore depends neither on the order of the rows nor on where the ranges are split.
///
/// A partial state is a `bytea`: the numbers of rows and of dimensions as varints, and then the
/// doubles of each layer.
final class EmbeddingSums extends BoxedAccumulator<EmbeddingSums.Sums> {
  /// The sum of a dimension is the sum of its entries in all layers. Each further layer collects
  /// the rounding errors of the one before it, so elements of similar size need one or two.
  static final class Sums {
    private final List<double[]> layers = new ArrayList<>();
    private long rows;
  }

  private final TypeKind kind;
  private final boolean average;

  EmbeddingSums(TypeKind kind, boolean average) {
    this.kind = kind;
    this.average = average;
  }

  @Override
  public void addRow(int group, @Nullable Object[] arguments) {
    if (arguments[0] instanceof byte[] datum) {
      float[] elements = Embeddings.floats(datum, kind);
      Sums sums = prepare(group, elements.length, 1);
      for (int i = 0; i < elements.length; i++) {
        add(sums, i, elements[i]);
      }
    }
  }

  private Sums prepare(int group, int dimensions, long rows) {
    Sums sums = getOrMake(group, Sums::new);
    if (sums.layers.isEmpty()) {
      addLayer(sums, dimensions);
    } else if (average) {
      Embeddings.checkExpected(sums.layers.getFirst().length, dimensions);
    } else {
      Embeddings.checkSame(sums.layers.getFirst().length, dimensions, kind);
    }
    sums.rows += rows;
    return sums;
  }

  private void addLayer(Sums sums, int dimensions) {
    double[] layer = new double[dimensions];
    // Adding to minus zero changes no number, not even the sign of a zero.
    Arrays.fill(layer, -0.0);
    sums.layers.add(layer);
    grown((long) Double.BYTES * dimensions);
  }

  private void add(Sums sums, int dimension, double value) {
    double rest = value;
    for (int depth = 0; depth == 0 || rest != 0; depth++) {
      if (depth == sums.layers.size()) {
        addLayer(sums, sums.layers.getFirst().length);
      }
      // Knuth's TwoSum gives the rounded sum and its exact error.
      double[] layer = sums.layers.get(depth);
      double before = layer[dimension];
      double sum = before + rest;
      double taken = sum - before;
      rest = (before - (sum - taken)) + (rest - taken);
      layer[dimension] = sum;
    }
  }

  @Override
  public SqlType stateType() {
    return SqlType.BYTEA;
  }

  @Override
  public @Nullable Object state(int group) {
    Sums sums = get(group);
    if (sums == null) {
      return null;
    }
    int dimensions = sums.layers.getFirst().length;
    ByteWriter out = new ByteWriter((sums.layers.size() * dimensions + 2) * Double.BYTES);
    out.writeVarint(sums.rows);
    out.writeVarint(dimensions);
    for (double[] layer : sums.layers) {
      for (double entry : layer) {
        out.writeLong(Double.doubleToRawLongBits(entry));
      }
    }
    return out.toBytes();
  }

  @Override
  public void merge(int group, @Nullable Object state) {
    if (state instanceof byte[] bytes) {
      ByteReader in = new ByteReader(bytes);
      long rows = in.readVarint();
      int dimensions = in.readCount();
      Sums sums = prepare(group, dimensions, rows);
      for (int i = 0; !in.atEnd(); i++) {
        add(sums, i % dimensions, Double.longBitsToDouble(in.readLong()));
      }
    }
  }

  @Override
  public @Nullable Object result(int group) {
    Sums sums = get(group);
    if (sums == null) {
      return null;
    }
    float[] elements = new float[sums.layers.getFirst().length];
    for (int i = 0; i < elements.length; i++) {
      double total = total(sums.layers, i);
      elements[i] = Embeddings.rounded((float) (average ? total / sums.rows : total), kind);
      if (Float.isInfinite(elements[i])) {
        throw CheckedArithmetic.overflow();
      }
    }
    return Embeddings.datum(elements, kind);
  }

  /// The double that is nearest to the exact sum.
  private static double total(List<double[]> layers, int dimension) {
    double first = layers.getFirst()[dimension];
    if (layers.size() <= 2) {
      return layers.size() == 1 ? first : first + layers.getLast()[dimension];
    }
    BigDecimal exact = BigDecimal.ZERO;
    for (double[] layer : layers) {
      exact = exact.add(new BigDecimal(layer[dimension]));
    }
    return exact.signum() == 0 && first == 0 ? first : exact.doubleValue();
  }
}
