package io.massifdb.server.session;

import io.massifdb.execution.ResultCursor;
import io.massifdb.expression.Batch;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.SqlType;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.server.schema.Names;
import io.massifdb.server.schema.SchemaChange;
import io.massifdb.sqlfrontend.catalog.CatalogSnapshot;
import io.massifdb.sqlfrontend.catalog.ColumnDescriptor;
import io.massifdb.sqlfrontend.catalog.ColumnDescriptor.Filling;
import io.massifdb.sqlfrontend.catalog.TableDescriptor;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the rows of a table whose key changes, inside the transaction of the change. The old and
 * the new table have one id, so no statement can name both: a query under the old catalog feeds an
 * INSERT under the new one.
 */
record RowRewrite(StatementRunner statements, SchemaChange.Rewrite rewrite) {
  /** What else computes rows would read columns that the rewritten ones no longer have. */
  static void requireAlone(SchemaChange change) {
    boolean others =
        change.rewrites().size() > 1
            || !change.newValues().isEmpty()
            || !change.newDefaults().isEmpty()
            || !change.newIndexes().isEmpty();
    if (!change.rewrites().isEmpty() && others) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "a change of the primary key must be in a statement of its own");
    }
  }

  void run(CatalogSnapshot before, CatalogSnapshot after) {
    TableDescriptor old = rewrite.old();
    TableDescriptor table = after.table(old.id()).orElseThrow();
    List<String> names = new ArrayList<>();
    List<String> values = new ArrayList<>();
    List<String> parameters = new ArrayList<>();
    for (ColumnDescriptor column : written(table, old)) {
      String value = rewrite.values().get(column.id());
      String oldName = Names.quoted(old.column(column.id()).name());
      names.add(Names.quoted(column.name()));
      values.add(value == null ? oldName : "(" + value + ")");
      parameters.add("$" + names.size());
    }
    CatalogSnapshot source = before.with(old);
    PlannedStatement query =
        statements
            .plans()
            .under(
                source,
                "SELECT %s FROM %s"
                    .formatted(String.join(", ", values), Names.qualified(old, source)));
    List<@Nullable SqlType> types = new ArrayList<>();
    SchemaRunner.storable(query.types()).forEach(type -> types.add(type.withoutModifiers()));
    CatalogSnapshot target = after.with(table.withForeignKeys(List.of()));
    String sql =
        "INSERT INTO %s (%s) OVERRIDING SYSTEM VALUE VALUES (%s)"
            .formatted(
                Names.qualified(table, target),
                String.join(", ", names),
                String.join(", ", parameters));
    PhysicalPlan insert = statements.plans().under(target, sql, types).plan();
    try (TableLoad load = new TableLoad(statements, (PhysicalPlan.Insert) insert);
        ResultCursor rows =
            statements.open(query, statements.evaluation(List.of()), /* guards= */ true)) {
      for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
        load.add(batch);
      }
      var _ = load.finish();
    }
  }

  /** The columns that both have and that are not computed. */
  private static List<ColumnDescriptor> written(TableDescriptor to, TableDescriptor from) {
    return to.visibleColumns().stream()
        .filter(column -> column.filling() != Filling.GENERATED)
        .filter(column -> from.findColumn(column.id()).isPresent())
        .toList();
  }
}
