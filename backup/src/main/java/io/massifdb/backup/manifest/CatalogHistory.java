package io.massifdb.backup.manifest;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.kvapi.Timestamp;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The descriptors at the first moment that a backup covers, and their changes up to its end.
///
/// @param revisions ordered by time
public record CatalogHistory(List<Revision> revisions) {
  /// @param descriptor null if the object was dropped
  public record Revision(long id, Timestamp at, @Nullable Descriptor descriptor) {}

  public CatalogHistory {
    revisions =
        revisions.stream()
            .sorted(Comparator.comparing(Revision::at).thenComparingLong(Revision::id))
            .toList();
  }

  public CatalogSnapshot at(Timestamp moment) {
    CatalogSnapshot catalog = CatalogSnapshot.empty();
    Map<Long, Revision> newest = new TreeMap<>();
    revisions.stream()
        .filter(revision -> !revision.at().isAfter(moment))
        .forEach(revision -> newest.put(revision.id(), revision));
    for (Revision revision : newest.values()) {
      if (revision.descriptor() != null) {
        catalog = catalog.with(new DescriptorChange(null, revision.descriptor()));
      }
    }
    return catalog;
  }

  /// Every version of every object, oldest first.
  public List<Descriptor> descriptors() {
    return revisions.stream().map(Revision::descriptor).filter(Objects::nonNull).toList();
  }
}
