package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.EventTrigger;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.List;

/// `pg_catalog.pg_event_trigger`: the functions that DDL statements call.
public final class PgEventTrigger extends ListedTable {
  static final long OID = 3466;

  public PgEventTrigger() {
    super("pg_event_trigger");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (EventTrigger trigger :
        database.descriptor().map(DatabaseDescriptor::eventTriggers).orElse(List.of())) {
      rows.add()
          .set("oid", trigger.id())
          .set("evtname", trigger.name())
          .set("evtevent", trigger.event().sql())
          .set("evtowner", database.roleOid(trigger.owner()))
          .set("evtfoid", trigger.functionId())
          .set("evtenabled", trigger.mode().name().substring(0, 1))
          .set(
              "evttags",
              trigger.tags().isEmpty() ? null : ArrayValue.of(SqlType.TEXT, trigger.tags()));
    }
  }
}
