package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.expression.call.Extension;
import io.massifdb.expression.inverted.OperatorClass;
import io.massifdb.expression.registry.OperatorClasses;
import io.massifdb.expression.type.SqlType;
import io.massifdb.systemcatalog.builtin.AccessMethods;
import io.massifdb.systemcatalog.builtin.OrderedClass;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.extension.ExtensionCatalog;
import io.massifdb.systemcatalog.table.FixedTable;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `pg_catalog.pg_opclass` or `pg_opfamily`: the listed ones of btree and hash, and those of
/// extensions and inverted indexes, where each class is a family of its own.
public final class PgOpclass extends ListedTable {
  private final FixedTable listed;

  private PgOpclass(FixedTable listed) {
    super(listed.name());
    this.listed = listed;
  }

  public static PgOpclass classes() {
    return new PgOpclass(new FixedTable("pg_opclass"));
  }

  public static PgOpclass families() {
    return new PgOpclass(new FixedTable("pg_opfamily"));
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    listed.fill(rows, database);
    ExtensionCatalog extensions = new ExtensionCatalog(database);
    for (OrderedClass it : OrderedClass.OF_EXTENSIONS) {
      add(
          rows,
          new Entry(it.oid(), it.method(), it.name(), it.inputType(), it.isDefault()),
          extensions.namespace(it.extension()));
    }
    for (OperatorClass it : OperatorClasses.all()) {
      SqlType input = SqlType.fromName(it.inputType());
      if (input != null) {
        add(
            rows,
            new Entry(AccessMethods.oid(it), it.method(), it.name(), input.oid(), it.isDefault()),
            extensions.namespace(Extension.named(it.extension())));
      }
    }
  }

  private record Entry(long oid, String method, String name, long inputType, boolean isDefault) {}

  /// @param schema 0 for a class of an extension that the database lacks
  private void add(RowSet rows, Entry entry, long schema) {
    if (schema == 0) {
      return;
    }
    String prefix = name().equals("pg_opclass") ? "opc" : "opf";
    RowSet.Row row =
        rows.add()
            .set("oid", entry.oid())
            .set(prefix + "method", AccessMethods.oid(entry.method()))
            .set(prefix + "name", entry.name())
            .set(prefix + "namespace", schema)
            .set(prefix + "owner", 10);
    if (prefix.equals("opc")) {
      row.set("opcfamily", entry.oid())
          .set("opcintype", entry.inputType())
          .set("opcdefault", entry.isDefault());
    }
  }
}
