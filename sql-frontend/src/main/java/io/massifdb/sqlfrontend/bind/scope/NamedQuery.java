package io.massifdb.sqlfrontend.bind.scope;

import io.massifdb.sqlfrontend.bind.result.BoundQuery;

/// A CTE or a view, as FROM reads it.
public interface NamedQuery {
  /// Returns the query for one reference to it.
  BoundQuery read(int position);

  /// How many of the last columns `*` leaves out.
  default int hiddenColumns() {
    return 0;
  }
}
