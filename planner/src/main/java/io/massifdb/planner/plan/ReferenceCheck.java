package io.massifdb.planner.plan;

import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.tree.Expression;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A foreign key as seen by a write to the referencing table: the key that the new row refers to
/// must exist.
///
/// @param keyOid the constraint's oid
/// @param columns ordinals of the referencing columns, in the constraint's order
/// @param values over the new table row: the key of `parent`, in its order and of its types
/// @param parentTable the table of `parent`
/// @param locksRowsApart whether the lock of an entry of `parent` leaves its row to be locked
/// @param parentColumns names of the referenced columns, for messages
/// @param partitions null unless the referenced table is partitioned
public record ReferenceCheck(
    long keyOid,
    String name,
    List<Integer> columns,
    List<Expression> values,
    boolean matchFull,
    ForeignKey.Timing timing,
    IndexLayout parent,
    TableLayout parentTable,
    boolean locksRowsApart,
    List<String> parentColumns,
    @Nullable PartitionedKey partitions) {
  public ReferenceCheck {
    columns = List.copyOf(columns);
    values = List.copyOf(values);
    parentColumns = List.copyOf(parentColumns);
  }

  public String parentName() {
    return parentTable.name();
  }

  /// Returns the key of the row to which the entry for `key` belongs.
  public Key rowKeyOf(List<? extends @Nullable Object> key, KeyValue entry) {
    return partitions == null
        ? parentTable.rowKeyOf(parent, entry)
        : partitions.rowKeyOf(key, entry);
  }

  public Key keyOf(List<? extends @Nullable Object> key) {
    return partitions == null ? parent.keyOf(key) : partitions.keyOf(key);
  }
}
