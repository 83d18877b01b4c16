package io.massifdb.kvapi.admission;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * A statement waits for the other users of tables.
 *
 * @param version of {@link Kind#PUBLISH}: who uses the tables under an older catalog is in the way
 * @param sinceMillis by the wall clock
 */
public record TableWait(Kind kind, Set<Long> tables, long version, long sinceMillis) {
  public TableWait {
    tables = Collections.unmodifiableSet(new TreeSet<>(tables));
  }

  public enum Kind {
    /** To use a table that another has fenced. */
    USE,
    /** To have the tables to itself. */
    FENCE,
    /** To have a committed change of them in force everywhere. */
    PUBLISH
  }
}
