package io.massifdb.systemcatalog.table;

import io.massifdb.catalog.descriptor.PredefinedRole;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.SystemContext;
import java.util.function.Supplier;

/// A system table for a feature that MassifDB does not have or does not track, such as foreign
/// servers.
public final class EmptyTable extends ListedTable {
  public EmptyTable(String name) {
    super(name);
  }

  public EmptyTable(String schema, String name) {
    super(schema, name);
  }

  @Override
  public void requireReader(Supplier<SystemContext> context) {
    if (name().equals("pg_largeobject")
        && !context.get().rights().has(PredefinedRole.READ_ALL_DATA)) {
      throw Rights.denied("table", name());
    }
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    // This one has rows in PostgreSQL, so an empty answer could mislead.
    if (name().equals("pg_largeobject") && !database.state().largeObjects().isEmpty()) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED, "reading the pages of large objects is not supported")
          .withHint("Use pg_largeobject_metadata and lo_get.");
    }
  }
}
