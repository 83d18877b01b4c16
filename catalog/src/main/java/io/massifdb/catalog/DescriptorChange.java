package io.massifdb.catalog;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.Descriptor;
import org.jspecify.annotations.Nullable;

/// How one object differs between two snapshots.
///
/// @param before null if it was created
/// @param after null if it was dropped
public record DescriptorChange(@Nullable Descriptor before, @Nullable Descriptor after) {
  /// The last descriptor that the object had.
  public Descriptor descriptor() {
    return after != null ? after : requireNonNull(before);
  }

  public long id() {
    return descriptor().id();
  }
}
