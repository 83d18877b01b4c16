package io.massifdb.sqlengine.contention;

import io.massifdb.kvapi.Key;
import io.massifdb.sqlengine.transaction.AdvisoryKeys;
import io.massifdb.systemcatalog.state.Activity.Party;
import io.massifdb.systemcatalog.state.LockTarget;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A wait or a conflict of one statement.
 *
 * @param key null if it is unknown, or no row was the cause
 * @param objectId of the catalog, if one was the cause; else 0
 * @param clue to the other statement; null once it was followed, or if there is none
 */
record Incident(
    long atMillis,
    Kind kind,
    boolean retried,
    long waitNanos,
    @Nullable Key key,
    long objectId,
    Party party,
    @Nullable Clue clue,
    @Nullable Party other) {
  enum Kind {
    LOCK_WAIT,
    LOCK_NOT_AVAILABLE,
    DEADLOCK,
    SERIALIZATION_FAILURE;

    String text() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  Incident as(Kind another) {
    return new Incident(atMillis, another, retried, waitNanos, key, objectId, party, clue, other);
  }

  /** After the search that had this result. */
  Incident with(Map<Clue, Clue.Found> result) {
    if (clue == null) {
      return this;
    }
    Clue.Found found = result.get(clue);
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
