package io.massifdb.rangestore.loop;

/// Thrown in a worker that waits for the loop after the loop has stopped.
final class LoopEnded extends RuntimeException {
  LoopEnded() {
    super("the store is closing");
  }
}
