package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.HashSharding;
import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.collation.BuiltInCollations;
import io.massifdb.expression.type.SqlType;
import io.massifdb.systemcatalog.builtin.AccessMethods;
import io.massifdb.systemcatalog.builtin.TypeCatalog;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.NodeTrees;
import io.massifdb.systemcatalog.database.TableIndex;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;
import java.util.ArrayList;
import java.util.List;

/// `pg_catalog.pg_index`: indexes and their keys.
public final class PgIndex extends CatalogTable {
  private static final long DESCENDING = 1;
  private static final long NULLS_FIRST = 2;

  public PgIndex() {
    super("pg_index", 1, SystemKey.oid("indexrelid"), SystemKey.parent("indrelid"));
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (TableDescriptor table : rows.wantedTables(database)) {
      DatabaseView.indexes(table).forEach(index -> add(rows, index, database));
    }
  }

  private static void add(RowSet rows, TableIndex found, DatabaseView database) {
    List<Long> numbers = new ArrayList<>();
    List<Long> collations = new ArrayList<>();
    List<Long> classes = new ArrayList<>();
    List<Long> options = new ArrayList<>();
    List<String> expressions = new ArrayList<>();
    for (IndexColumn column : HashSharding.columns(found.table(), found.index())) {
      SqlType type = found.table().column(column.columnId()).type();
      boolean expression = found.table().column(column.columnId()).hidden();
      numbers.add(expression ? 0L : found.table().columnNumber(column.columnId()));
      if (expression) {
        expressions.add(NodeTrees.of(Definition.of(found.table(), column.columnId())));
      }
      long ofColumn =
          BuiltInCollations.codePointOid(
              found.table().column(column.columnId()).codePointCollation(),
              database.collations().oid(type, TypeCatalog.of(type).collation()));
      collations.add(BuiltInCollations.codePointOid(column.codePointCollation(), ofColumn));
      classes.add(AccessMethods.operatorClass(found, classes.size(), type));
      options.add((column.descending() ? DESCENDING : 0) + (column.nullsFirst() ? NULLS_FIRST : 0));
    }
    found.index().storedColumnIds().stream()
        .map(id -> (long) found.table().columnNumber(id))
        .forEach(numbers::add);
    int condition = found.index().conditionColumnId();
    boolean ready = found.index().state().isPublic();
    rows.add()
        .set("indexrelid", found.index().oid())
        .set("indrelid", found.table().id())
        .set("indnatts", numbers.size())
        .set("indnkeyatts", classes.size())
        .set("indisunique", found.index().isDeclaredUnique())
        .set("indnullsnotdistinct", found.index().nullsNotDistinct())
        .set("indisexclusion", found.index().excludes())
        .set("indisprimary", found.isPrimary())
        .set("indimmediate", !found.index().timing().isDeferrable())
        .set(
            "indisreplident",
            found.table().properties().replication().indexName().equals(found.index().name()))
        .set(
            "indisvalid",
            ready && PartitionTree.isComplete(database.catalog(), found.table(), found.index()))
        .set("indisready", found.index().state().isWritten())
        .set("indislive", true)
        .set("indisclustered", found.declared().clustered())
        .set("indkey", RowSet.vector(SqlType.INT2, numbers))
        .set("indcollation", RowSet.vector(SqlType.OID, collations))
        .set("indclass", RowSet.vector(SqlType.OID, classes))
        .set("indoption", RowSet.vector(SqlType.INT2, options))
        .set("indexprs", expressions.isEmpty() ? null : "(" + String.join(" ", expressions) + ")")
        .set(
            "indpred",
            condition == 0 ? null : NodeTrees.of(Definition.of(found.table(), condition)));
  }
}
