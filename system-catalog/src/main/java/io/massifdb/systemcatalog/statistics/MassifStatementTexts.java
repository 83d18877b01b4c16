package io.massifdb.systemcatalog.statistics;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.StatisticsPort.FullText;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `massif_internal.massif_statement_texts`: the full text of the statements that
/// `pg_stat_statements` shortens, as far as the role may see them there.
final class MassifStatementTexts extends ListedTable {
  MassifStatementTexts() {
    super(SystemSchemas.MASSIF_INTERNAL, "massif_statement_texts");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (FullText text : database.state().statistics().fullTexts(name())) {
      if (PgStatStatements.isVisible(text.key(), database.context().rights())) {
        rows.add()
            .set("userid", text.key().userId())
            .set("dbid", text.key().databaseId())
            .set("queryid", text.key().queryId())
            .set("query", text.query());
      }
    }
  }
}
