package io.massifdb.backup.restore.catalog;

import io.massifdb.expression.codec.StorageId;
import io.massifdb.expression.type.RowType;
import io.massifdb.kvapi.GroupKeys;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Maps the ids of a backup to ids in this cluster. Renumbered objects get consecutive ids in the
/// same order, so keys keep their order within a tenant group and outside of all.
///
/// @param renumbered the old ids that get new ones, ascending
/// @param first the new id of the first of them
/// @param existing maps objects of the backup to the existing objects that replace them
/// @param groups maps tables of the backup to the numbers of their new tenant groups. The root of a
///   tree has [GroupKeys#NONE] if it stays in its set
public record IdMap(
    List<Long> renumbered,
    long first,
    SortedMap<Long, Long> existing,
    SortedMap<Long, Long> groups) {
  public IdMap {
    renumbered = List.copyOf(renumbered);
    existing = Collections.unmodifiableSortedMap(new TreeMap<>(existing));
    groups = Collections.unmodifiableSortedMap(new TreeMap<>(groups));
  }

  /// A map that puts no table into a tenant group.
  IdMap(List<Long> renumbered, long first, SortedMap<Long, Long> existing) {
    this(renumbered, first, existing, new TreeMap<>());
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
  public StorageId storageId(long old) {
    int place = Collections.binarySearch(renumbered, old);
    if (place < 0) {
      throw new AssertionError("object " + old + " is not restored");
    }
    return StorageId.of(groups.getOrDefault(old, GroupKeys.NONE), first + place);
  }

  /// The result has no groups, since their numbers depend on the new ids.
  public IdMap startingAt(long newFirst) {
    return new IdMap(renumbered, newFirst, existing);
  }

  public IdMap withGroups(Map<Long, Long> more) {
    SortedMap<Long, Long> all = new TreeMap<>(groups);
    all.putAll(more);
    return new IdMap(renumbered, first, existing, all);
  }

  boolean isRenumbered(long old) {
    return Collections.binarySearch(renumbered, old) >= 0;
  }

  public boolean exists(long old) {
    return existing.containsKey(old);
  }
}
