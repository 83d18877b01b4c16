package io.massifdb.sqlengine.state.activity;

import io.massifdb.sqllocks.lock.LockMode;
import io.massifdb.sqllocks.lock.LockName;
import io.massifdb.sqllocks.lock.LockRequest;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// The tables that a session's transaction has used. They are kept after it ends, until the next
/// transaction uses a table. Entries are reused, so a repeated statement allocates nothing.
/// Thread-safe.
final class UsedTables {
  /// Entries beyond this number are looked up in a map instead of by linear search.
  private static final int SEARCHED_MAX = 16;

  private final ReentrantLock lock = new ReentrantLock();
  private final List<Use> uses = new ArrayList<>();
  private final Map<Long, Use> many = new HashMap<>();
  private int count;
  private volatile boolean ended;

  /// The arguments of the [#add] call that made the entries, if there was only one. Confined to the
  /// session's thread.
  private @Nullable Addition only;

  private static final class Use {
    /// The first statement that used each lock mode.
    final Map<LockMode, String> modes = new EnumMap<>(LockMode.class);

    long table;
    String statement = "";
  }

  private record Addition(List<LockRequest> locks, String statement) {}

  @SuppressWarnings("ReferenceEquality") // a prepared statement passes the same objects each time
  void add(List<LockRequest> locks, String statement) {
    Addition same = only;
    if (same != null && same.locks == locks && same.statement == statement) {
      ended = false;
      return;
    }
    lock.lock();
    try {
      only = ended ? new Addition(locks, statement) : null;
      if (ended) {
        forget();
      }
      for (LockRequest each : locks) {
        if (each.name().kind() != LockName.Kind.OBJECT) {
          continue;
        }
        long table = each.name().id();
        Use use = find(table);
        if (use == null) {
          use = begin(table);
        }
        use.modes.putIfAbsent(each.mode(), statement);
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

  private Use begin(long table) {
    if (count == uses.size()) {
      uses.add(new Use());
    }
    Use use = uses.get(count++);
    use.table = table;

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

  /// The last statement that used the table; null if none did.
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

  /// The first statement that took the lock; null if that is not known.
  @Nullable String firstStatement(LockRequest request) {
    lock.lock();
    try {
      Use use = find(request.name().id());
      return use == null ? null : use.modes.get(request.mode());
    } finally {
      lock.unlock();
    }
  }
}
