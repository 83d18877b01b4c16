package io.massifdb.systemcatalog.statistics;

import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The list of the views of this package.
public final class StatisticsViews {
  private StatisticsViews() {}

  public static List<SystemTable> all() {
    List<SystemTable> views = new ArrayList<>();
    for (Scope scope : Scope.values()) {
      views.add(new PgStatTables(scope));
      views.add(new PgStatXactTables(scope));
      views.add(new PgStatIndexes(scope));
      views.add(new PgStatio(scope, "tables", Scope::tables));
      views.add(new PgStatio(scope, "indexes", Scope::indexes));
      views.add(new PgStatio(scope, "sequences", Scope::sequences));
    }
    for (String about :
        List.of("archiver", "bgwriter", "checkpointer", "recovery_prefetch", "wal")) {
      views.add(new NullRowView("pg_stat_" + about));
    }
    views.add(new PgStatDatabase());
    views.add(new PgStatDatabaseConflicts());
    views.add(new PgStatGssapi());
    views.add(new PgStatStatements());
    views.add(new PgStatStatementsInfo());
    views.add(new PgStats());
    views.add(new MassifStatements("massif_statements", null));
    views.add(new MassifStatements("massif_statements_5min", Duration.ofMinutes(5)));
    views.add(new MassifStatements("massif_statements_1h", Duration.ofHours(1)));
    views.add(new MassifStatements("massif_statements_24h", Duration.ofDays(1)));
    views.add(new MassifStatementTexts());
    views.add(new MassifJobs());
    return views;
  }

  /// A view of one row about a mechanism that MassifDB does not have. Tools expect the row; its
  /// figures are NULL.
  private static final class NullRowView extends ListedTable {
    NullRowView(String name) {
      super(name);
    }

    @Override
    public void fill(RowSet rows, DatabaseView database) {
      rows.add();
    }
  }
}
