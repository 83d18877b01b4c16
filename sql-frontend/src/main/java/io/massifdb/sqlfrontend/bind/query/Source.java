package io.massifdb.sqlfrontend.bind.query;

import io.massifdb.sqlfrontend.bind.scope.Namespace;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.tree.FromItem;

/// A part of FROM: its rows, and the names by which expressions find their columns.
public record Source(Rows rows, Namespace names) {
  /// Creates the source and registers the entry with its query level.
  public static Source of(Rows rows, RangeEntry entry, Scope scope) {
    scope.level().entries().add(entry);
    FromItem item = entry.item();
    if (item != null) {
      scope.binding().resolutions().noteEntry(item, entry);
    }
    return new Source(rows, Namespace.of(entry));
  }
}
