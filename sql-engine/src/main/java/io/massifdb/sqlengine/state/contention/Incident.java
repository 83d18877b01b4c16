package io.massifdb.sqlengine.state.contention;

import io.massifdb.kvapi.Key;
import io.massifdb.sqlengine.state.AdvisoryKeys;
import io.massifdb.sqlengine.state.footprint.BlockerHint;
import io.massifdb.systemcatalog.state.Activity.Party;
import io.massifdb.systemcatalog.state.LockTarget;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A wait or a conflict of one statement.
///
/// @param key null if it is unknown, or no row was the cause
/// @param objectId the catalog object that was the cause, or 0
/// @param hint identifies the other statement; null once it is resolved, or if there is none
public record Incident(
    long atMillis,
    Kind kind,
    boolean retried,
    long waitNanos,
    @Nullable Key key,
    long objectId,
    Party party,
    @Nullable BlockerHint hint,
    @Nullable Party other) {
  public enum Kind {
    LOCK_WAIT,
    LOCK_NOT_AVAILABLE,
    DEADLOCK,
    SERIALIZATION_FAILURE;

    String text() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  public Incident asRetried() {
    return new Incident(atMillis, kind, true, waitNanos, key, objectId, party, hint, other);
  }

  public Incident as(Kind another) {
    return new Incident(atMillis, another, retried, waitNanos, key, objectId, party, hint, other);
  }

  /// Returns this incident with its hint resolved from a search result.
  public Incident with(Map<BlockerHint, BlockerHint.Found> result) {
    if (hint == null) {
      return this;
    }
    BlockerHint.Found found = result.get(hint);
    return new Incident(
        atMillis,
        kind,
        retried,
        waitNanos,
        key,
        found == null ? objectId : found.objectId(),
        party,
        null,
        found == null ? null : found.party());
  }

  @Nullable LockTarget target() {
    if (key != null) {
      return AdvisoryKeys.target(key);
    }
    return objectId == 0 ? null : new LockTarget.OnRelation(objectId);
  }
}
