package io.massifdb.sqlfrontend.system.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.ListedTable;
import io.massifdb.sqlfrontend.system.RelationView;
import io.massifdb.sqlfrontend.system.RowSet;
import io.massifdb.sqlfrontend.system.function.ObjectDefinitions;

/// `information_schema.views`: views, in the standard's form.
public final class InformationViews extends ListedTable {
  public InformationViews() {
    super(SystemSchemas.INFORMATION_SCHEMA, "views");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    for (RelationView relation : database.tablesAndViews()) {
      if (relation.kind() != RelationView.Kind.VIEW) {
        continue;
      }
      TableDescriptor view = relation.table();
      rows.add()
          .set("table_catalog", database.name())
          .set("table_schema", relation.schema())
          .set("table_name", relation.name())
          .set("view_definition", view == null ? null : new ObjectDefinitions(database).view(view))
          .set("check_option", view == null ? "NONE" : view.properties().checkOption().name())
          .set("is_updatable", "NO")
          .set("is_insertable_into", "NO")
          .set("is_trigger_updatable", "NO")
          .set("is_trigger_deletable", "NO")
          .set("is_trigger_insertable_into", "NO");
    }
  }
}
