package io.massifdb.sqlengine.constraint;

import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.execution.write.ReferenceEvents;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The foreign keys whose check a transaction puts off, and the keys to be checked. A key that a
 * savepoint took back does no harm here: what counts is what is there in the end.
 */
public final class DeferredReferences {
  private final ReferenceEvents keys = new ReferenceEvents();
  private final Set<Long> deferred = new TreeSet<>();
  private final Set<Long> immediate = new TreeSet<>();
  private @Nullable Boolean all;

  boolean isDeferred(ForeignKey key) {
    return switch (key.timing()) {
      case NOT_DEFERRABLE -> false;
      case INITIALLY_IMMEDIATE, INITIALLY_DEFERRED -> {
        if (deferred.contains(key.oid())) {
          yield true;
        }
        if (immediate.contains(key.oid())) {
          yield false;
        }
        Boolean everything = all;
        yield everything == null
            ? key.timing() == ForeignKey.Timing.INITIALLY_DEFERRED
            : everything;
      }
    };
  }

  /** SET CONSTRAINTS ALL. */
  void setAll(boolean toDeferred) {
    all = toDeferred;
    deferred.clear();
    immediate.clear();
  }

  void set(long keyOid, boolean toDeferred) {
    deferred.remove(keyOid);
    immediate.remove(keyOid);
    (toDeferred ? deferred : immediate).add(keyOid);
  }

  /** The keys to be checked. */
  ReferenceEvents keys() {
    return keys;
  }

  public void clear() {
    keys.close();
    deferred.clear();
    immediate.clear();
    all = null;
  }
}
