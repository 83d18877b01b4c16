package io.massifdb.systemcatalog.statistics;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.state.Counter;
import io.massifdb.systemcatalog.state.Counts;
import io.massifdb.systemcatalog.state.SystemState;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// `pg_stat_all_tables` and its `sys` and `user` variants. System tables are computed, so they have
/// no counts.
final class PgStatTables extends ListedTable {
  private final Scope scope;

  PgStatTables(Scope scope) {
    super(scope.view("pg_stat", "tables"));
    this.scope = scope;
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    boolean measures = rows.isWanted("n_live_tup") || rows.isWanted("n_dead_tup");
    for (RelationView relation : scope.tables(database)) {
      RowSet.Row row = Scope.addRow(rows, relation);
      TableDescriptor table = relation.table();
      if (table == null) {
        continue;
      }
      Counts counts = database.state().statistics().relations(name());
      long oid = table.id();
      setAccesses(row, table, counts)
          .set("last_seq_scan", counts.moment(oid, Counter.LAST_SCAN))
          .set("last_idx_scan", lastIndexScan(table, counts))
          .set("n_mod_since_analyze", counts.get(oid, Counter.MODIFIED_SINCE_ANALYSIS))
          .set("last_analyze", counts.moment(oid, Counter.LAST_ANALYSIS))
          .set("last_autoanalyze", counts.moment(oid, Counter.LAST_AUTOMATIC_ANALYSIS))
          .set("analyze_count", counts.get(oid, Counter.ANALYSES))
          .set("autoanalyze_count", counts.get(oid, Counter.AUTOMATIC_ANALYSES));
      measures = measures && measure(row, table, database.state());
    }
  }

  /// Returns false if a range is unavailable. The caller then stops measuring, because each further
  /// unavailable range would cost a wait.
  private boolean measure(RowSet.Row row, TableDescriptor table, SystemState state) {
    try {
      SystemState.RowCounts stored = state.rowCounts(table);
      if (stored != null) {
        row.set("n_live_tup", stored.live()).set("n_dead_tup", stored.dead());
      }
      return true;
    } catch (SqlException e) {
      if (!e.state().equals(SqlState.CANNOT_CONNECT_NOW)) {
        throw e;
      }
      state.warnIncomplete(
          name(),
          "rows are not counted from \"" + table.name() + "\" on, whose ranges did not answer");
      return false;
    }
  }

  static RowSet.Row setAccesses(RowSet.Row row, TableDescriptor table, Counts counts) {
    long oid = table.id();
    return row.set("seq_scan", counts.get(oid, Counter.SCANS))
        .set("seq_tup_read", counts.get(oid, Counter.READ))
        .set("idx_scan", ofIndexes(table, counts, Counter.SCANS))
        .set("idx_tup_fetch", ofIndexes(table, counts, Counter.FETCHED))
        .set("n_tup_ins", counts.get(oid, Counter.INSERTED))
        .set("n_tup_upd", counts.get(oid, Counter.UPDATED))
        .set("n_tup_del", counts.get(oid, Counter.DELETED));
  }

  private static @Nullable Long lastIndexScan(TableDescriptor table, Counts counts) {
    return DatabaseView.indexes(table).stream()
        .flatMap(it -> Stream.ofNullable(counts.moment(it.index().oid(), Counter.LAST_SCAN)))
        .reduce(Math::max)
        .orElse(null);
  }

  /// Null for a table without indexes, as in PostgreSQL.
  private static @Nullable Long ofIndexes(TableDescriptor table, Counts counts, Counter counter) {
    return DatabaseView.indexes(table).stream()
        .map(it -> counts.get(it.index().oid(), counter))
        .reduce(Long::sum)
        .orElse(null);
  }
}
