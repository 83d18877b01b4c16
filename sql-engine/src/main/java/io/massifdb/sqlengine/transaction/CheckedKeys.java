package io.massifdb.sqlengine.transaction;

import io.massifdb.execution.reference.KeyEvents;
import io.massifdb.execution.reference.ReferenceEvents;
import java.util.function.Consumer;

/// The keys whose constraints a READ COMMITTED transaction has checked or acted on. The commit
/// checks them again if the rows read for them have changed. Keys from work rolled back to a
/// savepoint are harmless, since the check looks only at the final rows.
public record CheckedKeys(ReferenceEvents keys, Consumer<KeyEvents> check) implements Runnable {
  @Override
  public void run() {
    keys.groups().forEach(check);
  }
}
