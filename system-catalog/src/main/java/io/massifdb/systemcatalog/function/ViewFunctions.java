package io.massifdb.systemcatalog.function;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.PostgresListing;
import io.massifdb.expression.registry.PostgresSignature.Parameter;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.sqlfrontend.algebra.SystemColumn;
import io.massifdb.systemcatalog.SystemTables;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.SystemTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The functions over which PostgreSQL defines system views. Here each reads its view, and every
/// role may read these views.
final class ViewFunctions {
  private static final Map<String, String> VIEWS =
      Map.of(
          "pg_available_extension_versions", "pg_available_extension_versions",
          "pg_available_extensions", "pg_available_extensions",
          "pg_cursor", "pg_cursors",
          "pg_get_replication_slots", "pg_replication_slots",
          "pg_get_wait_events", "pg_wait_events",
          "pg_lock_status", "pg_locks",
          "pg_prepared_statement", "pg_prepared_statements",
          "pg_show_all_settings", "pg_settings",
          "pg_timezone_abbrevs", "pg_timezone_abbrevs");

  private ViewFunctions() {}

  static boolean includes(String function) {
    return VIEWS.containsKey(function);
  }

  static List<RecordValue> rows(String function, DatabaseView database) {
    SystemTable view =
        SystemTables.standard().findInPgCatalog(requireNonNull(VIEWS.get(function))).orElseThrow();
    List<String> columns = Each.map(view.columns(), SystemColumn::name);
    List<Parameter> outputs = PostgresListing.functions(function).getFirst().outputs();
    List<SqlType> types =
        Each.map(outputs, it -> requireNonNull(SqlType.fromOid((int) it.type(), -1)));
    List<Integer> places = Each.map(outputs, it -> columns.indexOf(it.name()));
    List<RecordValue> records = new ArrayList<>();
    for (List<@Nullable Object> row : view.rows(database.context())) {
      List<@Nullable Object> values = new ArrayList<>();
      places.forEach(place -> values.add(row.get(place)));
      records.add(new RecordValue(types, values));
    }
    return records;
  }
}
