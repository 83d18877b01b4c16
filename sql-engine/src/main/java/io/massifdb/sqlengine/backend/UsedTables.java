package io.massifdb.sqlengine.backend;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The tables of a session's transaction. They are remembered beyond its end until the next one uses
 * a table, and the entries are used again, so that a repeated statement costs nothing here.
 * Thread-safe.
 */
final class UsedTables {
  /** A transaction with more tables has them looked up in a map. */
  private static final int SEARCHED_MAX = 16;

  private final ReentrantLock lock = new ReentrantLock();
  private final List<Use> uses = new ArrayList<>();
  private final Map<Long, Use> many = new HashMap<>();
  private int count;
  private volatile boolean ended;

  /** What made the entries, while nothing else has added to them. Of the session's thread. */
  private @Nullable Addition only;

  private static final class Use {
    /** With the first statement of each. */
    final Map<TableMode, String> modes = new EnumMap<>(TableMode.class);

    long table;
    long catalogVersion;
    String statement = "";
  }

  /** The arguments of {@link #add}. */
  private record Addition(
      Set<Long> tables, TableMode.ByTable modes, long catalogVersion, String statement) {}

  @SuppressWarnings("ReferenceEquality") // a prepared statement brings the same objects again
  void add(Set<Long> tables, TableMode.ByTable modes, long catalogVersion, String statement) {
    Addition same = only;
    if (same != null
        && same.tables == tables
        && same.modes == modes
        && same.catalogVersion == catalogVersion
        && same.statement == statement) {
      ended = false;
      return;
    }
    lock.lock();
    try {
      only = ended ? new Addition(tables, modes, catalogVersion, statement) : null;
      if (ended) {
        forget();
      }
      for (long table : tables) {
        Use use = find(table);
        if (use == null) {
          use = begin(table, catalogVersion);
        }
        use.modes.putIfAbsent(modes.of(table), statement);
        use.statement = statement;
      }
    } finally {
      lock.unlock();
    }
  }

  private void forget() {
    if (count > SEARCHED_MAX) {
      uses.clear();
      many.clear();
    }
    count = 0;
    ended = false;
  }

  private Use begin(long table, long catalogVersion) {
    if (count == uses.size()) {
      uses.add(new Use());
    }
    Use use = uses.get(count++);
    use.table = table;
    use.catalogVersion = catalogVersion;
    use.modes.clear();
    if (count > SEARCHED_MAX) {
      many.put(table, use);
    }
    return use;
  }

  private @Nullable Use find(long table) {
    for (int i = 0; i < Math.min(count, SEARCHED_MAX); i++) {
      if (uses.get(i).table == table) {
        return uses.get(i);
      }
    }
    return many.isEmpty() ? null : many.get(table);
  }

  void end() {
    ended = true;
  }

  /** The last statement that used the table; null if none did. */
  @Nullable String lastStatement(long table) {
    lock.lock();
    try {
      Use use = find(table);
      return use == null ? null : use.statement;
    } finally {
      lock.unlock();
    }
  }

  List<Long> ids() {
    lock.lock();
    try {
      return uses.stream().limit(count).map(use -> use.table).toList();
    } finally {
      lock.unlock();
    }
  }

  /** Empty when the transaction has ended. */
  List<SessionReport.TableLock> held() {
    List<SessionReport.TableLock> held = new ArrayList<>();
    lock.lock();
    try {
      for (Use use : uses.subList(0, ended ? 0 : count)) {
        use.modes.forEach((mode, statement) ->
            held.add(new SessionReport.TableLock(use.table, mode, use.catalogVersion, statement)));
      }
      return held;
    } finally {
      lock.unlock();
    }
  }
}
