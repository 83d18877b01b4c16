package io.massifdb.sqlfrontend.bind.query;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.bind.result.Heading;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.Namespace;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.QueryBody;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// The primary key columns that a cursor's query appends to its results for WHERE CURRENT OF: those
/// of its only table, or of the tables that it locks.
public final class CursorKeys {
  /// The name of each key column. No identifier can contain NUL. The column's origin gives the
  /// table.
  public static final String NAME = "\0key";

  /// The name instead of [#NAME] if the query locks the table's rows.
  public static final String LOCKED = "\0locked key";

  private CursorKeys() {}

  /// None where a row of the result is not one row of a table.
  static List<Output> of(QueryBody.Select select, Scope scope, Namespace from, RowLocks locks) {
    if (select.distinct()
        || !select.distinctOn().isEmpty()
        || !select.groupBy().isEmpty()
        || select.having() != null
        || !scope.level().aggregates().isEmpty()) {
      return List.of();
    }
    List<RangeEntry> sources =
        Each.filter(
            from.entries(), it -> from.entries().size() == 1 || locks.of(it.name()) != null);
    List<Output> keys = new ArrayList<>();
    for (RangeEntry entry : sources) {
      TableDescriptor table = entry.table();
      if (table == null
          || table.isView()
          || (table.inheritance().hasChildren() && !table.spansHeirs())
          || Each.filter(sources, it -> it.table() != null && it.table().id() == table.id()).size()
              > 1) {
        continue;
      }
      for (int id : PartitionTree.rowKey(scope.binding().context().catalog(), table)) {
        Column column = entry.columns().get(table.publicColumns().indexOf(table.column(id)));
        keys.add(
            new Output(
                locks.of(entry.name()) == null ? NAME : LOCKED,
                Value.of(column.read()),
                new Heading.Origin(table.id(), id)));
      }
    }
    return Collections.unmodifiableList(keys);
  }
}
