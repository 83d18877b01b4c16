package io.massifdb.execution.operator.apply;

import io.massifdb.execution.operator.ScopedEvaluation;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.vector.Batch;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A subquery's view of the enclosing query. It tracks which columns of the outer row the subquery
/// reads and whether it calls volatile functions, which tells when two runs must have the same
/// result.
public final class OuterRow extends ScopedEvaluation {
  private final int id;
  private final BitSet read = new BitSet();
  private Batch batch = new Batch(0);
  private int place;
  private long volatileCalls;

  /// @param id the correlation id
  public OuterRow(EvaluationContext outer, int id) {
    super(outer);
    this.id = id;
  }

  void moveTo(Batch rows, int index) {
    batch = rows;
    place = index;
  }

  @Override
  public @Nullable Object correlation(int correlation, int index) {
    if (correlation != id) {
      return super.correlation(correlation, index);
    }
    read.set(index);
    return batch.get(place, index);
  }

  @Override
  public void beforeVolatileCall() {
    super.beforeVolatileCall();
    volatileCalls++;
  }

  long volatileCalls() {
    return volatileCalls;
  }

  /// Returns the values of the columns that any run has read so far, or null if one has a type
  /// whose `equals` may treat distinct values as equal. Once another column is read the lists get
  /// longer, so they never equal earlier ones.
  @Nullable List<@Nullable Object> arguments() {
    List<@Nullable Object> values = new ArrayList<>(2);
    for (int column = read.nextSetBit(0); column >= 0; column = read.nextSetBit(column + 1)) {
      Object value = batch.get(place, column);
      switch (value) {
        case null -> {}
        case Long _, Integer _, String _, Boolean _, Double _, BigDecimal _, UUID _ -> {}
        default -> {
          return null;
        }
      }
      values.add(value);
    }
    return values;
  }
}
