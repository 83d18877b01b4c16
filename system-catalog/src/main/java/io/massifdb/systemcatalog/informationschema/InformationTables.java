package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.database.Updatability;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;

/// `information_schema.tables`: tables and views, in the standard's form.
public final class InformationTables extends CatalogTable {
  public InformationTables() {
    super(
        SystemSchemas.INFORMATION_SCHEMA,
        "tables",
        0.5,
        SystemKey.name("table_name"),
        SystemKey.schema("table_schema"));
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (RelationView relation : StandardView.standard(rows.wantedTablesAndViews(database))) {
      RowSet.Row row = rows.add(Audience.users(relation.table()));
      StandardView.name(row, "table", relation.schema(), relation.name(), database)
          .set("table_type", type(relation))
          .setOnRead(
              "is_insertable_into",
              session -> InformationViews.accepts(relation, Updatability.INSERT, session))
          .set("is_typed", "NO");
    }
  }

  private static String type(RelationView relation) {
    if (CatalogNames.isTemporary(relation.schema())) {
      return "LOCAL TEMPORARY";
    }
    return relation.kind() == RelationView.Kind.TABLE ? "BASE TABLE" : "VIEW";
  }
}
