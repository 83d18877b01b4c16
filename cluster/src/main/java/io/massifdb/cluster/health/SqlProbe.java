package io.massifdb.cluster.health;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.port.KvSender;
import io.massifdb.kvapi.port.TimestampSource;
import io.massifdb.kvapi.port.TimestampUnavailableException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Tries what every statement needs: the system range, the catalog and a timestamp. It reads keys
/// that no transaction writes, so it waits for no lock.
public record SqlProbe(KvSender sender, TimestampSource timestamps) {
  private static final Duration BUDGET = Duration.ofSeconds(2);

  /// Returns what is unavailable, or null if the probe succeeds. Blocks.
  @Nullable String run() {
    String trouble = read(Keys.SYSTEM_START, "the system range");
    if (trouble == null) {
      trouble = read(Keys.CATALOG_START, "the catalog");
    }
    return trouble == null ? allocateTimestamp() : trouble;
  }

  private @Nullable String read(Key key, String name) {
    Answer answer = sender.send(new Request.MetaGet(key), BUDGET);
    if (answer instanceof Answer.Value) {
      return null;
    }
    return "no quorum for "
        + name
        + ": "
        + (answer instanceof Answer.Refused it ? it.message() : answer);
  }

  private @Nullable String allocateTimestamp() {
    try {
      var _ = timestamps.allocate(BUDGET);
      return null;
    } catch (TimestampUnavailableException e) {
      return "no timestamps: " + e.getMessage();
    }
  }
}
