package io.massifdb.expression.json;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.HashSet;
import java.util.Set;

/// Checks the keys of one object that is being built WITH UNIQUE KEYS.
public final class UniqueKeys {
  private final Set<String> seen = new HashSet<>();
  private final boolean binary;

  /// @param binary whether the object is jsonb, for which PostgreSQL's error names no key
  public UniqueKeys(boolean binary) {
    this.binary = binary;
  }

  /// @param key as JSON, with its quotes
  public void add(String key) {
    if (!seen.add(key)) {
      throw duplicate(binary ? "" : ": " + key);
    }
  }

  static SqlException duplicate(String suffix) {
    return new SqlException(new SqlState("22030"), "duplicate JSON object key value" + suffix);
  }
}
