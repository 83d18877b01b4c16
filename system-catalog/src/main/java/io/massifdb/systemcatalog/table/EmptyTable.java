package io.massifdb.systemcatalog.table;

import io.massifdb.catalog.descriptor.PredefinedRole;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.ignored.Ignored;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.SystemContext;
import java.util.Set;
import java.util.function.Supplier;

/// A system table for a feature that MassifDB does not have or does not track, such as foreign
/// servers.
public final class EmptyTable extends ListedTable {
  /// These would have rows in PostgreSQL, so an empty answer could mislead.
  private static final Set<String> UNTRACKED = Set.of("pg_largeobject", "pg_stat_progress_analyze");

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
    if (UNTRACKED.contains(name())) {
      database.state().report(Ignored.UNTRACKED_TABLE.of(name()));
    }
  }
}
