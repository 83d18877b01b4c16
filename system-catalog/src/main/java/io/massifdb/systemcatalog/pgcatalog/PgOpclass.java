package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.expression.call.Extension;
import io.massifdb.expression.inverted.OperatorClass;
import io.massifdb.expression.registry.OperatorClasses;
import io.massifdb.expression.type.SqlType;
import io.massifdb.systemcatalog.builtin.AccessMethods;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.extension.ExtensionCatalog;
import io.massifdb.systemcatalog.table.FixedTable;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `pg_catalog.pg_opclass` or `pg_opfamily`: those of btree, and those of inverted indexes, where
/// each class is a family of its own.
public final class PgOpclass extends ListedTable {
  private final FixedTable ofBtree;

  private PgOpclass(FixedTable ofBtree) {
    super(ofBtree.name());
    this.ofBtree = ofBtree;
  }

  public static PgOpclass classes() {
    return new PgOpclass(new FixedTable("pg_opclass"));
  }

  public static PgOpclass families() {
    return new PgOpclass(new FixedTable("pg_opfamily"));
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    ofBtree.fill(rows, database);
    String prefix = name().equals("pg_opclass") ? "opc" : "opf";
    ExtensionCatalog extensions = new ExtensionCatalog(database);
    for (OperatorClass it : OperatorClasses.all()) {
      SqlType input = SqlType.fromName(it.inputType());
      long schema = extensions.namespace(Extension.named(it.extension()));
      if (input == null || schema == 0) {
        continue;
      }
      RowSet.Row row =
          rows.add()
              .set("oid", AccessMethods.oid(it))
              .set(prefix + "method", AccessMethods.oid(it.method()))
              .set(prefix + "name", it.name())
              .set(prefix + "namespace", schema)
              .set(prefix + "owner", 10);
      if (prefix.equals("opc")) {
        row.set("opcfamily", AccessMethods.oid(it))
            .set("opcintype", input.oid())
            .set("opcdefault", it.isDefault());
      }
    }
  }
}
