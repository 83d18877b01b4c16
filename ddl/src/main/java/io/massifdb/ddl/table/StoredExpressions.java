package io.massifdb.ddl.table;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.CheckConstraint;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.Names;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.validate.RowValues;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * Defaults, generated columns and checks are kept as text: what is wrong with one is said when it
 * is defined, not when a row is written.
 */
public final class StoredExpressions {
  private StoredExpressions() {}

  /**
   * @param planner plans a statement under the new catalog, or throws
   */
  public static void check(CatalogSnapshot before, DdlContext after, Consumer<String> planner) {
    for (TableDescriptor table : after.catalog().tables(after.databaseId())) {
      TableDescriptor old = before.table(table.id()).orElse(null);
      if (table.kind() == TableDescriptor.Kind.TABLE
          && (old == null || old.version() != table.version())) {
        try {
          check(old, table, after, planner);
        } catch (SqlException e) {

          // A dump has the names of types as they were written, and is restored without a search
          // path.
          if (!e.state().equals(SqlState.UNDEFINED_OBJECT)) {
            throw e.withPosition(0);
          }
        }
      }
    }
  }

  private static void check(
      @Nullable TableDescriptor old,
      TableDescriptor table,
      DdlContext context,
      Consumer<String> planner) {
    String name = Names.qualified(table, context.catalog());
    List<String> assignments = new ArrayList<>();
    for (ColumnDescriptor column : table.visibleColumns()) {
      String sql = column.defaultSql();
      if (sql != null && (old == null || !old.columns().contains(column))) {
        checkDefault(column, sql, table, context);
        assignments.add(Names.quoted(column.name()) + " = DEFAULT");
      }
    }
    for (CheckConstraint check : table.checks()) {
      if (old == null || !old.checks().contains(check)) {
        RowValues.require(
            SqlParser.parseExpression(check.expressionSql()).node(), "check constraints");
        planner.accept("SELECT 1 FROM " + name + " WHERE " + check.expressionSql());
      }
    }
    if (table.columns().stream()
        .anyMatch(it ->
            it.hidden() && it.isGenerated() && (old == null || !old.columns().contains(it)))) {
      planner.accept("INSERT INTO " + name + " DEFAULT VALUES");
    }
    if (!assignments.isEmpty()) {
      planner.accept("UPDATE " + name + " SET " + String.join(", ", assignments));
    }
  }

  private static void checkDefault(
      ColumnDescriptor column, String sql, TableDescriptor table, DdlContext context) {
    SqlNode value = SqlParser.parseExpression(sql).node();
    if (!column.isGenerated() && !TableDefinition.columnsIn(value, table.columns()).isEmpty()) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "cannot use column reference in DEFAULT expression");
    }
    RowValues.require(
        value, column.isGenerated() ? "column generation expressions" : "DEFAULT expressions");
    if (value instanceof SqlCharStringLiteral
        && column.type().user() == null
        && !column.type().isArray()
        && !column.type().kind().isRegistered()) {
      var _ = context.values().text(sql, column.type().asRead());
    }
  }
}
