package io.massifdb.sqlengine.statistics;

import io.massifdb.catalog.CatalogNames;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.ddl.lock.LockMode;
import io.massifdb.ddl.lock.LockName;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.sqlengine.authorization.Authorizer;
import io.massifdb.sqlengine.session.SessionContext;
import io.massifdb.sqlengine.session.SqlServices;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;

/** ANALYZE: looks at tables now, of all when none is named. */
public final class AnalyzeCommand {
  private final SessionContext session;
  private final SqlServices services;
  private final SessionTransaction transaction;
  private final CatalogSnapshot catalog;

  public AnalyzeCommand(
      SessionContext session, SqlServices services, SessionTransaction transaction) {
    this.session = session;
    this.services = services;
    this.transaction = transaction;
    this.catalog = transaction.catalog();
  }

  /**
   * Skips, with a warning, the tables that belong neither to the user nor to the user's database.
   */
  public void run(Statement.Analyze analyze, MessageWriter writer) {
    List<TableDescriptor> tables = new ArrayList<>();
    for (SqlIdentifier name : analyze.tables()) {
      if (!isSystemTable(name)) {
        tables.addAll(PartitionTree.subtree(catalog, session.searchPath().table(name)));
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
        writer.notice(
            "WARNING",
            "01000",
            "skipping \"" + table.name() + "\" --- only table or database owner can analyze it");
        continue;
      }
      int mark = transaction.locks().owner().mark();
      var _ =
          transaction
              .locks()
              .admit(
                  List.of(LockName.object(table.id()).in(LockMode.SHARE_UPDATE_EXCLUSIVE)), true);
      TableDescriptor locked = transaction.catalog().table(table.id()).orElse(null);
      if (locked == null) {
        continue;
      }
      services
          .statistics()
          .put(
              table.id(),
              services
                  .sampler()
                  .sample(
                      services.planner().indexedLayout(locked, transaction.catalog()),
                      session.interruption()::check));
      analyzed.add(table.id());
      if (!transaction.inBlock()) {
        transaction.locks().owner().releaseTo(mark);
      }
    }
    services.usage().analyzed(analyzed, /* automatically= */ false);
  }

  /** vacuumdb names these too. They are computed, so there is nothing to sample. */
  private boolean isSystemTable(SqlIdentifier name) {
    List<String> parts = name.names;
    return name.isSimple()
        ? services
            .planner()
            .systemTables()
            .find(SystemSchemas.PG_CATALOG, name.getSimple())
            .filter(it ->
                !it.yields()
                    || CatalogNames.relation(
                            parts, catalog, session.databaseId(), session.searchPath().all())
                        .isEmpty())
            .isPresent()
        : services
            .planner()
            .systemTables()
            .find(parts.get(parts.size() - 2), parts.getLast())
            .isPresent();
  }
}
