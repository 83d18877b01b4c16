package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.expression.type.EnumType;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.SyntheticOids;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;

/// `pg_catalog.pg_enum`: the labels of enums. A label has no oid of its own: what stands in its
/// place is made of the type's oid and the label's number.
public final class PgEnum extends CatalogTable {
  public PgEnum() {
    super("pg_enum", 0.2, SystemKey.parent("enumtypid"));
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (TypeDescriptor type : rows.wantedTypes(database)) {
      EnumType labels = type.isDomain() ? null : type.type().labels();
      if (labels != null) {
        for (int i = 0; i < labels.labels().size(); i++) {
          EnumType.Label label = labels.labels().get(i);
          rows.add()
              .set("oid", SyntheticOids.of(type.id(), i))
              .set("enumtypid", type.id())
              .set("enumsortorder", label.sortOrder())
              .set("enumlabel", label.name());
        }
      }
    }
  }
}
