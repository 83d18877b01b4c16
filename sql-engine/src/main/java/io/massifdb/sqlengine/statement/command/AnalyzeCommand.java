package io.massifdb.sqlengine.statement.command;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.state.authorization.Authorizer;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;
import io.massifdb.sqlengine.state.statistics.StatisticsStore;
import io.massifdb.sqlengine.state.statistics.TableSampler;
import io.massifdb.sqlengine.state.vectorindex.VectorUpkeep;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.CatalogView;
import io.massifdb.sqlengine.transaction.TransactionLocks;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlengine.transaction.usage.NodeUsage;
import io.massifdb.sqlfrontend.tree.Utility;
import io.massifdb.sqllocks.lock.LockMode;
import io.massifdb.sqllocks.lock.LockName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Runs ANALYZE on the named tables, or on all tables of the database. It also brings their vector
/// indexes up to date.
public final class AnalyzeCommand {
  private final SessionContext session;
  private final StatementPlanner planner;
  private final StatisticsStore statistics;
  private final TableSampler sampler;
  private final VectorUpkeep vectors;
  private final NodeUsage usage;
  private final BlockStatus status;
  private final CatalogView catalogView;
  private final TransactionLocks locks;
  private final CatalogSnapshot catalog;

  public AnalyzeCommand(
      SessionContext session,
      StatementPlanner planner,
      StatisticsStore statistics,
      TableSampler sampler,
      VectorUpkeep vectors,
      NodeUsage usage,
      BlockStatus status,
      CatalogView catalogView,
      TransactionLocks locks) {
    this.session = session;
    this.planner = planner;
    this.statistics = statistics;
    this.sampler = sampler;
    this.vectors = vectors;
    this.usage = usage;
    this.status = status;
    this.catalogView = catalogView;
    this.locks = locks;
    this.catalog = catalogView.catalog();
  }

  /// Skips, with a warning, each table that the user may not analyze.
  public void run(Utility.Analyze analyze, ResultSink results) {
    List<TableDescriptor> tables = new ArrayList<>();
    Set<Long> named = new HashSet<>();
    for (SqlIdentifier name : analyze.tables()) {
      if (!isSystemTable(name)) {
        named.add(session.searchPath().table(name).id());
        TableDescriptor table = session.searchPath().table(name);
        tables.addAll(
            analyze.alone().contains(name)
                ? List.of(table)
                : PartitionTree.withDescendants(catalog, table));
      }
    }
    for (Utility.Analyze.Columns listed : analyze.columns()) {
      if (!isSystemTable(listed.table())) {
        TableDescriptor table = session.searchPath().table(listed.table());
        listed.names().forEach(it -> DdlContext.column(table, it));
      }
    }
    if (analyze.tables().isEmpty()) {
      tables.addAll(catalog.tables(session.databaseId()));
    }
    tables.removeIf(table -> table.isView() || table.isPartitioned());
    Rights rights = session.user().rights();
    List<Long> analyzed = new ArrayList<>();
    for (TableDescriptor table : tables) {
      if (!Authorizer.mayAnalyze(rights, table)) {
        results.notice("WARNING", "01000", Authorizer.skipping(table, analyze.vacuum()));
        continue;
      }
      int mark = locks.owner().mark();
      TableDescriptor locked =
          lock(
              table,
              analyze.skipsLocked(),
              reason -> {
                if (named.contains(table.id())) {
                  results.notice(
                      "WARNING",
                      "01000",
                      "skipping %s of \"%s\" --- %s"
                          .formatted(
                              analyze.vacuum() ? "vacuum" : "analyze", table.name(), reason));
                }
              });
      if (locked == null) {
        continue;
      }
      statistics.put(
          table.id(),
          sampler.sample(
              planner.indexedLayout(locked, catalogView.catalog()), session.interruption()::check));
      vectors.catchUp(locked, session.interruption()::check);
      analyzed.add(table.id());
      if (!status.inBlock()) {
        locks.owner().releaseTo(mark);
      }
    }
    usage.analyzed(analyzed, /* automatically= */ false);
  }

  /// Locks the table and returns its current version, or null if it is skipped.
  private @Nullable TableDescriptor lock(
      TableDescriptor table, boolean skipsLocked, Consumer<String> skipped) {
    try {
      var _ =
          locks.admit(
              List.of(LockName.object(table.id()).in(LockMode.SHARE_UPDATE_EXCLUSIVE)),
              !skipsLocked);
    } catch (SqlException e) {
      if (!skipsLocked || !e.state().equals(SqlState.LOCK_NOT_AVAILABLE)) {
        throw e;
      }
      skipped.accept("lock not available");
      return null;
    }
    TableDescriptor locked = catalogView.catalog().table(table.id()).orElse(null);
    if (locked == null) {
      skipped.accept("relation no longer exists");
    }
    return locked;
  }

  /// vacuumdb also names system tables. They are computed, so there is nothing to sample.
  private boolean isSystemTable(SqlIdentifier name) {
    List<String> parts = name.names;
    return name.isSimple()
        ? planner
            .systemTables()
            .relation(SystemSchemas.PG_CATALOG, name.getSimple(), catalog.postgresVersion())
            .filter(it ->
                !it.yields()
                    || CatalogNames.relation(
                            parts, catalog, session.databaseId(), session.searchPath().all())
                        .isEmpty())
            .isPresent()
        : planner
            .systemTables()
            .relation(parts.get(parts.size() - 2), parts.getLast(), catalog.postgresVersion())
            .isPresent();
  }
}
