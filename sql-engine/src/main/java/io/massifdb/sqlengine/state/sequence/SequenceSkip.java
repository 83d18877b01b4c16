package io.massifdb.sqlengine.state.sequence;

import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.SequencePosition;
import org.jspecify.annotations.Nullable;

/// Moves a sequence past the values that may have been given out by writes that were lost.
public final class SequenceSkip {
  /// How many values are skipped, unless that is more than a sixteenth of those that are left.
  public static final long VALUES = 1_000_000;

  private SequenceSkip() {}

  /// The next stored entry; `stored` is null for a sequence that has none.
  public static byte[] after(SequenceDescriptor sequence, byte @Nullable [] stored) {
    byte[] entry = SequenceEntry.current(sequence, stored);
    SequencePosition position = SequenceEntry.position(sequence, entry);
    long steps = Math.min(VALUES, position.room(sequence) / 16);
    return SequenceEntry.encode(
        sequence,
        new SequencePosition(position.value() + steps * sequence.increment(), true),
        SequenceEntry.afterSet(sequence, SequenceEntry.epoch(entry)));
  }
}
