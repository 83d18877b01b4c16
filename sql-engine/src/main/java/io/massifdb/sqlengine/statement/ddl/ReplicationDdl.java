package io.massifdb.sqlengine.statement.ddl;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableReplication;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.cluster.version.ClusterVersion;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;
import io.massifdb.sqlfrontend.deparse.DefinitionTree;
import io.massifdb.sqlfrontend.tree.Expr;
import org.jspecify.annotations.Nullable;

/// The checks of replication DDL that need the cluster's format version or the planner.
public final class ReplicationDdl {

  private ReplicationDdl() {}

  /// Refuses definitions that older nodes could not read, and row filters that are not immutable.
  public static void check(
      CatalogSnapshot before,
      CatalogSnapshot after,
      StatementPlanner planner,
      ClusterVersion version) {
    for (DescriptorChange change : after.changesSince(before)) {
      String feature =
          version.isActive(FormatFeature.CHANGE_STREAMS) ? null : newFeature(change.after());
      if (feature != null) {
        version.require(FormatFeature.CHANGE_STREAMS, feature);
      }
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

  private static @Nullable String newFeature(@Nullable Descriptor descriptor) {
    return switch (descriptor) {
      case DatabaseDescriptor it when !it.publications().isEmpty() -> "CREATE PUBLICATION";
      case RoleDescriptor it when it.replication() -> "the role attribute REPLICATION";
      case TableDescriptor it when !it.properties().replication().equals(TableReplication.NONE) ->
          "REPLICA IDENTITY";
      case Relation it when usesLsn(it) -> "type pg_lsn";
      case null, default -> null;
    };
  }

  private static boolean usesLsn(Relation relation) {
    return Definition.of(relation).stream()
            .anyMatch(it ->
                DefinitionTree.any(
                    it, node -> node instanceof Expr.Cast cast && usesLsn(cast.type())))
        || (relation instanceof TypeDescriptor type && usesLsn(type.type()))
        || (relation instanceof TableDescriptor table
            && table.columns().stream().anyMatch(it -> usesLsn(it.type())));
  }

  private static boolean usesLsn(SqlType type) {
    RowType row = type.row();
    return type.kind() == TypeKind.PG_LSN
        || (type.kind() == TypeKind.ARRAY && usesLsn(type.elementType()))
        || (row != null && row.fields().stream().anyMatch(it -> usesLsn(it.type())));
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
