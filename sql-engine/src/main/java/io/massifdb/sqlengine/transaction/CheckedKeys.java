package io.massifdb.sqlengine.transaction;

import io.massifdb.execution.reference.KeyEvents;
import io.massifdb.execution.reference.ReferenceEvents;
import java.util.function.Consumer;

/**
 * The keys whose constraints a transaction at READ COMMITTED has checked or acted on. Its commit
 * checks them again if the rows that were read for them have changed. A key that a savepoint took
 * back does no harm: what counts is what is there in the end.
 */
public record CheckedKeys(ReferenceEvents keys, Consumer<KeyEvents> check) implements Runnable {
  @Override
  public void run() {
    keys.groups().forEach(check);
  }
}
