package io.massifdb.rangestore.state;

import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.rangestore.encoding.ByteSink;
import io.massifdb.rangestore.encoding.ByteSource;

/// A range's state in a merge (R11), identical on every replica after the same command. A
/// [MergeChange] makes the transitions:
///
/// - The left side goes from None to Preparing by Prepare. Absorb completes the merge and returns
///   it to None. Alternatively Abort leads to Aborting, and End to None.
/// - The right side goes from None to Frozen by Freeze, and back by Thaw.
///
/// The left side's log decides: Absorb and Abort exclude each other, and Thaw is sent only while
/// the left side is Aborting. An attempt is an oracle timestamp, so later attempts are larger.
public sealed interface MergeState {
  record None() implements MergeState {}

  /// The right side may be frozen, and may become part of this range.
  record Preparing(RangeId right, Timestamp attempt) implements MergeState {}

  /// The right side may still be frozen, but this attempt will never absorb it.
  record Aborting(RangeId right, Timestamp attempt) implements MergeState {}

  /// The range serves nothing, and applies no command except Thaw.
  record Frozen(RangeId left, Timestamp attempt) implements MergeState {}

  default void encode(ByteSink into) {
    switch (this) {
      case None() -> into.u8(0);
      case Preparing(RangeId right, Timestamp attempt) -> put(into, 1, right, attempt);
      case Aborting(RangeId right, Timestamp attempt) -> put(into, 2, right, attempt);
      case Frozen(RangeId left, Timestamp attempt) -> put(into, 3, left, attempt);
    }
  }

  private static void put(ByteSink into, int kind, RangeId other, Timestamp attempt) {
    into.u8(kind).i64(other.value()).i64(attempt.value());
  }

  static MergeState decode(ByteSource from) {
    int kind = from.u8();
    if (kind == 0) {
      return new None();
    }
    RangeId other = new RangeId(from.i64());
    Timestamp attempt = from.timestamp();
    return switch (kind) {
      case 1 -> new Preparing(other, attempt);
      case 2 -> new Aborting(other, attempt);
      case 3 -> new Frozen(other, attempt);
      default -> throw new AssertionError("merge state of unknown kind " + kind);
    };
  }
}
