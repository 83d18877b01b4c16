package io.massifdb.sqlengine.state.sequence;

import io.massifdb.catalog.descriptor.SequenceDescriptor;

/// Consecutive values of a sequence that one session has reserved. Confined to its thread.
public final class SequenceBlock {
  private final SequenceDescriptor sequence;
  private final long epoch;
  private final long count;
  private long next;
  private long remaining;

  SequenceBlock(SequenceDescriptor sequence, long epoch, long first, long count) {
    this.sequence = sequence;
    this.epoch = epoch;
    this.count = count;
    this.next = first;
    this.remaining = count;
  }

  public SequenceDescriptor sequence() {
    return sequence;
  }

  public long remaining() {
    return remaining;
  }

  public long next() {
    return split(1).next;
  }

  /// Removes up to `count` values from the front.
  SequenceBlock split(long count) {
    if (remaining == 0) {
      throw new AssertionError("a block of " + sequence.name() + " is used up");
    }
    SequenceBlock front = new SequenceBlock(sequence, epoch, next, Math.min(count, remaining));
    next += front.remaining * sequence.increment();
    remaining -= front.remaining;
    return front;
  }

  long used() {
    return count - remaining;
  }

  /// Puts back the last values, so that only this many are used.
  void returnTo(long used) {
    next -= (used() - used) * sequence.increment();
    remaining = count - used;
  }

  long epoch() {
    return epoch;
  }

  long lastUsed() {
    return next - sequence.increment();
  }

  long lastReserved() {
    return lastUsed() + remaining * sequence.increment();
  }
}
