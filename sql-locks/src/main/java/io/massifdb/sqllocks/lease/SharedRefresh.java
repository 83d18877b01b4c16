package io.massifdb.sqllocks.lease;

import io.massifdb.kvapi.seam.Scheduler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Renews the node's lease once for all sessions that find it expired. The renewal has its own
/// thread, so that a session can stop waiting when its statement is cancelled. Thread-safe.
public final class SharedRefresh {
  private final Scheduler scheduler;
  private final Runnable refresh;
  private final AtomicReference<@Nullable CompletableFuture<Void>> running =
      new AtomicReference<>();

  public SharedRefresh(Scheduler scheduler, Runnable refresh) {
    this.scheduler = scheduler;
    this.refresh = refresh;
  }

  /// Returns the running renewal, or starts one.
  public CompletableFuture<Void> start() {
    CompletableFuture<Void> mine = new CompletableFuture<>();
    CompletableFuture<Void> other = running.compareAndExchange(null, mine);
    if (other != null) {
      return other;
    }
    scheduler.spawn("catalog-refresh", () -> run(mine));
    return mine;
  }

  private void run(CompletableFuture<Void> outcome) {
    try {
      refresh.run();
      running.set(null);
      outcome.complete(null);
    } catch (RuntimeException | Error e) {
      running.set(null);
      outcome.completeExceptionally(e);
    }
  }
}
