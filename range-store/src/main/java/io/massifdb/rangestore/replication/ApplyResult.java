package io.massifdb.rangestore.replication;

import org.jspecify.annotations.Nullable;

/// The result of applying one command to a state machine.
///
/// @param accepted false if the command has no effect (wrong epoch, repeated sequence); a
///   membership change that came with it is then skipped too
/// @param result for the proposer, if it waits on this node
/// @param afterWrite runs on the apply worker once the engine holds the batch, before the proposer
///   is notified
public record ApplyResult(boolean accepted, @Nullable Object result, Runnable afterWrite) {
  public static ApplyResult accepted(@Nullable Object result) {
    return new ApplyResult(true, result, ApplyResult::nothing);
  }

  public static ApplyResult accepted(@Nullable Object result, Runnable afterWrite) {
    return new ApplyResult(true, result, afterWrite);
  }

  public static ApplyResult refused(@Nullable Object result) {
    return new ApplyResult(false, result, ApplyResult::nothing);
  }

  private static void nothing() {}
}
