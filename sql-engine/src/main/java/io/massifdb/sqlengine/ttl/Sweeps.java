package io.massifdb.sqlengine.ttl;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.cluster.schedule.TtlPosition;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Key;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Decides how often, and in which direction, a [TtlPass] goes through its table.
///
/// Where a table references itself, a deleted row may free one that the pass has had to leave. The
/// pass tries such a parent at once. It then turns round, to count what is left and for the parents
/// that it could not name, as when the two columns differ in type. No row is remembered from one
/// sweep to the next.
final class Sweeps {
  /// For each leaf, the index entry behind its expired rows, at which a backward sweep begins.
  private final Map<Long, Key> ends = new TreeMap<>();

  private int turns;
  private long leftBefore = Long.MAX_VALUE;
  private boolean metReferencedRow;
  private boolean mayHaveFreedRow;

  /// A checkpoint does not tell why rows have failed, so a job that continues assumes the worst.
  Sweeps(TtlPosition start) {
    this.metReferencedRow = start.failed() > 0;
    this.mayHaveFreedRow = metReferencedRow;
  }

  boolean isFirst() {
    return turns == 0;
  }

  boolean isBackward() {
    return turns % 2 == 1;
  }

  /// Returns the entry after which this sweep reads a leaf, or null to read all of its index.
  @Nullable Key start(long leafId) {
    return isBackward() ? ends.get(leafId) : null;
  }

  void noteEnd(long leafId, Key firstUnexpired) {
    ends.put(leafId, firstUnexpired);
  }

  void noteReferencedRow() {
    metReferencedRow = true;
  }

  boolean hasMetReferencedRow() {
    return metReferencedRow;
  }

  void noteDeleted(long rows) {
    mayHaveFreedRow |= metReferencedRow && rows > 0;
  }

  /// Ends a sweep, and returns whether another follows. Each must leave fewer rows than the one
  /// before, so that the job also ends while clients insert expired rows.
  boolean turn(TtlPosition end, TableDescriptor table, CatalogSnapshot catalog) {
    long left = end.failed() + end.locked();
    if (!mayHaveFreedRow || left >= leftBefore || !referencesItself(table, catalog)) {
      return false;
    }
    turns++;
    leftBefore = left;
    metReferencedRow = false;
    mayHaveFreedRow = false;
    return true;
  }

  private static boolean referencesItself(TableDescriptor table, CatalogSnapshot catalog) {
    List<TableDescriptor> relatives = PartitionTree.relatives(catalog, table);
    return relatives.stream()
        .flatMap(it -> it.foreignKeys().stream())
        .map(it -> it.referencedTableId())
        .distinct()
        .anyMatch(id -> Each.any(relatives, it -> it.id() == id));
  }
}
