package io.massifdb.systemcatalog.state;

import io.massifdb.kvapi.Key;
import org.jspecify.annotations.Nullable;

/// The recent requests per second at a range's leaseholder.
///
/// @param busyKey a key in the busiest part of the range; null if unknown
/// @param mostlyOneKey whether most requests are for exactly that key
public record RangeActivity(
    double reads, double writes, @Nullable Key busyKey, boolean mostlyOneKey) {
  public double requests() {
    return Math.round((reads + writes) * 10) / 10.0;
  }
}
