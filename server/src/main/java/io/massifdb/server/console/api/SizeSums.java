package io.massifdb.server.console.api;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.server.node.RelationSizes;
import io.massifdb.server.node.RelationSizes.Sizes;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Adds up the sizes of tables for one request, and measures each of them only once.
final class SizeSums {
  private static final Duration INDEX_BUDGET = Duration.ofSeconds(3);

  private final RelationSizes sizes;
  private final Duration beginWithin;
  private final long began = System.nanoTime();
  private final Map<Long, @Nullable Sizes> measured = new HashMap<>();
  private boolean ranOutOfTime;

  /// @param beginWithin no further table is measured after this
  SizeSums(RelationSizes sizes, Duration beginWithin) {
    this.sizes = sizes;
    this.beginWithin = beginWithin;
  }

  /// Null unless the size of every table is known, since a part would pass for the whole.
  @Nullable Sizes of(List<TableDescriptor> tables) {
    long tableBytes = 0;
    long indexBytes = 0;
    long rows = 0;
    for (TableDescriptor table : tables) {
      Sizes size = measure(table);
      if (size == null) {
        return null;
      }
      tableBytes += size.tableBytes();
      indexBytes += size.indexBytes();
      rows += size.rows();
    }
    return new Sizes(tableBytes, indexBytes, rows);
  }

  boolean ranOutOfTime() {
    return ranOutOfTime;
  }

  private @Nullable Sizes measure(TableDescriptor table) {
    if (!measured.containsKey(table.id())) {
      ranOutOfTime = System.nanoTime() - began >= beginWithin.toNanos();
      if (!ranOutOfTime) {
        measured.put(table.id(), sizes.of(table, INDEX_BUDGET));
      }
    }
    return measured.get(table.id());
  }
}
