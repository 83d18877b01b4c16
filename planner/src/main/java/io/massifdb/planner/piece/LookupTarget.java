package io.massifdb.planner.piece;

import io.massifdb.planner.index.TableRead;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// A table read that a join could replace by key lookups.
///
/// @param ordinals maps each column, numbered as in the enclosing node, to its ordinal in the table
/// @param scanCost the cost of the full read
public record LookupTarget(TableRead read, SortedMap<Integer, Integer> ordinals, double scanCost) {
  public LookupTarget {
    ordinals = Collections.unmodifiableSortedMap(new TreeMap<>(ordinals));
  }

  public LookupTarget shifted(int offset) {
    SortedMap<Integer, Integer> shifted = new TreeMap<>();
    ordinals.forEach((column, ordinal) -> shifted.put(column + offset, ordinal));
    return new LookupTarget(read, shifted, scanCost);
  }

  /// Renumbers the columns for a projection above.
  ///
  /// @param shown maps each column above to the column of this node that it shows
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
