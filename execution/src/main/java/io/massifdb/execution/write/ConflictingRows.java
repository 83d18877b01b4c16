package io.massifdb.execution.write;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.Specs;
import io.massifdb.expression.codec.RowReader;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.planner.plan.Conflict;
import io.massifdb.planner.plan.Locking;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.txnlayer.Claims;
import io.massifdb.txnlayer.LockNotAvailableException;
import io.massifdb.txnlayer.ReadSpec;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Finds the existing rows that hold the ON CONFLICT arbiter keys of proposed rows. It locks the
/// free keys and, for DO UPDATE, the existing rows too. As in PostgreSQL, a proposed row that has
/// to wait holds no locks on its own keys meanwhile, nor on those of later rows.
public final class ConflictingRows {
  private final TableLayout table;
  private final List<IndexLayout> arbiters;
  private final boolean updates;
  private final LockStrength strength;
  private final DataAccess data;

  /// DO NOTHING reads only the columns of the index entry.
  private final Map<Key, @Nullable Object[]> holders = new HashMap<>();

  /// Free keys that were locked, and that no row has taken yet.
  private final Set<Key> unused = new TreeSet<>();

  /// The stamps of the stored rows among the holders; null if the statement does not read them.
  private final @Nullable IdentityHashMap<@Nullable Object[], Long> stamps;

  private Claims claims;

  ConflictingRows(
      TableLayout table,
      List<IndexLayout> arbiters,
      boolean updates,
      boolean readsStamps,
      LockStrength strength,
      DataAccess data) {
    this.strength = strength;
    this.table = table;
    this.arbiters = arbiters;
    this.updates = updates;
    this.stamps = readsStamps ? new IdentityHashMap<>() : null;
    this.data = data;
    this.claims = data.checks().claims();
  }

  /// DO UPDATE locks before it knows the new row, so any assignment to a unique key counts as its
  /// change.
  public static LockStrength strength(PhysicalPlan.Insert plan) {
    Conflict conflict = plan.conflict();
    boolean assignsKey =
        conflict != null
            && conflict.action() instanceof Conflict.Assignments action
            && Each.any(
                plan.table().indexes(),
                index ->
                    index.referable()
                        && Each.any(index.keyOrdinals(), i -> isAssigned(plan.table(), action, i)));
    return assignsKey ? LockStrength.EXCLUSIVE : LockStrength.NO_KEY_EXCLUSIVE;
  }

  private static boolean isAssigned(TableLayout table, Conflict.Assignments action, int ordinal) {
    return !table.columns().get(ordinal).hidden()
        && !(action.row().get(ordinal) instanceof Expression.Column kept
            && kept.index() == ordinal);
  }

  /// Returns false, with nothing locked, if one of several rows has to wait.
  boolean find(List<@Nullable Object[]> rows) {
    claims = data.checks().claims();
    if (stamps != null) {
      stamps.clear();
    }
    if (locksAllKeys() || (rows.size() == 1 && keys(rows.getFirst()).size() <= 1)) {
      lookUp(rows, WaitPolicy.WAIT);
      return true;
    }
    while (true) {
      try {
        lookUp(rows, WaitPolicy.NO_WAIT);
        return true;
      } catch (LockNotAvailableException _) {
        claims.giveBackAll();
      }
      if (rows.size() > 1) {
        return false;
      }
      if (awaitHolder(rows)) {
        return true;
      }
    }
  }

  /// Above READ COMMITTED, the keys that DO UPDATE has read must not change, so no lock is released
  /// early.
  private boolean locksAllKeys() {
    return updates && !data.reads().isReadCommitted();
  }

  /// Waits for each key of the one row in turn. Returns false if all were free.
  private boolean awaitHolder(List<@Nullable Object[]> row) {
    holders.clear();
    unused.clear();
    for (IndexLayout index : arbiters) {
      lookUpIn(index, row, WaitPolicy.WAIT);
      if (!holders.isEmpty()) {
        return true;
      }
      claims.giveBackAll();
    }
    return false;
  }

