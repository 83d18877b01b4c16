package io.massifdb.expression.type;

import java.util.Optional;

/// Knows the labels that an enum has got since the statement's transaction read the catalog.
public interface NewerLabels {
  /// Bound while the thread runs a statement.
  ScopedValue<NewerLabels> CURRENT = ScopedValue.newInstance();

  /// Finds a label of another transaction. ADD VALUE waits for no reader, so a row may hold one.
  Optional<String> find(int enumOid, long place);

  /// Whether the transaction itself has added the label to a type that it did not create.
  boolean isUncommitted(int enumOid, long place);
}
