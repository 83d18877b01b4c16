package io.massifdb.systemcatalog.statistics;

import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.Counter;
import io.massifdb.systemcatalog.state.StatementCost;
import io.massifdb.systemcatalog.state.StatisticsPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The functions whose names begin with `pg_stat_`.
public final class StatisticsFunctions {
  private static final String VOID = "";

  private static final Map<String, Counter> OF_RELATION =
      Map.of(
          "pg_stat_get_numscans", Counter.SCANS,
          "pg_stat_get_tuples_returned", Counter.READ,
          "pg_stat_get_tuples_fetched", Counter.FETCHED,
          "pg_stat_get_tuples_inserted", Counter.INSERTED,
          "pg_stat_get_tuples_updated", Counter.UPDATED,
          "pg_stat_get_tuples_deleted", Counter.DELETED,
          "pg_stat_get_mod_since_analyze", Counter.MODIFIED_SINCE_ANALYSIS);

  private static final Map<String, Counter> OF_DATABASE =
      Map.of(
          "pg_stat_get_db_numbackends", Counter.OPEN_SESSIONS,
          "pg_stat_get_db_xact_commit", Counter.COMMITS,
          "pg_stat_get_db_xact_rollback", Counter.ROLLBACKS,
          "pg_stat_get_db_deadlocks", Counter.DEADLOCKS);

  private StatisticsFunctions() {}

  public static @Nullable Object call(
      String function, List<@Nullable Object> arguments, DatabaseView database) {
    StatisticsPort statistics = database.state().statistics();
    long first = number(arguments, 0);
    if (function.contains("_reset")) {
      // A trigger's condition or a domain's check could else call it for any role.
      FunctionLibrary.functions(function).stream()
          .filter(it -> it.arguments().size() == arguments.size())
          .forEach(database.context().rights()::requireToCall);
    }
    switch (function) {
      case "pg_stat_reset" -> statistics.resetCounters(0);
      case "pg_stat_reset_single_table_counters" -> {
        if (database.relation(first).isPresent()) {
          statistics.resetCounters(first);
        }
      }
      case "pg_stat_statements_reset" ->
          statistics.resetStatements(
              new StatementCost.Key(first, number(arguments, 1), number(arguments, 2)));
      // Counts are visible at once, and each statement reads them anew.
      case "pg_stat_clear_snapshot", "pg_stat_force_next_flush" -> {}
      default -> {
        return figure(function, first, database);
      }
    }
    return VOID;
  }

  private static @Nullable Long figure(String function, long oid, DatabaseView database) {
    StatisticsPort statistics = database.state().statistics();
    Counter ofDatabase = OF_DATABASE.get(function);
    if (ofDatabase != null) {
      return statistics.databases(function).get(oid, ofDatabase);
    }
    Counter ofRelation = OF_RELATION.get(function);
    if (ofRelation != null) {
      return statistics.relations(function).get(oid, ofRelation);
    }
    return database
        .table(oid)
        .filter(table -> !table.isView())
        .map(database.state()::rowCounts)
        .map(rows -> function.equals("pg_stat_get_live_tuples") ? rows.live() : rows.dead())
        .orElse(null);
  }

  /// An argument that is left out is 0.
  private static long number(List<@Nullable Object> arguments, int index) {
    return index < arguments.size() && arguments.get(index) instanceof Number number
        ? number.longValue()
        : 0;
  }

  public static List<RecordValue> statements(boolean showText, DatabaseView database) {
    PgStatStatements view = new PgStatStatements();
    RowType type = view.relation().rowType();
    int query = type.fields().stream().map(RowType.Field::name).toList().indexOf("query");
    List<SqlType> types = type.fields().stream().map(RowType.Field::type).toList();
    List<RecordValue> records = new ArrayList<>();
    for (List<@Nullable Object> row : view.rows(database.context())) {
      if (!showText) {
        row.set(query, null);
      }
      records.add(new RecordValue(types, row));
    }
    return records;
  }
}
