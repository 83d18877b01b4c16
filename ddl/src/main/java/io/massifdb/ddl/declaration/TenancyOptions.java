package io.massifdb.ddl.declaration;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Tenancy;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.partition.TenantGroups;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.ignored.Ignored;
import io.massifdb.expression.ignored.StorageParameter;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.sqlfrontend.tree.Ddl;
import java.util.List;
import java.util.Map;

/// The storage parameters that only MassifDB has. Unlike the others they have an effect, so a wrong
/// one is an error.
public final class TenancyOptions {
  private TenancyOptions() {}

  /// Applies the parameters of a table that the change creates, once it has its place in a tree of
  /// partitions.
  ///
  /// @param context the context before the change
  public static SchemaChange ofNew(
      SchemaChange change, Ddl.TableOptions options, DdlContext context) {
    SchemaChange result = change;
    for (TableDescriptor table : change.catalog().tablesChangedSince(context.catalog())) {
      if (context.catalog().table(table.id()).isEmpty()) {
        result = alter(result, table.id(), options.parameters(), false, context);
        if (!options.parameters().containsKey(StorageParameter.TENANT_GROUP)) {
          result = result.then(defaultGroup(table.id(), context.with(result.catalog())));
        }
      }
    }
    return result;
  }

  /// Applies SET or RESET to a table as the change has left it.
  static SchemaChange alter(
      SchemaChange change,
      long tableId,
      Map<String, String> options,
      boolean reset,
      DdlContext context) {
    SchemaChange result =
        change.then(localReads(tableId, options, reset, context.with(change.catalog())));
    String group = options.get(StorageParameter.TENANT_GROUP);
    return group == null
        ? result
        : result.then(tenantGroup(tableId, reset ? "" : group, context.with(result.catalog())));
  }

  /// @param name empty for none, which also takes a detached table out of its former group
  private static SchemaChange tenantGroup(long tableId, String name, DdlContext context) {
    TableDescriptor old = context.catalog().table(tableId).orElseThrow();
    TableDescriptor table = old.withTenancy(old.tenancy().withGroupName(name));
    if (!name.isEmpty()) {
      if (!context.values().isActive(FormatFeature.TENANT_GROUPS)) {
        return notKept(StorageParameter.TENANT_GROUP, context);
      }
      if (!mayJoinSet(table, context)) {
        throw refused(StorageParameter.TENANT_GROUP, table)
            .withDetail("Only a permanent partitioned table that is no partition can have it.");
      }
      TenantSets.requireFit(table, context.catalog());
    }
    SchemaChange change = context.store(table);
    List<TableDescriptor> moving = TenantGroups.misplaced(change.catalog(), table);
    if (table.equals(old) && moving.isEmpty()) {
      return SchemaChange.of(context.catalog());
    }
    moving.forEach(context::requireOwner);
    return TenantSets.withNoticeOfOverlap(change, table, table.partitioning().partitions())
        .with(new SchemaChange.Regroup(tableId));
  }

  /// A table that the setting does not suit gets only a notice, since the statements of a dump
  /// cannot say which tables are meant.
  private static SchemaChange defaultGroup(long tableId, DdlContext context) {
    String name = context.values().defaultTenantGroup();
    TableDescriptor table = context.catalog().table(tableId).orElseThrow();
    if (name.isEmpty() || !mayJoinSet(table, context)) {
      return SchemaChange.of(context.catalog());
    }
    String reason =
        TenantSets.whyNotByDefault(
            table.withTenancy(table.tenancy().withGroupName(name)), context.catalog());
    return reason == null
        ? tenantGroup(tableId, name, context)
        : SchemaChange.of(context.catalog())
            .with(
                new SchemaChange.Notice(
                    "00000",
                    "table \"%s\" does not join tenant group \"%s\"".formatted(table.name(), name),
                    reason));
  }

  private static boolean mayJoinSet(TableDescriptor table, DdlContext context) {
    return table.isPartitioned()
        && table.partitioning().boundingId() == 0
        && !isTemporary(table, context);
  }

  private static SchemaChange localReads(
      long tableId, Map<String, String> options, boolean reset, DdlContext context) {
    String value = options.get(StorageParameter.LOCAL_READS);
    if (value == null) {
      return SchemaChange.of(context.catalog());
    }
    TableDescriptor table = context.catalog().table(tableId).orElseThrow();
    Tenancy.LocalReads wanted = Tenancy.LocalReads.UNSET;
    if (!reset) {
      if (!context.values().isActive(FormatFeature.LOCAL_READS)) {
        return notKept(StorageParameter.LOCAL_READS, context);
      }
      wanted =
          StorageParameter.truth(StorageParameter.LOCAL_READS, value)
              ? Tenancy.LocalReads.ON
              : Tenancy.LocalReads.OFF;
    }
    if (wanted == Tenancy.LocalReads.ON && (table.isPartitioned() || isTemporary(table, context))) {
      throw refused(StorageParameter.LOCAL_READS, table)
          .withDetail("A partitioned or temporary table cannot have it.");
    }
    return TableDeclarations.stored(
        table, table.withTenancy(table.tenancy().withLocalReads(wanted)), context);
  }

  private static boolean isTemporary(TableDescriptor table, DdlContext context) {
    return CatalogNames.isTemporary(
        context.catalog().schema(table.schemaId()).orElseThrow().name());
  }

  private static SqlException refused(String parameter, TableDescriptor table) {
    return new SqlException(
        SqlState.INVALID_PARAMETER_VALUE,
        "cannot set parameter \"%s\" for \"%s\"".formatted(parameter, table.name()));
  }

  /// The previous release accepts any parameter with a warning, so the statement must not fail
  /// during an upgrade.
  private static SchemaChange notKept(String parameter, DdlContext context) {
    return SchemaChange.of(context.catalog())
        .with(
            new SchemaChange.Notice(
                SqlState.WARNING.code(),
                "storage parameter \"" + parameter + "\" is not kept",
                Ignored.NOT_FINALIZED.reason()));
  }
}