  private void lookUp(List<@Nullable Object[]> rows, WaitPolicy policy) {
    holders.clear();
    unused.clear();
    arbiters.forEach(index -> lookUpIn(index, rows, policy));
  }

  private void lookUpIn(IndexLayout index, List<@Nullable Object[]> rows, WaitPolicy policy) {
    List<Key> keys =
        rows.stream().filter(index::mayConflict).map(index::key).distinct().sorted().toList();
    Locking locking = new Locking(strength, policy);
    boolean settled = keys.isEmpty();
    while (!settled) {
      // A deleter locks the row before its index entries, so locking an entry first here could
      // deadlock.
      List<byte @Nullable []> entries =
          locksAllKeys() || (updates && index.primary())
              ? data.reads().read(keys, Specs.check(locking)).values()
              : data.reads().read(keys, ReadSpec.claim(policy)).values();
      Map<Key, @Nullable Object[]> byPrimaryKey = new TreeMap<>();
      for (int i = 0; i < keys.size(); i++) {
        Key key = keys.get(i);
        byte[] entry = entries.get(i);
        if (entry == null) {
          holders.remove(key);
          unused.add(key);
          continue;
        }
        @Nullable Object[] holder = new @Nullable Object[table.columns().size()];
        index.decode(key.bytes(), entry, holder);
        holders.put(key, holder);
        if (index.primary()) {
          noteStamp(holder, entry);
        }
        if (updates && !index.primary()) {
          byPrimaryKey.put(table.primary().key(holder), holder);
        }
      }
      settled = byPrimaryKey.isEmpty() || lockAndFill(index, byPrimaryKey, locking);
    }
  }

  /// Returns false if the rows were read later than their entries, which may have changed.
  private boolean lockAndFill(
      IndexLayout index, Map<Key, @Nullable Object[]> rows, Locking locking) {
    Claims sinceEntries = data.checks().claims();
    Iterator<byte @Nullable []> stored =
        data.reads().read(List.copyOf(rows.keySet()), Specs.check(locking)).values().iterator();
    if (data.reads().isReadCommitted() && sinceEntries.haveMoved()) {
      return false;
    }
    rows.forEach((key, holder) -> {
      byte[] value = stored.next();
      if (value == null) {
        throw new AssertionError("index " + index.name() + " has an entry without a row");
      }
      table.primary().decode(key.bytes(), value, holder);
      noteStamp(holder, value);
    });
    return true;
  }

  private void noteStamp(@Nullable Object[] holder, byte[] stored) {
    if (stamps != null) {
      stamps.put(holder, new RowReader(table.primary().valueLayout(), new int[0]).stamp(stored));
    }
  }

  /// Appends to the input of DO UPDATE the stamp of the stored row, if the statement reads it.
  @Nullable Object[] withStamp(@Nullable Object[] input, @Nullable Object[] holder) {
    if (stamps == null) {
      return input;
    }
    @Nullable Object[] longer = Arrays.copyOf(input, input.length + 1);
    longer[input.length] = Objects.requireNonNull(stamps.get(holder));
    return longer;
  }

  private List<Key> keys(@Nullable Object[] row) {
    return arbiters.stream().filter(it -> it.mayConflict(row)).map(it -> it.key(row)).toList();
  }

  /// Returns the existing row that this row conflicts with, or null.
  @Nullable Object @Nullable [] of(@Nullable Object[] row) {
    for (Key key : keys(row)) {
      @Nullable Object[] holder = holders.get(key);
      if (holder != null) {
        return holder;
      }
    }
    return null;
  }

  void add(@Nullable Object[] written) {
    for (Key key : keys(written)) {
      holders.put(key, written);
      unused.remove(key);
    }
  }

  void remove(@Nullable Object[] replaced) {
    keys(replaced).forEach(holders::remove);
  }

  /// Releases the locks on unused keys, such as the other keys of a row that conflicted on one.
  void giveBackUnused() {
    claims.giveBackUnwritten(List.copyOf(unused));
  }
}
