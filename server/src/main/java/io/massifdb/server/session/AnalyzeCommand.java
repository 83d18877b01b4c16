package io.massifdb.server.session;

import io.massifdb.server.authorization.Authorizer;
import io.massifdb.sqlfrontend.catalog.CatalogSnapshot;
import io.massifdb.sqlfrontend.catalog.Rights;
import io.massifdb.sqlfrontend.catalog.SystemSchemas;
import io.massifdb.sqlfrontend.catalog.TableDescriptor;
import io.massifdb.sqlfrontend.parser.Statement;
import io.massifdb.sqlfrontend.protocol.MessageWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;

/** ANALYZE: looks at tables now, of all when none is named. */
final class AnalyzeCommand {
  private final Session session;
  private final SqlServices services;
  private final SessionTransaction transaction;
  private final CatalogSnapshot catalog;

  AnalyzeCommand(Session session, SqlServices services, SessionTransaction transaction) {
    this.session = session;
    this.services = services;
    this.transaction = transaction;
    this.catalog = transaction.catalog();
  }

  /**
   * Skips, with a warning, the tables that belong neither to the user nor to the user's database.
   */
  void run(Statement.Analyze analyze, MessageWriter writer) {
    List<TableDescriptor> tables = new ArrayList<>();
    for (SqlIdentifier name : analyze.tables()) {
      if (!isSystemTable(name)) {
        tables.add(session.searchPath().table(name));
      }
    }
    if (analyze.tables().isEmpty()) {
      tables.addAll(catalog.tables(session.databaseId()));
    }
    tables.removeIf(TableDescriptor::isView);
    Rights rights = session.rights();
    for (TableDescriptor table : tables) {
      if (!Authorizer.mayAnalyze(rights, table)) {
        writer.notice(
            "WARNING",
            "01000",
            "skipping \"" + table.name() + "\" --- only table or database owner can analyze it");
        continue;
      }
      transaction.touch(Set.of(table.id()), session::checkCancelled);
      services
          .statistics()
          .put(table.id(), services.sampler().sample(table, session::checkCancelled));
    }
  }

  /** vacuumdb names these too. They are computed, so there is nothing to sample. */
  private boolean isSystemTable(SqlIdentifier name) {
    List<String> parts = name.names;
    return name.isSimple()
        ? services
            .planner()
            .systemTables()
            .find(SystemSchemas.PG_CATALOG, name.getSimple())
            .isPresent()
        : services
            .planner()
            .systemTables()
            .find(parts.get(parts.size() - 2), parts.getLast())
            .isPresent();
  }
}
