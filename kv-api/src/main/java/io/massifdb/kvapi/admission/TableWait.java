package io.massifdb.kvapi.admission;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/// Describes a statement's wait for other users of some tables.
///
/// @param version for [Kind#PUBLISH]: the statement waits for users of older catalog versions
/// @param sinceMillis the wall-clock time at which the wait began
public record TableWait(Kind kind, Set<Long> tables, long version, long sinceMillis) {
  public TableWait {
    tables = Collections.unmodifiableSet(new TreeSet<>(tables));
  }

  public enum Kind {
    /// Waits to use a table that another transaction has fenced.
    USE,
    /// Waits for exclusive use of the tables.
    FENCE,
    /// Waits until a committed change of the tables is in effect on all nodes.
    PUBLISH
  }
}
