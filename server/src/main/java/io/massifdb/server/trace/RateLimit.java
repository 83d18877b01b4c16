package io.massifdb.server.trace;

import java.util.concurrent.atomic.AtomicLong;

/// Admits a fixed number of events per second, with a burst after an idle period. Thread-safe.
final class RateLimit {
  private final long intervalNanos;
  private final long burstNanos;

  /// From this moment on the next event may pass.
  private final AtomicLong next;

  RateLimit(int perSecond, int burst, long nowNanos) {
    this.intervalNanos = 1_000_000_000L / perSecond;
    this.burstNanos = (burst - 1) * intervalNanos;
    this.next = new AtomicLong(nowNanos - burstNanos);
  }

  /// A refusal writes nothing, so busy threads do not contend here.
  boolean admits(long nowNanos) {
    for (long due = next.get(); nowNanos - due >= 0; due = next.get()) {
      long saved = Math.min(nowNanos - due, burstNanos);
      if (next.compareAndSet(due, nowNanos - saved + intervalNanos)) {
        return true;
      }
    }
    return false;
  }
}
