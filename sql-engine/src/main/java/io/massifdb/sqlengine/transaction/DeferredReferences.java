package io.massifdb.sqlengine.transaction;

import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.execution.reference.ReferenceEvents;
import io.massifdb.execution.trigger.DeferredTriggers;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The constraints whose check a transaction puts off, the keys to be checked and the triggers to be
 * fired. A key that a savepoint took back does no harm here: what counts is what is there in the
 * end.
 */
public final class DeferredReferences {
  private final ReferenceEvents keys = new ReferenceEvents();
  private final Set<Long> deferred = new TreeSet<>();
  private final Set<Long> immediate = new TreeSet<>();
  private @Nullable Boolean all;
  private @Nullable CheckedKeys checked;
  private final DeferredTriggers triggers = new DeferredTriggers();

  /** Whether the constraint of this oid is deferred now. */
  public boolean isDeferred(long oid, ForeignKey.Timing timing) {
    return switch (timing) {
      case NOT_DEFERRABLE -> false;
      case INITIALLY_IMMEDIATE, INITIALLY_DEFERRED -> {
        if (deferred.contains(oid)) {
          yield true;
        }
        if (immediate.contains(oid)) {
          yield false;
        }
        Boolean everything = all;
        yield everything == null ? timing == ForeignKey.Timing.INITIALLY_DEFERRED : everything;
      }
    };
  }

  /** SET CONSTRAINTS ALL. */
  public void setAll(boolean toDeferred) {
    all = toDeferred;
    deferred.clear();
    immediate.clear();
  }

  public void set(long keyOid, boolean toDeferred) {
    deferred.remove(keyOid);
    immediate.remove(keyOid);
    (toDeferred ? deferred : immediate).add(keyOid);
  }

  /** The keys to be checked. */
  public ReferenceEvents keys() {
    return keys;
  }

  public CheckedKeys checked(Supplier<CheckedKeys> first) {
    if (checked == null) {
      checked = first.get();
    }
    return checked;
  }

  public DeferredTriggers triggers() {
    return triggers;
  }

  /** What a rollback to a savepoint of now has to run. */
  public Runnable restorer() {
    Runnable calls = triggers.restorer();
    Set<Long> wereDeferred = Set.copyOf(deferred);
    Set<Long> wereImmediate = Set.copyOf(immediate);
    Boolean wereAll = all;
    return () -> {
      calls.run();
      setAll(false);
      all = wereAll;
      deferred.addAll(wereDeferred);
      immediate.addAll(wereImmediate);
    };
  }

  public void clear() {
    triggers.clear();
    keys.close();
    if (checked != null) {
      checked.keys().close();
      checked = null;
    }
    deferred.clear();
    immediate.clear();
    all = null;
  }
}
