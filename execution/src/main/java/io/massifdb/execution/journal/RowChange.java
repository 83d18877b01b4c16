package io.massifdb.execution.journal;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.Publication;
import io.massifdb.kvapi.KeyValue;
import org.jspecify.annotations.Nullable;

/// One change of one row. Both sides are entries of the table's primary index.
///
/// @param before null for an insert
/// @param after null for a delete
/// @param update whether publications treat it as an update. An update that a consumer could not
///   apply in one piece is recorded as two halves, each with one side
public record RowChange(@Nullable KeyValue before, @Nullable KeyValue after, boolean update) {
  public Publication.Action action() {
    if (update) {
      return Publication.Action.UPDATE;
    }
    return before == null ? Publication.Action.INSERT : Publication.Action.DELETE;
  }

  public RowChange firstHalf() {
    return new RowChange(before, null, update);
  }

  public RowChange secondHalf() {
    return new RowChange(null, after, update);
  }

  public long bytes() {
    return bytes(before) + bytes(after);
  }

  private static long bytes(@Nullable KeyValue row) {
    return row == null ? 0 : row.key().length() + (long) requireNonNull(row.value()).length;
  }
}
