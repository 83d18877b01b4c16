package io.massifdb.systemcatalog.statistics;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.StatementCost;
import io.massifdb.systemcatalog.state.StatisticsPort;
import io.massifdb.systemcatalog.state.StatisticsPort.Detail;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `massif_internal.massif_statements`: `pg_stat_statements` plus failed runs, time by kind of
/// wait, and the plan. Its variants, such as `massif_statements_1h`, cover a recent period.
final class MassifStatements extends ListedTable {
  private final @Nullable Duration period;

  /// @param period null for all runs since the last reset
  MassifStatements(String name, @Nullable Duration period) {
    super(SystemSchemas.MASSIF_INTERNAL, name);
    this.period = period;
  }

  private List<StatementCost> costs(StatisticsPort statistics, boolean withPlans) {
    Detail detail = withPlans ? Detail.ENTRIES_AND_PLANS : Detail.ENTRIES;
    return period == null
        ? statistics.statements(name(), detail).entries()
        : statistics.recentStatements(name(), period, withPlans);
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    Rights rights = database.context().rights();
    CatalogSnapshot catalog = database.catalog();
    for (StatementCost cost : costs(database.state().statistics(), rows.isWanted("plan"))) {
      if (cost.whole().count() == 0) {
        continue;
      }
      PgStatStatements.addRow(rows, cost, rights)
          .set(
              "user_name",
              catalog.role(cost.key().userId()).map(RoleDescriptor::name).orElse(cost.user()))
          .set(
              "database_name",
              catalog.database(cost.key().databaseId()).map(DatabaseDescriptor::name).orElse(null))
          .set("errors", cost.totals().errors())
          .set("retries", cost.totals().retries())
          .set("total_time", cost.whole().total())
          .set("mean_time", cost.whole().mean())
          .set("max_time", cost.whole().max())
          .set("lock_time", cost.totals().lockNanos() / 1e6)
          .set("consensus_time", cost.totals().consensusNanos() / 1e6)
          .set("oracle_time", cost.totals().oracleNanos() / 1e6)
          .set("last_run", cost.lastRunMicros())
          .set("last_error", cost.lastError())
          .set("nodes", ArrayValue.of(SqlType.INT8, cost.nodes()))
          .set("plan", PgStatStatements.isVisible(cost.key(), rights) ? cost.plan() : null);
    }
  }
}
