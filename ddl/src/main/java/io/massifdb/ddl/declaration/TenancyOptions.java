package io.massifdb.ddl.declaration;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Tenancy;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.ignored.Ignored;
import io.massifdb.expression.ignored.StorageParameter;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.sqlfrontend.tree.Ddl;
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
    return change.then(localReads(tableId, options, reset, context.with(change.catalog())));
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
    return CatalogNames.isTemporary(context.catalog().schema(table.schemaId()).orElseThrow().name());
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
