package io.massifdb.ddl.declaration;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.OptionList;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.ignored.StorageParameter;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Declaration;
import io.massifdb.systemcatalog.builtin.AccessMethods;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// UNLOGGED, storage parameters and CLUSTER ON of tables, materialized views and sequences.
public final class TableDeclarations {

  private TableDeclarations() {}

  /// Keeps the options of a table that the change creates, with the sequences of its columns.
  public static SchemaChange ofNew(
      SchemaChange change, long tableId, Ddl.TableOptions options, boolean partitioned) {
    OptionList parameters =
        OptionList.NONE.with(
            StorageOptions.checked(
                partitioned ? StorageOptions.PARTITIONED : StorageParameter.TABLE,
                options.parameters()));
    if (parameters.isEmpty() && !options.unlogged()) {
      return change;
    }
    TableDescriptor table =
        change
            .catalog()
            .table(tableId)
            .orElseThrow()
            .declaring(it -> it.withParameters(parameters).withUnlogged(options.unlogged()));
    return change.then(SchemaChange.of(withSequences(table, change.catalog().with(table))));
  }

  /// Applies the parameters that have an effect to a table that the change creates, once it has its
  /// place in a tree of partitions.
  ///
  /// @param context the context before the change
  public static SchemaChange withOwnParameters(
      SchemaChange change, Ddl.TableOptions options, DdlContext context) {
    return TtlOptions.ofNew(
        TenancyOptions.ofNew(change, options, context), options.parameters(), context);
  }

  public static SchemaChange alter(
      TableDescriptor table, Declaration declaration, DdlContext context) {
    TableDescriptor changed =
        switch (declaration) {
          case Declaration.Parameters(var options, boolean reset) -> {
            String holder =
                table.isPartitioned() ? StorageOptions.PARTITIONED : StorageParameter.TABLE;
            OptionList parameters =
                StorageOptions.changed(table.declarations().parameters(), holder, options, reset);
            yield table.declaring(it -> it.withParameters(parameters));
          }
          case Declaration.Persistence(boolean unlogged) -> {
            Persistence.requireChangeable(table, unlogged, context.catalog());
            // PostgreSQL 15 accepts this for a partitioned table, and changes nothing.
            yield table.isPartitioned() ? table : table.declaring(it -> it.withUnlogged(unlogged));
          }
          case Declaration.ClusterOn(String index) -> clustered(table, index);
          case Declaration.OfColumn column -> ColumnDeclarations.alter(table, column);
        };
    SchemaChange change = stored(table, changed, context);
    if (declaration instanceof Declaration.Parameters(var options, boolean reset)) {
      change = TenancyOptions.alter(change, table.id(), options, reset, context);
      change = TtlOptions.alter(change, table.id(), options, reset, context);
    }
    return changed.declarations().unlogged() == table.declarations().unlogged()
        ? ColumnDeclarations.warned(change, declaration)
        : SchemaChange.of(withSequences(changed, change.catalog()));
  }

  public static SchemaChange alter(
      SequenceDescriptor sequence, Declaration declaration, DdlContext context) {
    if (!(declaration instanceof Declaration.Persistence(boolean unlogged))) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE,
          "this ALTER action cannot be performed on sequence \"" + sequence.name() + "\"");
    }
    CatalogSnapshot catalog = context.catalog();
    return SchemaChange.of(
        unlogged == sequence.unlogged() ? catalog : catalog.with(sequence.withUnlogged(unlogged)));
  }

  /// A declaration that changes nothing makes no new version.
  static SchemaChange stored(TableDescriptor old, TableDescriptor changed, DdlContext context) {
    return changed.equals(old) ? SchemaChange.of(context.catalog()) : context.store(changed);
  }

  /// The sequences of a table's columns are logged or not as the table is.
  private static CatalogSnapshot withSequences(TableDescriptor table, CatalogSnapshot catalog) {
    CatalogSnapshot result = catalog;
    for (SequenceDescriptor sequence : catalog.ownedSequences(table.id())) {
      if (sequence.unlogged() != table.declarations().unlogged()) {
        result = result.with(sequence.withUnlogged(table.declarations().unlogged()));
      }
    }
    return result;
  }

  /// @param name null for none
  private static TableDescriptor clustered(TableDescriptor table, @Nullable String name) {
    if (name != null) {
      requireClusterable(table, name);
    }
    TableDescriptor result = table;
    for (IndexDescriptor index : table.allIndexes()) {
      result =
          result.declaring(
              all -> all.withIndex(index, it -> it.withClustered(index.name().equals(name))));
    }
    return result;
  }

  private static void requireClusterable(TableDescriptor table, String name) {
    IndexDescriptor index =
        table
            .index(name)
            .orElseThrow(() ->
                new SqlException(
                    SqlState.UNDEFINED_OBJECT,
                    "index \"%s\" for table \"%s\" does not exist".formatted(name, table.name())));
    if (!List.of("btree", "gist").contains(AccessMethods.of(table, index))) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "cannot cluster on index \"%s\" because access method does not support clustering"
              .formatted(name));
    }
    if (index.predicateSql() != null) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "cannot cluster on partial index \"" + name + "\"");
    }
    if (table.isPartitioned()) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "cannot mark index clustered in partitioned table");
    }
  }
}
