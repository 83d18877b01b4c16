package io.massifdb.kvapi.admission;

import org.jspecify.annotations.Nullable;

/// Tells whether work should stop. Any thread may ask, so it must be quick and must not block.
@FunctionalInterface
public interface StopSignal {
  StopSignal NEVER = () -> null;

  /// What the next checkpoint throws; null while the work should go on.
  @Nullable RuntimeException reason();

  /// What a checkpoint throws when the queue is full; null if the work must not be refused.
  default @Nullable RuntimeException refusal(int waiting) {
    return null;
  }
}
