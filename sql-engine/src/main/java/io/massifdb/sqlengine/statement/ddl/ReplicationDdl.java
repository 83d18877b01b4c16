package io.massifdb.sqlengine.statement.ddl;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableReplication;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.tree.Expression;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;

/// The checks of replication DDL that need the planner.
public final class ReplicationDdl {

  private ReplicationDdl() {}

  /// Refuses row filters that are not immutable.
  public static void check(
      CatalogSnapshot before, CatalogSnapshot after, StatementPlanner planner) {
    for (DescriptorChange change : after.changesSince(before)) {
      if (change.after() instanceof TableDescriptor table) {
        for (TableReplication.Membership each : table.properties().replication().memberships()) {
          String filter = each.filterSql();
          if (filter != null) {
            requireImmutable(planner.rowFilter(filter, table, after));
          }
        }
      }
    }
  }

  /// Many functions are marked stable only because they may format a date or time, so they count as
  /// mutable only with such an argument or with none.
  private static boolean isMutable(Expression.Call call) {
    return call.function().isVolatile()
        || (call.function().isGatewayOnly() && !isBuiltInVariant(call.function()))
        || (call.function().isStable()
            && (call.arguments().isEmpty()
                || call.arguments().stream().anyMatch(it -> it.type().kind().category() == 'D')));
  }

  private static boolean isBuiltInVariant(Function function) {
    return function.flags().contains(Function.Flag.ASCII_VARIANT)
        && function.origin() instanceof Function.Origin.BuiltIn;
  }

  private static void requireImmutable(Expression filter) {
    filter.children().forEach(ReplicationDdl::requireImmutable);
    if (filter instanceof Expression.Call call && isMutable(call)) {
      throw new SqlException(SqlState.FEATURE_NOT_SUPPORTED, "invalid publication WHERE expression")
          .withDetail("Mutable functions are not allowed.");
    }
  }
}
