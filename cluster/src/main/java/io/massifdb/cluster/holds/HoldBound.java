package io.massifdb.cluster.holds;

import io.massifdb.kvapi.Timestamp;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Limits a hold's life, so that an owner that disappears does not keep history forever.
///
/// @param ageMax how far the hold's timestamp may fall behind the present
/// @param expiry when the hold ends, whatever its timestamp
public record HoldBound(@Nullable Duration ageMax, @Nullable Timestamp expiry) {
  public HoldBound {
    if (ageMax == null && expiry == null) {
      throw new IllegalArgumentException("a hold needs a greatest age or an expiry");
    }
    if (ageMax != null && !ageMax.isPositive()) {
      throw new IllegalArgumentException("the greatest age of a hold must be positive");
    }
  }

  public static HoldBound ofAge(Duration ageMax) {
    return new HoldBound(ageMax, null);
  }

  public static HoldBound until(Timestamp expiry) {
    return new HoldBound(null, expiry);
  }

  /// The last millisecond of a hold that stays at `at`.
  public long endMillis(Timestamp at) {
    long end = (expiry == null ? Timestamp.MAX : expiry).millis();
    return ageMax == null ? end : at.millis() + Math.min(ageMax.toMillis(), end - at.millis());
  }
}
