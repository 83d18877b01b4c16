package io.massifdb.rangestore.evaluation;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.rangestore.intents.Intent;
import org.jspecify.annotations.Nullable;

/// A write of the batch and its placement, decided before anything is written.
record PlannedWrite(
    int index,
    Key key,
    int sequence,
    byte @Nullable [] value,
    Placement placement,
    byte @Nullable [] output) {
  /// A write whose value the sender knows.
  PlannedWrite(int index, Key key, int sequence, byte @Nullable [] value, Placement placement) {
    this(index, key, sequence, value, placement, null);
  }

  /// Returns the answer for a write at `at`, with the program's output if there is one.
  Answer answer(Timestamp at) {
    return output == null ? new Answer.Placed(at) : new Answer.Rewritten(at, 1, output);
  }

  sealed interface Placement {
    /// The transaction's own intent already holds this or a later write, so nothing changes (R4).
    record There(Timestamp at) implements Placement {}

    /// The write can go at S. `own` is the transaction's intent that it extends.
    record Fits(@Nullable Intent own) implements Placement {}

    /// The write cannot go at S, and goes to a fresh F.
    record NeedsFresh(@Nullable Intent own) implements Placement {}

    /// Nothing is written, and this is the answer.
    record Ended(Answer answer) implements Placement {}
  }

  boolean needsWrite() {
    return switch (placement) {
      case Placement.Fits _, Placement.NeedsFresh _ -> true;
      case Placement.There _, Placement.Ended _ -> false;
    };
  }

  /// Whether the write will be in place at or below `at` without a fresh timestamp.
  boolean sitsAtOrBelow(Timestamp at) {
    return switch (placement) {
      case Placement.There there -> !there.at().isAfter(at);
      case Placement.Fits fits -> fits.own == null || !fits.own.timestamp().isAfter(at);
      case Placement.NeedsFresh _, Placement.Ended _ -> false;
    };
  }

  @Nullable Intent ownIntent() {
    return switch (placement) {
      case Placement.Fits fits -> fits.own;
      case Placement.NeedsFresh fresh -> fresh.own;
      case Placement.There _, Placement.Ended _ -> null;
    };
  }
}
