package io.massifdb.systemcatalog.state;

import io.massifdb.kvapi.Key;
import org.jspecify.annotations.Nullable;

/// The requests per second that a range's leaseholder has lately served.
///
/// @param busyKey lies where most requests go; null if unknown
/// @param mostlyOneKey most requests are for that very key
public record RangeActivity(
    double reads, double writes, @Nullable Key busyKey, boolean mostlyOneKey) {
  public double requests() {
    return Math.round((reads + writes) * 10) / 10.0;
  }
}
