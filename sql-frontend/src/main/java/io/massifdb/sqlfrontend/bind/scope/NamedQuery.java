package io.massifdb.sqlfrontend.bind.scope;

import io.massifdb.sqlfrontend.bind.result.BoundQuery;

/// A CTE or a view, as FROM reads it.
public interface NamedQuery {
  /// Its rows for one more reader.
  BoundQuery read(int position);

  /// How many of the last columns `*` leaves out.
  default int hiddenColumns() {
    return 0;
  }
}
