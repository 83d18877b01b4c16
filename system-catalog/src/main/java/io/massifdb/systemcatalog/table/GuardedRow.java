package io.massifdb.systemcatalog.table;

import io.massifdb.systemcatalog.database.DatabaseView;
import java.util.AbstractList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A shared row that only some sessions see.
final class GuardedRow extends AbstractList<@Nullable Object> {
  private final @Nullable Object[] values;
  private final Predicate<DatabaseView> guard;

  GuardedRow(@Nullable Object[] values, Predicate<DatabaseView> guard) {
    this.values = values;
    this.guard = guard;
  }

  static boolean isShown(List<@Nullable Object> row, DatabaseView session) {
    return !(row instanceof GuardedRow guarded) || guarded.guard.test(session);
  }

  @Override
  public @Nullable Object get(int index) {
    return values[index];
  }

  @Override
  public int size() {
    return values.length;
  }
}
