package io.massifdb.ddl.declaration;

import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Tenancy;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.partition.TenantGroups;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.ignored.StorageParameter;
import io.massifdb.sqlfrontend.tree.Ddl;
import java.util.List;
import java.util.Map;

/// The storage parameters `tenant_group` and `local_reads`. Unlike those of PostgreSQL they have an
/// effect, so a wrong one is an error.
final class TenancyOptions {
  private TenancyOptions() {}

  /// Applies the parameters of a table that the change creates, once it has its place in a tree of
  /// partitions.
  ///
  /// @param context the context before the change
  static SchemaChange ofNew(SchemaChange change, Ddl.TableOptions options, DdlContext context) {
    SchemaChange result = change;
    for (TableDescriptor table : change.catalog().tablesChangedSince(context.catalog())) {
      if (context.catalog().table(table.id()).isEmpty()) {
        Map<String, String> parameters = options.parameters();
        result =
            result.then(localReads(table.id(), parameters, false, context.with(result.catalog())));
        String group = parameters.get(StorageParameter.TENANT_GROUP);
        DdlContext next = context.with(result.catalog());
        if (group == null) {
          result = result.then(defaultGroup(table.id(), next));
        } else if (!optsOut(group, table, next)) {
          result = result.then(setGroup(table.id(), group, next));
        }
      }
    }
    return result;
  }

  /// An empty name has a meaning only where the table would otherwise get the default group.
  private static boolean optsOut(String name, TableDescriptor table, DdlContext context) {
    return name.isEmpty()
        && !context.values().defaultTenantGroup().isEmpty()
        && mayJoinSet(table, context);
  }

  /// An index is stored and read as its table says.
  static void requireNoneFor(IndexDescriptor index, Map<String, String> options) {
    for (String name : options.keySet()) {
      if (StorageParameter.isOwn(name)) {
        throw new SqlException(
                SqlState.INVALID_PARAMETER_VALUE,
                "index \"%s\" cannot have parameter \"%s\"".formatted(index.name(), name))
            .withHint("Use it on the table. It then applies to the table's indexes too.");
      }
    }
  }

  /// Applies SET or RESET to a table as the change has left it.
  static SchemaChange alter(
      SchemaChange change,
      long tableId,
      Map<String, String> options,
      boolean reset,
      DdlContext context) {
    // The parser gives an option without a value the value `true`.
    if (reset
        && Each.any(
            options.keySet(),
            it -> StorageParameter.isOwn(it) && !"true".equals(options.get(it)))) {
      throw new SqlException(SqlState.SYNTAX_ERROR, "RESET must not include values for parameters");
    }
    SchemaChange result =
        change.then(localReads(tableId, options, reset, context.with(change.catalog())));
    String group = options.get(StorageParameter.TENANT_GROUP);
    if (group == null) {
      return result;
    }
    DdlContext next = context.with(result.catalog());
    return result.then(reset ? resetGroup(tableId, next) : setGroup(tableId, group, next));
  }

  private static SchemaChange setGroup(long tableId, String name, DdlContext context) {
    TableDescriptor old = context.catalog().table(tableId).orElseThrow();
    if (!mayJoinSet(old, context)) {
      throw refusedGroup("set", old, context);
    }
    TableDescriptor table =
        old.withTenancy(
            old.tenancy()
                .withGroupName(StorageParameter.groupName(StorageParameter.TENANT_GROUP, name)));
    TenantSets.requireFit(table, context.catalog());
    return regrouped(old, table, context);
  }

  /// Also takes a detached table out of its former group.
  private static SchemaChange resetGroup(long tableId, DdlContext context) {
    TableDescriptor old = context.catalog().table(tableId).orElseThrow();
    if (old.isPartition()) {
      throw refusedGroup("reset", old, context);
    }
    return regrouped(old, old.withTenancy(old.tenancy().withGroupName("")), context);
  }

  private static SqlException refusedGroup(String verb, TableDescriptor table, DdlContext context) {
    SqlException error =
        refused(verb, StorageParameter.TENANT_GROUP, table)
            .withDetail("Only a permanent partitioned table that is no partition can have it.");
    return table.isPartition()
        ? error.withHint(
            "A partition follows its root, so %s the parameter for \"%s\"."
                .formatted(verb, PartitionTree.lineage(context.catalog(), table).getLast().name()))
        : error;
  }

  private static SchemaChange regrouped(
      TableDescriptor old, TableDescriptor table, DdlContext context) {
    SchemaChange change = context.store(table);
    List<TableDescriptor> moving = TenantGroups.misplaced(change.catalog(), table);
    if (table.equals(old) && moving.isEmpty()) {
      return SchemaChange.of(context.catalog());
    }
    moving.forEach(context::requireOwner);
    return TenantSets.withNoticeOfOverlap(change, table, table.partitioning().partitions())
        .with(new SchemaChange.Regroup(table.id()));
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
        ? setGroup(tableId, name, context)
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
    // Turning it off is refused too, since that would not reach the partitions.
    if (table.isPartitioned() || isTemporary(table, context)) {
      SqlException error =
          refused(reset ? "reset" : "set", StorageParameter.LOCAL_READS, table)
              .withDetail("A partitioned or temporary table cannot have it.");
      throw isTemporary(table, context) ? error : error.withHint("Use it on each partition.");
    }
    Tenancy.LocalReads wanted = Tenancy.LocalReads.UNSET;
    if (!reset) {
      wanted =
          StorageParameter.truth(StorageParameter.LOCAL_READS, value)
              ? Tenancy.LocalReads.ON
              : Tenancy.LocalReads.OFF;
    }
    return TableDeclarations.stored(
        table, table.withTenancy(table.tenancy().withLocalReads(wanted)), context);
  }

  private static boolean isTemporary(TableDescriptor table, DdlContext context) {
    return CatalogNames.isTemporary(
        context.catalog().schema(table.schemaId()).orElseThrow().name());
  }

  private static SqlException refused(String verb, String parameter, TableDescriptor table) {
    return new SqlException(
        SqlState.INVALID_PARAMETER_VALUE,
        "cannot %s parameter \"%s\" for \"%s\"".formatted(verb, parameter, table.name()));
  }
}
