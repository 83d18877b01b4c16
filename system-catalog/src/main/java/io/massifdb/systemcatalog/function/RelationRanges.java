package io.massifdb.systemcatalog.function;

import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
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
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// `massif_ranges_of(relation)`, which implements SHOW RANGES: the ranges of a table with all its
/// indexes, or of one index, in key order.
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
      return rows(
          database, span -> KeyNames.holds(span, table), key -> names.formatBoundary(table, key));
    }
    TableIndex found = database.index(oid).orElseThrow(() -> notStored(oid, database));
    requireSelect(rights, found.table());
    IndexDescriptor index = found.index();
    return rows(
        database,
        KeyNames.span(found.table(), index)::overlaps,
        key -> names.values(found.table(), index, key));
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

  private static List<RecordValue> rows(
      DatabaseView database, Predicate<KeySpan> wanted, Function<Key, @Nullable String> boundary) {
    List<RecordValue> rows = new ArrayList<>();
    for (RangeStatus range : database.state().ranges()) {
      KeySpan span = range.span();
      if (wanted.test(span)) {
        RangeActivity load = range.activity();
        rows.add(
            new RecordValue(
                COLUMNS,
                Arrays.<@Nullable Object>asList(
                    range.rangeId(),
                    boundary.apply(span.start()),
                    boundary.apply(span.end()),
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
}
