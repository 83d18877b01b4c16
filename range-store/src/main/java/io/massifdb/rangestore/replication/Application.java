package io.massifdb.rangestore.replication;

import org.jspecify.annotations.Nullable;

/// The result of applying one command to a state machine.
///
/// @param accepted false if the command has no effect (wrong epoch, repeated sequence); a
///   membership change that came with it is then skipped too
/// @param result for the proposer, if it waits on this node
/// @param afterWrite runs on the apply worker once the engine holds the batch, before the proposer
///   is notified
public record Application(boolean accepted, @Nullable Object result, Runnable afterWrite) {
  public static Application accepted(@Nullable Object result) {
    return new Application(true, result, Application::nothing);
  }

  public static Application accepted(@Nullable Object result, Runnable afterWrite) {
    return new Application(true, result, afterWrite);
  }

  public static Application refused(@Nullable Object result) {
    return new Application(false, result, Application::nothing);
  }

  private static void nothing() {}
}
