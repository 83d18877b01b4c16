package io.massifdb.planner.plan;

import java.util.List;

/// A foreign key as seen by a write to the referenced table: rows may depend on a key that is
/// removed.
///
/// @param keyOid the constraint's oid
/// @param childId the referencing table
/// @param columns ordinals of the referenced columns, in the constraint's order
public record ReferencedKey(long keyOid, long childId, List<Integer> columns) {
  public ReferencedKey {
    columns = List.copyOf(columns);
  }
}
