package io.massifdb.txnlayer;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The row locks of a transaction in the order of their steps, so that it can give back those since
 * a step. Beyond a limit, locks are not listed and stay to the end. Confined to the transaction's
 * thread.
 */
final class HeldLocks {
  private final TransactionState state;
  private final TreeMap<Key, Grant> granted = new TreeMap<>();

  /** A request that failed may have locked any row of its span. */
  private final List<Asked> asked = new ArrayList<>();

  /** From this step on, the lists are incomplete. */
  private long fullSince = Long.MAX_VALUE;

  private record Grant(LockStrength strength, long step, @Nullable Grant weaker) {}

  private record Asked(KeySpan span, LockStrength strength, long step) {}

  HeldLocks(TransactionState state) {
    this.state = state;
  }

  void asked(KeySpan span, LockStrength strength) {
    long step = state.nextStep();
    if (lists(span.start(), step) && !(span.isPoint() && holds(span.start(), strength))) {
      asked.add(new Asked(span, strength, step));
    }
  }

  void granted(Key key, LockStrength strength) {
    long step = state.nextStep();
    if (lists(key, step) && !holds(key, strength)) {
      granted.put(key, new Grant(strength, step, granted.get(key)));
    }
  }

  private boolean lists(Key key, long step) {
    if (Math.max(granted.size(), asked.size()) >= TransactionState.EXACT_ROWS_MAX) {
      fullSince = Math.min(fullSince, step);
    }
    return step < fullSince && TransactionState.isOfTable(key);
  }

  boolean holds(Key key, LockStrength strength) {
    Grant grant = granted.get(key);
    return grant != null && grant.strength.compareTo(strength) >= 0;
  }

  /** Returns to the locks that were held at the step. */
  void giveBackSince(long step) {
    Set<Request> releases = new LinkedHashSet<>();
    while (!asked.isEmpty() && asked.getLast().step > step) {
      undo(asked.removeLast(), step, releases);
    }
    if (fullSince > step) {
      fullSince = Long.MAX_VALUE;
    }
    send(releases);
  }

  private void undo(Asked request, long step, Set<Request> releases) {
    KeySpan span = request.span;
    Key from = span.start();
    for (Key key : List.copyOf(granted.subMap(from, span.end()).keySet())) {
      Grant kept = revert(key, step);
      if (kept == null) {
        continue;
      }
      if (from.compareTo(key) < 0) {
        releases.add(release(new KeySpan(from, key)));
      }
      from = key.next();
      if (state.hasConditionalLocks && kept.strength.compareTo(request.strength) < 0) {
        releases.add(new Request.ReleaseLocks(KeySpan.of(key), true, kept.strength));
      }
    }
    if (from.compareTo(span.end()) < 0) {
      releases.add(release(new KeySpan(from, span.end())));
    }
  }

  /** Returns what was held at the step. */
  private @Nullable Grant revert(Key key, long step) {
    Grant grant = granted.get(key);
    while (grant != null && grant.step > step) {
      state.lockedRows.forget(key);
      grant = grant.weaker;
    }
    if (grant == null) {
      granted.remove(key);
    } else {
      granted.put(key, grant);
    }
    return grant;
  }

  /** Gives back the locks on those of the keys that had none at the step, with their guards. */
  void giveBack(List<Key> keys, long step) {
    Set<Request> releases = new LinkedHashSet<>();
    for (Key key : keys) {
      Grant grant = granted.get(key);
      if (grant == null
          || grant.step <= step
          || grant.weaker != null
          || fullSince != Long.MAX_VALUE) {
        continue;
      }
      var _ = revert(key, step);
      state.guards.forget(key, step);
      if (!state.ahead.hasLocked(key)) {
        releases.add(release(KeySpan.of(key)));
      } else {
        state.locked.remove(key, KeySpan.of(key));
      }
    }
    send(releases);
  }

  private void send(Set<Request> releases) {
    if (!releases.isEmpty()) {
      state.gateway.cleanup().giveBackLocks(state.lastHeader(), List.copyOf(releases));
    }
  }

  static Request release(KeySpan span) {
    return new Request.ReleaseLocks(span, true, LockStrength.NONE);
  }
}
