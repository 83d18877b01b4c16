package io.massifdb.systemcatalog.function;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.KeyNames;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.database.TableIndex;
import io.massifdb.systemcatalog.state.RangeActivity;
import io.massifdb.systemcatalog.state.SystemState.RangeStatus;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// `massif_ranges_of(relation)`, which implements SHOW RANGES: the ranges of a table with all its
/// indexes, or of one index, in key order. Those of a partitioned one are the ranges of its leaves.
final class RelationRanges {
  private static final List<SqlType> COLUMNS =
      List.of(
          SqlType.INT8,
          SqlType.TEXT,
          SqlType.TEXT,
          SqlType.INT8,
          SqlType.array(SqlType.INT8),
          SqlType.INT8,
          SqlType.FLOAT8,
          SqlType.FLOAT8,
          SqlType.TEXT);

  private RelationRanges() {}

  static List<RecordValue> of(long oid, DatabaseView database) {
    Rights rights = database.context().rights();
    KeyNames names = new KeyNames(rights, database.state().values());
    TableDescriptor table = database.table(oid).filter(it -> !it.isView()).orElse(null);
    if (table != null) {
      requireSelect(rights, table);
      List<TableDescriptor> leaves = PartitionTree.leaves(database.catalog(), table);
      return rows(database, leaves, KeyNames::holds, names::formatBoundary);
    }
    TableIndex found = database.index(oid).orElseThrow(() -> notStored(oid, database));
    requireSelect(rights, found.table());
    return rows(
        database,
        leaves(found, database.catalog()),
        (span, it) -> KeyNames.span(it.table(), it.index()).overlaps(span),
        (it, key) -> names.values(it.table(), it.index(), key));
  }

  private static List<TableIndex> leaves(TableIndex whole, CatalogSnapshot catalog) {
    if (!whole.table().isPartitioned()) {
      return List.of(whole);
    }
    List<TableIndex> leaves = new ArrayList<>();
    for (TableDescriptor child : PartitionTree.children(catalog, whole.table())) {
      PartitionTree.part(child, whole.index().oid())
          .ifPresent(it -> leaves.addAll(leaves(new TableIndex(child, it), catalog)));
    }
    return Collections.unmodifiableList(leaves);
  }

  private static void requireSelect(Rights rights, TableDescriptor table) {
    if (!rights.may("select", table)) {
      throw Rights.denied("table", table.name());
    }
  }

  private static SqlException notStored(long oid, DatabaseView database) {
    RelationView relation = database.relation(oid).orElse(null);
    return relation == null
        ? new SqlException(SqlState.UNDEFINED_TABLE, "relation with OID " + oid + " does not exist")
        : new SqlException(
            SqlState.WRONG_OBJECT_TYPE,
            "\"" + relation.name() + "\" is not a stored table or an index");
  }

  /// @param boundary formats a key, or returns null if it is not in that leaf
  private static <T> List<RecordValue> rows(
      DatabaseView database,
      List<T> leaves,
      BiPredicate<KeySpan, T> holds,
      BiFunction<T, Key, @Nullable String> boundary) {
    List<RecordValue> rows = new ArrayList<>();
    for (RangeStatus range : database.state().ranges()) {
      KeySpan span = range.span();
      List<T> held = Each.filter(leaves, it -> holds.test(span, it));
      if (!held.isEmpty()) {
        RangeActivity load = range.activity();
        rows.add(
            new RecordValue(
                COLUMNS,
                Arrays.<@Nullable Object>asList(
                    range.rangeId(),
                    format(span.start(), held, boundary),
                    format(span.end(), held, boundary),
                    range.leaseholder(),
                    ArrayValue.of(SqlType.INT8, range.replicas()),
                    range.sizeBytes(),
                    load == null ? null : load.reads(),
                    load == null ? null : load.writes(),
                    range.state())));
      }
    }
    return rows;
  }

  private static <T> @Nullable String format(
      Key key, List<T> leaves, BiFunction<T, Key, @Nullable String> boundary) {
    for (T leaf : leaves) {
      String text = boundary.apply(leaf, key);
      if (text != null) {
        return text;
      }
    }
    return null;
  }
}
