package io.massifdb.catalog.descriptor;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;

/// Where a sequence stands: its `last_value` and `is_called`.
///
/// @param called false if `value` is still to be handed out
public record SequencePosition(long value, boolean called) {
  /// The position that `setval` asks for; 22003 if it is out of bounds.
  public static SequencePosition checked(SequenceDescriptor sequence, long value, boolean called) {
    if (value < sequence.minimum() || value > sequence.maximum()) {
      throw new SqlException(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
          "setval: value %d is out of bounds for sequence \"%s\" (%d..%d)"
              .formatted(value, sequence.name(), sequence.minimum(), sequence.maximum()));
    }
    return new SequencePosition(value, called);
  }

  /// How many values follow `value` before the limit, at most `Long.MAX_VALUE`.
  public long room(SequenceDescriptor sequence) {
    boolean up = sequence.increment() > 0;
    if (up ? value >= sequence.maximum() : value <= sequence.minimum()) {
      return 0;
    }
    // The distance between two longs needs all 64 bits.
    long steps =
        up
            ? Long.divideUnsigned(sequence.maximum() - value, sequence.increment())
            : Long.divideUnsigned(value - sequence.minimum(), -sequence.increment());
    return steps < 0 ? Long.MAX_VALUE : steps;
  }

  /// The value that `nextval` returns; 2200H if the sequence is exhausted.
  public long next(SequenceDescriptor sequence) {
    if (!called) {
      return value;
    }
    if (room(sequence) > 0) {
      return value + sequence.increment();
    }
    boolean up = sequence.increment() > 0;
    if (sequence.cycle()) {
      return up ? sequence.minimum() : sequence.maximum();
    }
    throw new SqlException(
        SqlState.SEQUENCE_GENERATOR_LIMIT_EXCEEDED,
        "nextval: reached %s value of sequence \"%s\" (%d)"
            .formatted(
                up ? "maximum" : "minimum",
                sequence.name(),
                up ? sequence.maximum() : sequence.minimum()));
  }
}
