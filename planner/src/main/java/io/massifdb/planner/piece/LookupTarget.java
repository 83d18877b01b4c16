package io.massifdb.planner.piece;

import io.massifdb.planner.index.TableRead;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// A read of a table that a join could do by key instead, for the rows that it needs.
///
/// @param read what is read
/// @param ordinals for each column, as the surrounding node counts them, the ordinal in the table
/// @param scanCost what it costs to read it all
public record LookupTarget(TableRead read, SortedMap<Integer, Integer> ordinals, double scanCost) {
  public LookupTarget {
    ordinals = Collections.unmodifiableSortedMap(new TreeMap<>(ordinals));
  }

  public LookupTarget shifted(int offset) {
    SortedMap<Integer, Integer> shifted = new TreeMap<>();
    ordinals.forEach((column, ordinal) -> shifted.put(column + offset, ordinal));
    return new LookupTarget(read, shifted, scanCost);
  }

  /// Seen from a node above.
  ///
  /// @param shown for each column above the one of this node that it shows
  public LookupTarget projected(Map<Integer, Integer> shown) {
    SortedMap<Integer, Integer> above = new TreeMap<>();
    shown.forEach((column, inner) -> {
      Integer ordinal = ordinals.get(inner);
      if (ordinal == null) {
        throw new AssertionError("column " + inner + " is shown but not read");
      }
      above.put(column, ordinal);
    });
    return new LookupTarget(read, above, scanCost);
  }
}
