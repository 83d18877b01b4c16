package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.Definition;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.NodeTrees;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.database.RelationView.Attribute;
import io.massifdb.systemcatalog.database.SyntheticOids;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;

/// `pg_catalog.pg_attrdef`: the defaults of columns, as SQL text where PostgreSQL has a tree.
public final class PgAttrdef extends CatalogTable {
  static final long OID = 2604;

  public PgAttrdef() {
    super("pg_attrdef", 1, SystemKey.oid("oid"), SystemKey.parent("adrelid"));
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (RelationView relation : rows.wantedRelations(database)) {
      for (Attribute attribute : relation.attributes()) {
        Definition value = attribute.value();
        if (value != null) {
          rows.add()
              .set("oid", SyntheticOids.of(relation.oid(), attribute.number()))
              .set("adrelid", relation.oid())
              .set("adnum", attribute.number())
              .set("adbin", NodeTrees.of(value));
        }
      }
    }
  }
}
