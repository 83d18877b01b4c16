package io.massifdb.changefeed.subscription.store;

import io.massifdb.systemcatalog.state.SubscriptionStatus;
import org.jspecify.annotations.Nullable;

/// What a worker stores about itself every second, so that any node can show it.
///
/// @param micros when it was made
/// @param appliedMicros the publisher's time up to which everything is applied; 0 if unknown
public record WorkerReport(
    long micros,
    int processId,
    SubscriptionStatus.Stream stream,
    long appliedMicros,
    SubscriptionStatus.Counts counts,
    SubscriptionStatus.@Nullable Failure failure) {
  public static final WorkerReport NONE =
      new WorkerReport(
          0, 0, SubscriptionStatus.Stream.NONE, 0, SubscriptionStatus.Counts.NONE, null);

  /// A worker whose report is older has died with its node.
  private static final long FRESH_MICROS = 10_000_000;

  /// While no worker runs, the lag grows with the time.
  ///
  /// @param awaitsCopies whether a table lacks its first copy. The stream's position and lag then
  ///   say nothing about the data
  public SubscriptionStatus.Worker shown(long nowMicros, boolean enabled, boolean awaitsCopies) {
    boolean runs = enabled && processId != 0 && nowMicros - micros < FRESH_MICROS;
    Long lag =
        appliedMicros == 0 || awaitsCopies
            ? null
            : (Long) Math.max(0, (runs ? micros : nowMicros) - appliedMicros);
    return new SubscriptionStatus.Worker(
        runs ? processId : 0,
        awaitsCopies ? SubscriptionStatus.Stream.NONE : stream,
        lag,
        counts,
        failure);
  }
}
