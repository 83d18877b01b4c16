package io.massifdb.rangestore;

import io.massifdb.rangestore.intents.IntentLimits;
import java.time.Duration;

/// How long old versions are kept, and how far closed timestamps lag.
///
/// @param gcTtl how long a superseded version stays readable
/// @param recordTtl the minimum time for which an aborted transaction's record is kept
/// @param gcInterval how often a store looks for garbage
/// @param abandonedAge how old an intent or a record must be before garbage collection asks whether
///   its coordinator is gone
/// @param closedLag how far closed timestamps stay behind the oracle
/// @param closingInterval how often the closed timestamps of active ranges advance
/// @param intents limits on what large transactions cost the store
public record MvccSettings(
    Duration gcTtl,
    Duration recordTtl,
    Duration gcInterval,
    Duration abandonedAge,
    Duration closedLag,
    Duration closingInterval,
    IntentLimits intents,
    HistorySettings history) {
  public static final MvccSettings DEFAULT =
      new MvccSettings(
          Duration.ofHours(4),
          Duration.ofHours(1),
          Duration.ofMinutes(1),
          Duration.ofMinutes(1),
          Duration.ofSeconds(3),
          Duration.ofSeconds(1),
          IntentLimits.DEFAULT,
          HistorySettings.DEFAULT);

  /// Also shortens the collection interval and the record retention to fit the new TTL.
  public MvccSettings withGcTtl(Duration ttl) {
    Duration round = smaller(gcInterval, ttl.dividedBy(4));
    return new MvccSettings(
        ttl,
        smaller(recordTtl, ttl),
        round,
        abandonedAge,
        closedLag,
        closingInterval,
        intents,
        history);
  }

  private static Duration smaller(Duration left, Duration right) {
    return left.compareTo(right) <= 0 ? left : right;
  }

  public MvccSettings withGcInterval(Duration interval) {
    return new MvccSettings(
        gcTtl, recordTtl, interval, abandonedAge, closedLag, closingInterval, intents, history);
  }

  public MvccSettings withIntents(IntentLimits limits) {
    return new MvccSettings(
        gcTtl, recordTtl, gcInterval, abandonedAge, closedLag, closingInterval, limits, history);
  }

  public MvccSettings withHistory(HistorySettings next) {
    return new MvccSettings(
        gcTtl, recordTtl, gcInterval, abandonedAge, closedLag, closingInterval, intents, next);
  }
}
