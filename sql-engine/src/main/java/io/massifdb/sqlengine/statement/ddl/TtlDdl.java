package io.massifdb.sqlengine.statement.ddl;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.RowTtl;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.declaration.TtlOptions;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;

/// Checks the TTLs of the tables that any DDL has changed. A change of a column's type or an ATTACH
/// PARTITION can break one too.
final class TtlDdl {
  private TtlDdl() {}

  /// Returns the change, with a notice for each table whose rows begin to expire by a parent's TTL.
  static SchemaChange checked(
      SchemaChange change, CatalogSnapshot before, StatementPlanner planner) {
    SchemaChange result = change;
    CatalogSnapshot after = change.catalog();
    for (TableDescriptor table : after.tablesChangedSince(before)) {
      TableDescriptor old = before.table(table.id()).orElse(null);
      RowTtl ttl = table.ttl();
      boolean attached = old != null && !old.isPartition() && table.isPartition();
      if (attached || (ttl != null && (old == null || old.ttl() == null))) {
        TtlOptions.requireNotNested(table, after);
      }
      if (ttl != null && (old == null || !isSameExpression(old, table))) {
        requireTime(planner.expiration(ttl.expressionSql(), table, after));
      }
      TableDescriptor holder = attached ? PartitionTree.ttlHolder(after, table).orElse(null) : null;
      if (holder != null && ttl == null) {
        result =
            result.with(
                new SchemaChange.Notice(
                    "00000",
                    "the rows of \"%s\" now expire by the TTL of \"%s\""
                        .formatted(table.name(), holder.name())));
      }
    }
    return result;
  }

  private static boolean isSameExpression(TableDescriptor old, TableDescriptor table) {
    return old.ttl() != null
        && Definition.ttlOf(old).text().equals(Definition.ttlOf(table).text())
        && old.columns().equals(table.columns());
  }

  private static void requireTime(Expression expiration) {
    SqlType type = expiration.type().base();
    if (type.kind() != TypeKind.TIMESTAMPTZ) {
      SqlException error =
          new SqlException(
              SqlState.DATATYPE_MISMATCH,
              "%s must be of type timestamp with time zone, not %s"
                  .formatted(RowTtl.EXPRESSION, type.displayName()));
      throw type.kind() == TypeKind.TIMESTAMP || type.kind() == TypeKind.DATE
          ? error.withHint("Name the time zone, as in column::timestamp AT TIME ZONE 'UTC'.")
          : error;
    }
    if (ExpressionTree.any(
        expiration, it -> it instanceof Expression.Call call && call.function().isVolatile())) {
      throw new SqlException(
          SqlState.INVALID_OBJECT_DEFINITION,
          "functions in " + RowTtl.EXPRESSION + " must be marked IMMUTABLE or STABLE");
    }
  }
}
