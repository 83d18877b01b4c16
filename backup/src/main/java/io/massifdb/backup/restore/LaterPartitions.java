package io.massifdb.backup.restore;

import io.massifdb.backup.restore.catalog.PastCatalog;
import io.massifdb.backup.restore.catalog.Selection;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Finds the tables that were attached to a restored table after the moment. The TRUNCATE or DROP
/// of their parent took their rows too, but a restore follows only the partitions of the moment.
final class LaterPartitions {
  private final HistorySource source;
  private final PastCatalog past;

  LaterPartitions(HistorySource source, PastCatalog past) {
    this.source = source;
    this.past = past;
  }

  /// Returns a warning for each of them that has lost its rows and does not get them back.
  List<String> remarks(Collection<Long> named, Set<Long> restored) {
    Set<Long> parents = Set.copyOf(named);
    List<String> remarks = new ArrayList<>();
    for (DatabaseDescriptor database : past.catalog().databases()) {
      for (TableDescriptor old : past.catalog().tables(database.id())) {
        if (!old.isPartitioned() && !restored.contains(old.id()) && hasLostRows(old)) {
          latestAncestor(old, parents)
              .ifPresent(parent ->
                  remarks.add(
                      "the rows of %s are not restored: it became a partition of %s later"
                          .formatted(describe(old), describe(parent))));
        }
      }
    }
    return remarks;
  }

  private boolean hasLostRows(TableDescriptor old) {
    return source
        .today()
        .table(old.id())
        .map(it -> it.rewrites().isTruncatedSince(old.rewrites()))
        .orElse(true);
  }

  /// Follows the parents that the tables had last, up to one of the candidates.
  private Optional<TableDescriptor> latestAncestor(TableDescriptor old, Set<Long> candidates) {
    // The last versions of dropped tables are from different times, so no rule excludes a circle.
    Set<Long> seen = new HashSet<>();
    long id = old.id();
    while (id != 0 && seen.add(id)) {
      id = past.latest(id).map(it -> it.partitioning().parentId()).orElse(0L);
      if (candidates.contains(id)) {
        return source.then().table(id);
      }
    }
    return Optional.empty();
  }

  private String describe(TableDescriptor table) {
    return Selection.describe(table, source.then());
  }
}
