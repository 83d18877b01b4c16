package io.massifdb.benchmarks.vectors;

import java.util.Locale;

/// A step of the workload. Each works on the table as it finds it.
enum Phase {
  /// Makes a new table and fills it by COPY.
  LOAD,
  /// Makes a new, empty table.
  CREATE,
  /// Builds the index, and first drops one that exists.
  INDEX,
  /// Adds rows in small transactions.
  INSERT,
  SEARCH,
  /// Replaces half of the rows in small transactions.
  REPLACE,
  /// Lets pgvector take dead rows out of its graph, which autovacuum would do during the searches.
  VACUUM;

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
