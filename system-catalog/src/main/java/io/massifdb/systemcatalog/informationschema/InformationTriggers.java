package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.expression.collect.Each;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.definition.TriggerTexts;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// `information_schema.triggers`: a row for each event of a trigger but TRUNCATE.
public final class InformationTriggers extends ListedTable {
  public InformationTriggers() {
    super(SystemSchemas.INFORMATION_SCHEMA, "triggers");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (TableDescriptor table :
        Each.filter(database.tables(), it -> Audience.writers(it).test(database))) {
      Map<List<?>, Integer> counts = new HashMap<>();
      for (Trigger trigger : table.triggers().list()) {
        for (Trigger.Event event : trigger.events()) {
          if (event != Trigger.Event.TRUNCATE) {
            int order =
                counts.merge(List.of(event, trigger.time(), trigger.forEachRow()), 1, Integer::sum);
            add(rows, new TriggerTexts(database, table, trigger))
                .set("event_manipulation", event.name())
                .set("action_order", order);
          }
        }
      }
    }
  }

  private static RowSet.Row add(RowSet rows, TriggerTexts texts) {
    Trigger trigger = texts.trigger();
    String database = texts.database().name();
    String schema = texts.database().schemaName(texts.table().schemaId());
    return rows.add()
        .set("trigger_catalog", database)
        .set("trigger_schema", schema)
        .set("trigger_name", trigger.name())
        .set("event_object_catalog", database)
        .set("event_object_schema", schema)
        .set("event_object_table", texts.table().name())
        .set(
            "action_condition",
            Audience.owners(texts.table()).test(texts.database()) ? texts.condition(false) : null)
        .set("action_statement", texts.action())
        .set("action_orientation", trigger.forEachRow() ? "ROW" : "STATEMENT")
        .set("action_timing", trigger.time().sql())
        .set("action_reference_old_table", trigger.oldTable().isEmpty() ? null : trigger.oldTable())
        .set(
            "action_reference_new_table", trigger.newTable().isEmpty() ? null : trigger.newTable());
  }
}
