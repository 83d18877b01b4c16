package io.massifdb.catalog.descriptor;

import java.util.ArrayList;
import java.util.List;

/// What DDL has done to all rows of a table since format 13 became active. Two versions of a
/// descriptor do not show that otherwise: a bulk load also replaces the indexes, and a converted
/// column may keep its type and lose its name.
///
/// @param convertedColumnIds for each ALTER TYPE that computed new values, the id that the column
///   had before it; oldest first
public record RowRewrites(long truncations, List<Integer> convertedColumnIds) {
  public static final RowRewrites NONE = new RowRewrites(0, List.of());

  public RowRewrites {
    convertedColumnIds = List.copyOf(convertedColumnIds);
  }

  public RowRewrites withTruncation() {
    return new RowRewrites(truncations + 1, convertedColumnIds);
  }

  public RowRewrites withConversion(int columnId) {
    List<Integer> ids = new ArrayList<>(convertedColumnIds);
    ids.add(columnId);
    return new RowRewrites(truncations, ids);
  }

  /// @param earlier of an earlier version of the same table
  public boolean isTruncatedSince(RowRewrites earlier) {
    return truncations > earlier.truncations;
  }

  /// @param earlier of an earlier version of the same table
  public boolean isConvertedSince(RowRewrites earlier, int columnId) {
    return convertedColumnIds.lastIndexOf(columnId) >= earlier.convertedColumnIds.size();
  }
}
