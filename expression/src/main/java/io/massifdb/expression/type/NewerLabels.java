package io.massifdb.expression.type;

import java.util.Optional;

/// Finds the labels that an enum got while a statement ran. ADD VALUE waits for no reader, so a row
/// may hold one.
public interface NewerLabels {
  /// Bound while the thread runs a statement.
  ScopedValue<NewerLabels> CURRENT = ScopedValue.newInstance();

  Optional<String> find(int enumOid, long place);
}
