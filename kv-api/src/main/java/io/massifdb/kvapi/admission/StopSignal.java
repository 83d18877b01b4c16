package io.massifdb.kvapi.admission;

import org.jspecify.annotations.Nullable;

/// Tells whether work should stop. Any thread may ask, so it must be quick and must not block.
@FunctionalInterface
public interface StopSignal {
  StopSignal NEVER = () -> null;

  /// Returns the exception for the next checkpoint to throw, or null if the work should go on.
  @Nullable RuntimeException reason();

  /// Returns the exception to throw when the queue is full, or null if the work must not be
  /// refused.
  default @Nullable RuntimeException refusal(int waiting) {
    return null;
  }
}
