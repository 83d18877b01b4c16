package io.massifdb.kvapi.admission;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/// Describes a statement's wait for other users of some tables.
///
/// @param sinceMillis the wall-clock time at which the wait began
public record TableWait(Kind kind, Set<Long> tables, long sinceMillis) {
  public TableWait {
    tables = Collections.unmodifiableSet(new TreeSet<>(tables));
  }

  public enum Kind {
    /// Waits for a lock.
    USE,
    /// Waits until a committed change of the tables is in effect on all nodes.
    PUBLISH
  }
}
