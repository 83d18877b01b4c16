package io.massifdb.backup.restore.catalog;

import io.massifdb.expression.type.RowType;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// Maps the ids of a backup to ids in this cluster. Renumbered objects get consecutive ids in the
/// same order, so keys keep their order.
///
/// @param renumbered the old ids that get new ones, ascending
/// @param first the new id of the first of them
/// @param existing maps objects of the backup to the existing objects that replace them
public record IdMap(List<Long> renumbered, long first, SortedMap<Long, Long> existing) {
  public IdMap {
    renumbered = List.copyOf(renumbered);
    existing = Collections.unmodifiableSortedMap(new TreeMap<>(existing));
  }

  /// Returns the new id. An unknown or built-in id is unchanged.
  public long id(long old) {
    Long present = existing.get(old);
    if (present != null) {
      return present;
    }
    int place = Collections.binarySearch(renumbered, old);
    if (place >= 0) {
      return first + place;
    }
    // The oid of an array of a table's rows is the table's with a flag.
    long table = old == (int) old ? RowType.tableOf((int) old) : old;
    return table == old ? old : id(table) | (old ^ table);
  }

  /// The prefix under which the rows of a table, or a database's large objects, are ingested.
  public long storageId(long old) {
    int place = Collections.binarySearch(renumbered, old);
    if (place < 0) {
      throw new AssertionError("object " + old + " is not restored");
    }
    return first + place;
  }

  public IdMap startingAt(long newFirst) {
    return new IdMap(renumbered, newFirst, existing);
  }

  boolean isRenumbered(long old) {
    return Collections.binarySearch(renumbered, old) >= 0;
  }

  public boolean exists(long old) {
    return existing.containsKey(old);
  }
}
