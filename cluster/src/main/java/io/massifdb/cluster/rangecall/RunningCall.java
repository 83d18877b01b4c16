package io.massifdb.cluster.rangecall;

import io.massifdb.kvapi.admission.Account;
import io.massifdb.kvapi.admission.Work;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// One try of a batch that this node runs for another, on a thread of its own. Thread-safe.
final class RunningCall {
  final int attempt;
  final Account account;

  /// Completes when this try and all earlier ones have ended.
  final CompletableFuture<Boolean> ended = new CompletableFuture<>();

  volatile @Nullable Work work;
  private volatile @Nullable Thread thread;
  private volatile boolean cancelled;
  private volatile boolean withdrawn;
  private volatile long heardNanos;
  private volatile long usedAtLastPoll;

  RunningCall(int attempt, Account account, long nowNanos) {
    this.attempt = attempt;
    this.account = account;
    this.heardNanos = nowNanos;
    this.usedAtLastPoll = account.usedNanos();
  }

  /// From now on [#cancel] interrupts the calling thread.
  void allowInterrupt() {
    thread = Thread.currentThread();
  }

  void cancel() {
    cancelled = true;
    Thread running = thread;
    if (running != null) {
      running.interrupt();
    }
  }

  /// Cancels the call at the sender's request.
  void withdraw() {
    withdrawn = true;
    cancel();
  }

  boolean isWithdrawn() {
    return withdrawn;
  }

  boolean isCancelled() {
    return cancelled;
  }

  long heardNanos() {
    return heardNanos;
  }

  /// Whether the call has computed since the last poll, or waits for its turn to compute.
  boolean poll(long nowNanos) {
    heardNanos = nowNanos;
    long used = account.usedNanos();
    boolean computed = used != usedAtLastPoll;
    usedAtLastPoll = used;
    Work admitted = work;
    return !cancelled && (computed || (admitted != null && admitted.isQueued()));
  }
}
