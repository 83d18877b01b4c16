package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.expression.collation.BuiltInCollations;
import io.massifdb.expression.type.RangeDefinition;
import io.massifdb.expression.type.SqlType;
import io.massifdb.systemcatalog.builtin.OrderedClass;
import io.massifdb.systemcatalog.builtin.TypeCatalog;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.FixedTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;

/// `pg_catalog.pg_range`.
public final class PgRange extends CatalogTable {
  private static final FixedTable BUILT_IN = new FixedTable("pg_range");

  public PgRange() {
    super("pg_range", 0, SystemKey.oid("rngtypid"));
  }

  @Override
  protected void fillBuiltIn(RowSet rows) {
    rows.addAll(BUILT_IN.content());
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (TypeDescriptor type : rows.wantedTypes(database)) {
      if (type.type().user() instanceof RangeDefinition range && !range.isMultirange()) {
        SqlType subtype = range.subtype();
        rows.add()
            .set("rngtypid", type.id())
            .set("rngsubtype", subtype.catalogOid())
            .set("rngmultitypid", range.multirange().oid())
            .set(
                "rngcollation",
                BuiltInCollations.codePointOid(
                    type.declaration().codePointCollation(),
                    database.collations().oid(subtype, TypeCatalog.of(subtype).collation())))
            .set("rngsubopc", OrderedClass.defaultFor(OrderedClass.BTREE, subtype).oid());
      }
    }
  }
}
