package io.massifdb.server.console.api;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.cluster.health.RangeHealth;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.server.console.api.SqlAnswers.Tables;
import io.massifdb.server.console.history.MappedRange;
import io.massifdb.server.console.history.RangeMap;
import io.massifdb.server.node.RelationSizes;
import io.massifdb.systemcatalog.database.KeyNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Adds sizes, rows and ranges to the tables of one request. Each index costs a call to its ranges,
/// so with thousands of tables only those that may be largest are measured. As in SQL, this needs
/// no privilege on a table.
public final class TableSizes {
  /// No further table is begun after this.
  private static final Duration BEGIN_WITHIN = Duration.ofSeconds(1);

  private static final Duration INDEX_BUDGET = Duration.ofSeconds(3);

  private final RelationSizes sizes;
  private final Map<Long, Place> places = new HashMap<>();

  private static final class Place {
    final TableDescriptor table;
    int ranges;
    boolean unavailable;

    /// Its equal share of the ranges that it lies in.
    long share;

    Place(TableDescriptor table) {
      this.table = table;
    }
  }

  private record Listed(Map<String, @Nullable Object> row, Place place) {}

  public TableSizes(RelationSizes sizes, RangeMap map, Rights rights) {
    this.sizes = sizes;
    KeyNames names = new KeyNames(rights, EvaluationContext.NONE);
    for (MappedRange range : map.ranges()) {
      List<TableDescriptor> tables = names.tables(range.span());
      for (TableDescriptor table : tables) {
        Place place = places.computeIfAbsent(table.id(), _ -> new Place(table));
        place.ranges++;
        place.share += range.countedBytes() / tables.size();
        place.unavailable |= map.state(range) == RangeHealth.State.UNAVAILABLE;
      }
    }
  }

  /// Returns the tables that the search finds; a notice says how many are not measured.
  public Tables measured(Tables all, NameSearch search) {
    List<Map<String, @Nullable Object>> rows =
        all.tables().stream()
            .filter(row -> search.finds(row.get("schema_name") + "." + row.get("table_name")))
            .toList();
    List<Listed> open = new ArrayList<>();
    for (Map<String, @Nullable Object> row : rows) {
      Place place = row.get("table_id") instanceof Long id ? places.get(id) : null;
      row.put("estimated_rows", null);
      row.put("table_bytes", null);
      row.put("index_bytes", null);
      row.put("ranges", place == null ? null : place.ranges);
      row.put("partitioned", place != null && place.table.isPartitioned());
      if (place != null && !place.unavailable) {
        open.add(new Listed(row, place));
      }
    }
    open.sort(Comparator.comparingLong(it -> -it.place().share));

    long began = System.nanoTime();
    int tried = 0;
    int missing = rows.size();
    while (tried < open.size() && System.nanoTime() - began < BEGIN_WITHIN.toNanos()) {
      missing -= measure(open.get(tried++)) ? 1 : 0;
    }
    List<String> notices = new ArrayList<>(all.notices());
    if (missing > 0) {
      notices.add(
          "no size for %s of %s tables: %s"
              .formatted(
                  missing,
                  rows.size(),
                  tried < open.size()
                      ? "time ran out; find a table to see its own"
                      : "their ranges did not answer"));
    }
    return new Tables(rows, notices);
  }

  private boolean measure(Listed listed) {
    RelationSizes.Sizes found = sizes.of(listed.place().table, INDEX_BUDGET);
    if (found == null) {
      return false;
    }
    listed.row().put("table_bytes", found.tableBytes());
    listed.row().put("index_bytes", found.indexBytes());
    listed.row().put("estimated_rows", found.rows());
    return true;
  }
}
