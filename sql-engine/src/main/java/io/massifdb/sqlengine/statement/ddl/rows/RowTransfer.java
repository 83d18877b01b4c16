package io.massifdb.sqlengine.statement.ddl.rows;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableTriggers;
import io.massifdb.ddl.Names;
import io.massifdb.execution.ResultCursor;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.execution.TableLoad;
import io.massifdb.sqlengine.state.authorization.RunAs;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Copies a table's rows from one primary index to another. Both descriptors have one table id, so
/// no statement can name both: a query under one catalog feeds an INSERT under another.
final class RowTransfer {
  private final PlanExecutor executor;
  private final List<String> names = new ArrayList<>();
  private final List<String> selected = new ArrayList<>();
  private final List<String> inserted = new ArrayList<>();

  RowTransfer(PlanExecutor executor) {
    this.executor = executor;
  }

  /// Says where a target column gets its values. Columns that are not named get their defaults.
  ///
  /// @param value SQL expression over the source row
  void set(String column, String value) {
    names.add(Names.quoted(column));
    if (SqlParser.parseExpression(value).node() instanceof Expr.Literal) {
      // A literal takes its type from the target column; the query would make it text.
      inserted.add(value);
    } else {
      selected.add("(" + value + ")");
      inserted.add("$" + selected.size());
    }
  }

  /// The caller validates checks and foreign keys, since old rows may break NOT VALID ones.
  void run(
      RunAs role,
      CatalogSnapshot sourceCatalog,
      TableDescriptor source,
      CatalogSnapshot targetCatalog,
      TableDescriptor target) {
    PlannedStatement query =
        executor
            .plans()
            .under(
                sourceCatalog.with(source),
                "SELECT %s FROM %s"
                    .formatted(
                        selected.isEmpty() ? "1" : String.join(", ", selected),
                        Names.ownRows(source, sourceCatalog)));
    List<@Nullable SqlType> types = new ArrayList<>();
    DdlValues.storable(query.types()).stream()
        .limit(selected.size())
        .forEach(type -> types.add(type.withoutModifiers()));
    String sql =
        names.isEmpty()
            ? "INSERT INTO " + Names.qualified(target, targetCatalog) + " DEFAULT VALUES"
            : "INSERT INTO %s (%s) OVERRIDING SYSTEM VALUE VALUES (%s)"
                .formatted(
                    Names.qualified(target, targetCatalog),
                    String.join(", ", names),
                    String.join(", ", inserted));
    CatalogSnapshot unchecked =
        targetCatalog.with(
            withNullableVirtuals(target)
                .withoutUnvalidatedNotNulls()
                .withChecks(List.of())
                .withForeignKeys(List.of())
                .withTriggers(TableTriggers.NONE));
    PlannedStatement insert = executor.plans().under(unchecked, sql, types);
    executor.internal().run(role, evaluation -> copy(query, insert, evaluation));
  }

  /// NOT NULL on a virtual generated column is one of the checks.
  static TableDescriptor withNullableVirtuals(TableDescriptor table) {
    return table.withColumns(
        Each.map(table.columns(), it -> it.isComputedOnRead() ? it.withNullable(true) : it));
  }

  private void copy(PlannedStatement query, PlannedStatement insert, EvaluationContext evaluation) {
    try (TableLoad load = new TableLoad(executor, insert.withBatchedWrites());
        ResultCursor rows = executor.open(query, evaluation, /* guards= */ true)) {
      for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
        load.add(batch);
      }
      var _ = load.finish();
    }
  }
}
