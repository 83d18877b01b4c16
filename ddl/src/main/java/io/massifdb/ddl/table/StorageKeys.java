package io.massifdb.ddl.table;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.index.IndexDefinition;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;

/// Converts a primary key that is a secondary index into the key under which the rows are stored
/// (ADR 0103).
public final class StorageKeys {
  private StorageKeys() {}

  /// Returns the tables whose primary key the change builds anyway, so that their rows can be
  /// stored under it instead.
  public static List<TableDescriptor> candidates(SchemaChange change, CatalogSnapshot before) {
    return Each.filter(
        change.catalog().tablesChangedSince(before),
        table ->
            table.convertibleKey().filter(key -> builds(change, table, key)).isPresent()
                && before.table(table.id()).filter(Truncation::mayMove).isPresent());
  }

  private static boolean builds(SchemaChange change, TableDescriptor table, IndexDescriptor key) {
    return change.newIndexes().contains(new SchemaChange.NewIndex(table.id(), key.id()))
        || Each.any(change.rewrites(), it -> it.old().id() == table.id());
  }

  /// Returns the table without its hidden row id. All its indexes start empty, since their entries
  /// contain the row's key.
  public static TableDescriptor underPrimaryKey(TableDescriptor table) {
    IndexDescriptor key = table.convertibleKey().orElseThrow();
    return Truncation.emptied(
        table
            .withoutIndex(key.id())
            .withPrimary(key)
            .withColumns(Each.filter(table.columns(), it -> !table.primary().uses(it.id()))));
  }

  /// Implements ALTER PRIMARY KEY by redeclaring the key, which makes its table one of the
  /// [#candidates].
  public static SchemaChange convert(
      TableDescriptor table, List<SqlIdentifier> columns, DdlContext context) {
    List<Integer> ids = Each.map(columns, it -> DdlContext.column(table, it).id());
    if (table.primaryKey().filter(it -> it.columnIds().equals(ids)).isEmpty()) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "ALTER PRIMARY KEY must name the columns of the present primary key of \"%s\""
                  .formatted(table.name()))
          .withHint("Use DROP CONSTRAINT and ADD PRIMARY KEY for another key.");
    }
    SchemaChange change = SchemaChange.of(context.catalog());
    for (TableDescriptor leaf : PartitionTree.leaves(context.catalog(), table)) {
      if (leaf.hasImplicitKey()) {
        change = change.then(declaredAnew(leaf, context.with(change.catalog())));
      }
    }
    return change;
  }

  private static SchemaChange declaredAnew(TableDescriptor table, DdlContext context) {
    context.requireOwner(table);
    Truncation.requireMayMove(table);
    IndexDescriptor key =
        table
            .convertibleKey()
            .orElseThrow(() ->
                new SqlException(
                        SqlState.FEATURE_NOT_SUPPORTED,
                        "cannot store the rows of \"%s\" under a primary key"
                            .formatted(table.name()))
                    .withDetail(
                        "The key must be on plain columns in ascending order, and not"
                            + " deferrable."));
    return IndexDefinition.add(
        context, table.withoutIndex(key.id()), key.withId(table.nextIndexId()));
  }
}
