package io.massifdb.server.seam;

import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/// The reason why a node cannot go on. A report allocates nothing, because a full heap is the most
/// likely reason for a thread to die. Thread-safe.
public final class NodeFailure {
  private static final String THREAD_DIED = "a vital thread has died";

  private final Semaphore reported = new Semaphore(0);
  private volatile @Nullable String reason;
  private volatile boolean stopping;

  /// Linked here, because the first use of a class may allocate.
  private final Runnable exit = ProcessExit::begin;

  /// Records the reason, unless the node has failed before.
  public void report(String why) {
    if (reason == null) {
      reason = why;
    }
    reported.release();
  }

  /// Fails the node, and ends the process if that is MassifDB's own.
  public void threadDied() {
    if (!stopping) {
      report(THREAD_DIED);
      exit.run();
    }
  }

  /// Wraps the body of a thread so that the node fails if the body throws.
  public Runnable guard(Runnable body) {
    return () -> {
      try {
        body.run();
      } catch (RuntimeException | Error e) {
        threadDied();
        throw e;
      }
    };
  }

  /// From now on threads may fail, since the node closes what they use.
  public void expectStop() {
    stopping = true;
  }

  /// Returns null while the node works.
  public @Nullable String reason() {
    return reason;
  }

  /// Blocks until the node fails, and returns the reason.
  public String await() {
    reported.acquireUninterruptibly();
    reported.release();
    return String.valueOf(reason);
  }
}
