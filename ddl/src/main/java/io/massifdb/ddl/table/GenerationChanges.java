package io.massifdb.ddl.table;

import static io.massifdb.ddl.DdlContext.column;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.column.ExpressionColumns;
import io.massifdb.ddl.column.GeneratedColumnRules;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Implements SET EXPRESSION and DROP EXPRESSION. The column keeps its id, so views, triggers and
/// policies that use it are not affected.
public final class GenerationChanges {
  private GenerationChanges() {}

  public static SchemaChange set(
      TableDescriptor table, AlterAction.SetExpression set, DdlContext context) {
    ColumnDescriptor old = column(table, set.column());
    if (!old.isGenerated()) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          describe(table, old) + " is not a generated column");
    }
    ColumnDescriptor column = old.withDefault(set.value().sql());
    GeneratedColumnRules.check(column, table.columns());
    TableDescriptor changed = table.withColumn(column.id(), _ -> column);
    if (column.isComputedOnRead()) {
      requireUnpublished(table, column);
      return ofVirtual(changed, column, context);
    }
    if (table.isPartitioned()) {
      return context.store(changed);
    }
    if (table.primary().uses(column.id())) {
      return SchemaChange.of(context.catalog().with(Truncation.renumbered(changed)))
          .with(new SchemaChange.Rewrite(table, Map.of(column.id(), set.value().sql())));
    }
    return withNewValues(changed, column, context)
        .with(new SchemaChange.NewDefault(table.id(), column.name(), ""));
  }

  /// Stores a table in which a virtual column has other values than before.
  static SchemaChange ofVirtual(
      TableDescriptor table, ColumnDescriptor column, DdlContext context) {
    return table.isPartitioned() ? context.store(table) : withNewValues(table, column, context);
  }

  /// Rebuilds the indexes that depend on the column, and asks for a check of its constraints.
  private static SchemaChange withNewValues(
      TableDescriptor old, ColumnDescriptor column, DdlContext context) {
    Predicate<ColumnDescriptor> affected =
        it -> {
          String sql = it.defaultSql();
          return it.isExpression() && sql != null && reads(sql, StoredText.ownColumns(sql), column);
        };
    TableDescriptor table = ExpressionColumns.madeVirtual(old, affected);
    SchemaChange change = ColumnTypeChange.reindexed(table, column.id(), column.id(), context);
    for (ColumnDescriptor expression : Each.filter(table.columns(), affected)) {
      CatalogSnapshot catalog = change.catalog();
      change =
          change.then(
              ColumnTypeChange.reindexed(
                  catalog.table(table.id()).orElseThrow(),
                  expression.id(),
                  expression.id(),
                  context.with(catalog)));
    }
    return change.with(new SchemaChange.NewExpression(table.id(), column.id()));
  }

  /// Whether a stored expression names the column, or may read it as a part of the whole row.
  static boolean reads(String sql, List<Integer> named, ColumnDescriptor column) {
    return named.contains(column.id())
        || (column.isGenerated() && sql.contains(StoredText.OWN_ROW));
  }

  /// A new expression would change which rows a filter lets through, and no consumer would learn of
  /// the rows that enter or leave.
  private static void requireUnpublished(TableDescriptor table, ColumnDescriptor column) {
    if (!table.properties().replication().memberships().isEmpty()) {
      throw unsupported(
          "ALTER TABLE / SET EXPRESSION is not supported for virtual generated columns in tables"
              + " that are part of a publication",
          table,
          column);
    }
  }

  public static SchemaChange drop(
      TableDescriptor table, AlterAction.DropExpression drop, DdlContext context) {
    ColumnDescriptor column = column(table, drop.column());
    if (column.isComputedOnRead()) {
      throw unsupported(
          "ALTER TABLE / DROP EXPRESSION is not supported for virtual generated columns",
          table,
          column);
    }
    if (!column.isGenerated()) {
      String text = describe(table, column) + " is not a stored generated column";
      if (drop.ifExists()) {
        return SchemaChange.nothing(context.catalog(), "00000", text + ", skipping");
      }
      throw new SqlException(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, text);
    }
    return context.store(
        table.withColumn(
            column.id(), it -> it.withDefault(null).withFilling(ColumnDescriptor.Filling.DEFAULT)));
  }

  private static SqlException unsupported(
      String message, TableDescriptor table, ColumnDescriptor column) {
    return new SqlException(SqlState.FEATURE_NOT_SUPPORTED, message)
        .withDetail(
            "Column \"%s\" of relation \"%s\" is a virtual generated column."
                .formatted(column.name(), table.name()));
  }

  private static String describe(TableDescriptor table, ColumnDescriptor column) {
    return "column \"%s\" of relation \"%s\"".formatted(column.name(), table.name());
  }
}
