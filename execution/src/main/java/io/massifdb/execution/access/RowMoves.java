package io.massifdb.execution.access;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Key;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Records how a transaction deletes rows and changes their primary keys while it has cursors open.
/// A row has no identity but its key, so WHERE CURRENT OF needs this to follow the fetched row, and
/// to leave alone another row that has taken its key. Confined to the session's thread.
public final class RowMoves {
  private static final long BYTES_MAX = 16 << 20;
  private static final int MOVE_BYTES = 256;

  private final List<Watch> watches = new ArrayList<>();
  private long clock;
  private long bytes;

  /// A row leaves its key. An UPDATE frees the keys of all its rows before it takes any, so the
  /// arrival at the new key has a time of its own.
  public static final class Move {
    private final Key from;
    private final long leftAt;
    private @Nullable Key to;
    private @Nullable List<@Nullable Object> newKey;
    private long arrivedAt;

    private Move(Key from, long leftAt) {
      this.from = from;
      this.leftAt = leftAt;
    }

    /// The values of the new primary key; null if the row was deleted.
    public @Nullable List<@Nullable Object> newKey() {
      return newKey;
    }

    private void arrive(IndexLayout primary, @Nullable Object[] row, long time) {
      to = primary.key(row);
      newKey = new ArrayList<>();
      for (int ordinal : primary.keyOrdinals()) {
        newKey.add(row[ordinal]);
      }
      arrivedAt = time;
    }

    private long bytes() {
      return MOVE_BYTES + 3L * from.length();
    }
  }

  /// The moves since one cursor was opened.
  public final class Watch implements AutoCloseable {
    private final Set<Long> tables;
    private final Map<Long, IndexLayout> primaries = new TreeMap<>();
    private final Map<Key, List<Move>> byOldKey = new HashMap<>();
    private final LinkedHashSet<Move> inOrder = new LinkedHashSet<>();
    private boolean incomplete;
    private boolean keyWasTaken;

    private Watch(Set<Long> tables) {
      this.tables = tables;
    }

    /// Whether rows can still be followed. A missed deletion is harmless until some row takes a
    /// key.
    public boolean isReliable() {
      return !incomplete || !keyWasTaken;
    }

    public int size() {
      return inOrder.size();
    }

    /// The primary indexes of the tables in which rows were updated or deleted, by table id.
    public Map<Long, IndexLayout> primaries() {
      return Collections.unmodifiableMap(primaries);
    }

    /// Returns the moves of the row that had this key when the cursor was opened.
    public List<Move> follow(Key original) {
      List<Move> chain = new ArrayList<>();
      Move move = firstMove(original, 0);
      while (move != null) {
        chain.add(move);
        move = move.to == null ? null : firstMove(move.to, move.arrivedAt);
      }
      return chain;
    }

    private @Nullable Move firstMove(Key key, long after) {
      return byOldKey.getOrDefault(key, List.of()).stream()
          .filter(it -> it.leftAt > after)
          .findFirst()
          .orElse(null);
    }

    /// Frees the moves of a row that the cursor has passed for good.
    public void forget(Move move) {
      if (inOrder.remove(move)) {
        bytes -= move.bytes();
        byOldKey.computeIfPresent(
            move.from, (_, all) -> all.remove(move) && all.isEmpty() ? null : all);
      }
    }

    private void leave(Move move) {
      if (incomplete || bytes + move.bytes() > BYTES_MAX) {
        giveUp();
        return;
      }
      bytes += move.bytes();
      byOldKey.computeIfAbsent(move.from, _ -> new ArrayList<>(1)).add(move);
      inOrder.add(move);
    }

    /// Forgets all moves so far. Returns whether there were any.
    public boolean restart() {
      boolean hadMoves = incomplete || !inOrder.isEmpty();
      rollBackTo(0);
      incomplete = false;
      keyWasTaken = false;
      return hadMoves;
    }

    private void giveUp() {
      incomplete = true;
      rollBackTo(0);
    }

    private void rollBackTo(long time) {
      while (!inOrder.isEmpty() && inOrder.getLast().leftAt > time) {
        forget(inOrder.getLast());
      }
    }

    @Override
    public void close() {
      rollBackTo(0);
      watches.remove(this);
    }
  }

  public Watch watch(Set<Long> tables) {
    Watch watch = new Watch(tables);
    watches.add(watch);
    return watch;
  }

  /// Returns an action that takes back the moves from now on, for a savepoint or a retry.
  public Runnable restorer() {
    long time = clock;
    return () -> watches.forEach(watch -> watch.rollBackTo(time));
  }

  public boolean isWatched(TableLayout table) {
    return !watches.isEmpty() && Each.any(watches, it -> it.tables.contains(table.tableId()));
  }

  /// Records that the row is deleted or is about to get another key.
  public void leave(TableLayout table, @Nullable Object[] row) {
    Key from = table.primary().key(row);
    touch(table);
    forEachWatch(table, watch -> watch.leave(new Move(from, ++clock)));
  }

  /// Records that a row of the table is updated or deleted.
  public void touch(TableLayout table) {
    forEachWatch(table, watch -> watch.primaries.putIfAbsent(table.tableId(), table.primary()));
  }

  /// @param oldRow null for a new row
  public void arrive(
      TableLayout table, @Nullable Object @Nullable [] oldRow, @Nullable Object[] newRow) {
    IndexLayout primary = table.primary();
    forEachWatch(
        table,
        watch -> {
          watch.keyWasTaken = true;
          List<Move> moves = oldRow == null ? null : watch.byOldKey.get(primary.key(oldRow));
          if (moves != null) {
            moves.getLast().arrive(primary, newRow, ++clock);
          }
        });
  }

  private void forEachWatch(TableLayout table, Consumer<Watch> action) {
    for (Watch watch : watches) {
      if (watch.tables.contains(table.tableId())) {
        action.accept(watch);
      }
    }
  }
}
