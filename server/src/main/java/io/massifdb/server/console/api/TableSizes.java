package io.massifdb.server.console.api;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.cluster.health.RangeHealth;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.server.console.api.SqlAnswers.Tables;
import io.massifdb.server.console.history.MappedRange;
import io.massifdb.server.console.history.RangeMap;
import io.massifdb.server.node.RelationSizes;
import io.massifdb.systemcatalog.database.KeyNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Adds sizes, rows and ranges to the tables of one request. Each index costs a call to its ranges,
/// so with thousands of tables only those that may be largest are measured. As in SQL, this needs
/// no privilege on a table.
///
/// A partitioned table stores nothing itself, so all its figures are those of its leaves together.
public final class TableSizes {
  /// No further table or partition is begun after this.
  private static final Duration BEGIN_WITHIN = Duration.ofSeconds(1);

  private static final List<String> COUNTERS =
      List.of("seq_scan", "idx_scan", "rows_read", "rows_written");

  private final RelationSizes sizes;
  private final CatalogSnapshot catalog;
  private final Map<Long, Place> places = new HashMap<>();

  private static final class Place {
    final Set<Long> ranges = new HashSet<>();
    boolean unavailable;

    /// Its equal share of the ranges that it lies in.
    long share;

    void add(Place part) {
      ranges.addAll(part.ranges);
      unavailable |= part.unavailable;
      share += part.share;
    }
  }

  private record Listed(
      Map<String, @Nullable Object> row, List<TableDescriptor> leaves, long share) {}

  public TableSizes(RelationSizes sizes, RangeMap map, Rights rights) {
    this.sizes = sizes;
    this.catalog = rights.catalog();
    KeyNames names = new KeyNames(rights, EvaluationContext.NONE);
    for (MappedRange range : map.ranges()) {
      List<TableDescriptor> tables =
          Each.filter(names.tables(range.span()), it -> !it.isPartitioned());
      for (TableDescriptor table : tables) {
        Place place = places.computeIfAbsent(table.id(), _ -> new Place());
        place.ranges.add(range.id());
        place.share += range.countedBytes() / tables.size();
        place.unavailable |= map.state(range) == RangeHealth.State.UNAVAILABLE;
      }
    }
  }

  /// Returns the tables that the search finds; a notice says how many are not measured.
  public Tables measured(Tables all, NameSearch search) {
    Map<@Nullable Object, Map<String, @Nullable Object>> byId = new HashMap<>();
    all.tables().forEach(row -> byId.put(row.get("table_id"), row));
    List<Map<String, @Nullable Object>> rows =
        all.tables().stream()
            .filter(row -> search.finds(row.get("schema_name") + "." + row.get("table_name")))
            .toList();
    List<Listed> open = new ArrayList<>();
    for (Map<String, @Nullable Object> row : rows) {
      TableDescriptor table =
          row.get("table_id") instanceof Long id ? catalog.table(id).orElse(null) : null;
      List<TableDescriptor> leaves =
          table == null ? List.of() : PartitionTree.leaves(catalog, table);
      Place place = table == null ? null : placeOf(leaves);
      boolean partitioned = table != null && table.isPartitioned();
      row.put("estimated_rows", null);
      row.put("table_bytes", null);
      row.put("index_bytes", null);
      row.put("ranges", place == null ? null : place.ranges.size());
      row.put("partitioned", partitioned);
      if (partitioned) {
        COUNTERS.forEach(counter -> row.put(counter, sum(counter, leaves, byId)));
      }
      if (place != null && !place.unavailable) {
        open.add(new Listed(row, leaves, place.share));
      }
    }
    // A tree ranks as its average leaf, or its many small ones would take the time of large tables.
    open.sort(Comparator.comparingLong(it -> -it.share() / Math.max(1, it.leaves().size())));

    SizeSums sums = new SizeSums(sizes, BEGIN_WITHIN);
    int missing = rows.size();
    for (Listed listed : open) {
      RelationSizes.Sizes found = sums.of(listed.leaves());
      if (found != null) {
        listed.row().put("table_bytes", found.tableBytes());
        listed.row().put("index_bytes", found.indexBytes());
        listed.row().put("estimated_rows", found.rows());
        missing--;
      }
    }
    List<String> notices = new ArrayList<>(all.notices());
    if (missing > 0) {
      notices.add(
          "no size for %s of %s tables: %s"
              .formatted(
                  missing,
                  rows.size(),
                  sums.ranOutOfTime()
                      ? "time ran out; find a table to see its own"
                      : "their ranges did not answer"));
    }
    return new Tables(rows, notices);
  }

  /// Null if the map lacks the ranges of a leaf.
  private @Nullable Place placeOf(List<TableDescriptor> leaves) {
    Place whole = new Place();
    for (TableDescriptor leaf : leaves) {
      Place part = places.get(leaf.id());
      if (part == null) {
        return null;
      }
      whole.add(part);
    }
    return whole;
  }

  /// Null if a leaf is not listed, or if none has the counter, as with `idx_scan` without an index.
  private static @Nullable Long sum(
      String counter,
      List<TableDescriptor> leaves,
      Map<@Nullable Object, Map<String, @Nullable Object>> byId) {
    Long sum = null;
    for (TableDescriptor leaf : leaves) {
      Map<String, @Nullable Object> row = byId.get(leaf.id());
      if (row == null) {
        return null;
      }
      if (row.get(counter) instanceof Long count) {
        sum = sum == null ? count : (Long) (sum + count);
      }
    }
    return sum;
  }
}
