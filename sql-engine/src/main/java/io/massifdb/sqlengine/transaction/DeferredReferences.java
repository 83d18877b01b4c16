package io.massifdb.sqlengine.transaction;

import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.execution.reference.KeyEvents;
import io.massifdb.execution.reference.ReferenceEvents;
import io.massifdb.execution.trigger.DeferredTriggers;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A transaction's deferred constraints, with the keys to check and the triggers to fire.
public final class DeferredReferences {
  private final ReferenceEvents keys = new ReferenceEvents();
  private final ReferenceEvents unlocked = new ReferenceEvents();
  private final Set<Long> deferred = new TreeSet<>();
  private final Set<Long> immediate = new TreeSet<>();
  private @Nullable Boolean all;
  private @Nullable CheckedKeys checked;
  private final DeferredTriggers triggers = new DeferredTriggers();
  private final Consumer<KeyEvents> afterRepeat;

  /// @param afterRepeat gets the keys of each check that the commit has repeated with success
  DeferredReferences(Consumer<KeyEvents> afterRepeat) {
    this.afterRepeat = afterRepeat;
  }

  /// Whether the constraint of this oid is deferred now.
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

  public ReferenceEvents keys() {
    return keys;
  }

  /// The references at READ COMMITTED whose parents a mirror has shown, without a lock.
  public ReferenceEvents unlocked() {
    return unlocked;
  }

  public CheckedKeys checked(Supplier<CheckedKeys> first) {
    if (checked == null) {
      CheckedKeys given = first.get();
      checked = new CheckedKeys(given.keys(), given.check().andThen(afterRepeat));
    }
    return checked;
  }

  public DeferredTriggers triggers() {
    return triggers;
  }

  /// Returns the action that restores the current state on a rollback to a savepoint. The keys of
  /// undone work would pass their check, but it would take locks and could wait for them.
  public Runnable restorer() {
    Runnable calls = triggers.restorer();
    Runnable checks = keys.restorer();
    Set<Long> wereDeferred = Set.copyOf(deferred);
    Set<Long> wereImmediate = Set.copyOf(immediate);
    Boolean wereAll = all;
    return () -> {
      calls.run();
      checks.run();
      setAll(false);
      all = wereAll;
      deferred.addAll(wereDeferred);
      immediate.addAll(wereImmediate);
    };
  }

  public void clear() {
    triggers.clear();
    keys.close();
    unlocked.close();
    if (checked != null) {
      checked.keys().close();
      checked = null;
    }
    deferred.clear();
    immediate.clear();
    all = null;
  }
}
