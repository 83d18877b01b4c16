package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.expression.collect.Each;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `information_schema.triggered_update_columns`: the columns of each UPDATE OF.
public final class InformationTriggeredColumns extends ListedTable {
  public InformationTriggeredColumns() {
    super(SystemSchemas.INFORMATION_SCHEMA, "triggered_update_columns");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (TableDescriptor table : database.tables()) {
      String schema = database.schemaName(table.schemaId());
      for (Trigger trigger : table.triggers().list()) {
        for (int column :
            Each.filter(trigger.columnIds(), it -> Audience.writers(table, it).test(database))) {
          rows.add()
              .set("trigger_catalog", database.name())
              .set("trigger_schema", schema)
              .set("trigger_name", trigger.name())
              .set("event_object_catalog", database.name())
              .set("event_object_schema", schema)
              .set("event_object_table", table.name())
              .set("event_object_column", table.column(column).name());
        }
      }
    }
  }
}
