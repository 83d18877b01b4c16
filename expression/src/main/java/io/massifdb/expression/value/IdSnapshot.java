package io.massifdb.expression.value;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/// A value of `pg_snapshot` or `txid_snapshot`, whose datum is its text. Ids compare without sign.
///
/// @param xmin all transactions below it have ended
/// @param xmax no transaction from it on has ended
/// @param running the ids between them that have not ended, in rising order
public record IdSnapshot(long xmin, long xmax, List<Long> running) {
  public IdSnapshot {
    running = List.copyOf(running);
  }

  /// @param running ids below `xmax`
  public static IdSnapshot of(SortedSet<Long> running, long xmax) {
    return new IdSnapshot(
        running.isEmpty() ? xmax : running.getFirst(), xmax, List.copyOf(running));
  }

  /// Drops repeated ids. Returns null if the numbers make no snapshot.
  public static @Nullable IdSnapshot checked(long xmin, long xmax, List<Long> running) {
    if (xmin == 0 || Long.compareUnsigned(xmin, xmax) > 0) {
      return null;
    }
    long previous = xmin;
    for (long id : running) {
      if (Long.compareUnsigned(id, previous) < 0 || Long.compareUnsigned(id, xmax) >= 0) {
        return null;
      }
      previous = id;
    }
    return new IdSnapshot(xmin, xmax, running.stream().distinct().toList());
  }

  public static IdSnapshot parse(String text) {
    String[] parts = text.split(":", -1);
    IdSnapshot snapshot;
    try {
      snapshot = parts.length == 3 ? checked(id(parts[0]), id(parts[1]), ids(parts[2])) : null;
    } catch (NumberFormatException _) {
      snapshot = null;
    }
    if (snapshot == null) {
      throw new SqlException(
          SqlState.INVALID_TEXT_REPRESENTATION,
          "invalid input syntax for type pg_snapshot: \"" + text + "\"");
    }
    return snapshot;
  }

  private static List<Long> ids(String list) {
    List<String> ids = new ArrayList<>(List.of(list.split(",", -1)));
    if (ids.getLast().isEmpty()) {
      ids.removeLast();
    }
    return Each.map(ids, IdSnapshot::id);
  }

  private static long id(String text) {
    return Long.parseUnsignedLong(text.stripLeading());
  }

  public boolean hasEnded(long id) {
    return Long.compareUnsigned(id, xmax) < 0
        && Collections.binarySearch(running, id, Long::compareUnsigned) < 0;
  }

  public String text() {
    return String.join(
        ":",
        Long.toUnsignedString(xmin),
        Long.toUnsignedString(xmax),
        String.join(",", Each.map(running, it -> Long.toUnsignedString(it))));
  }
}
