package io.massifdb.planner.dml;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.name.KeyComparison;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Cast;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.planner.plan.PartitionedKey;
import io.massifdb.planner.plan.ReferenceCheck;
import io.massifdb.planner.plan.ReferencedKey;
import io.massifdb.planner.rex.TableDefinitions;
import io.massifdb.planner.scalar.Calls;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Finds the foreign keys that a write to a table must enforce.
public final class References {
  private References() {}

  /// Returns the checks of the table's own foreign keys. One with a period has no key to look up,
  /// and is among the [Duties].
  ///
  /// @param changed ids of the columns that the statement assigns; null for a new row
  static List<ReferenceCheck> checks(
      TableDescriptor table,
      TableLayout layout,
      TableDefinitions definitions,
      @Nullable List<Integer> changed) {
    CatalogSnapshot catalog = definitions.catalog();
    List<ReferenceCheck> checks = new ArrayList<>();
    for (ForeignKey key : PartitionTree.foreignKeys(catalog, table)) {
      if (key.enforced()
          && !table.triggers().disables(key)
          && !key.period()
          && (changed == null || key.columnIds().stream().anyMatch(changed::contains))) {
        // If the referenced table was dropped, so were the constraints that refer to it.
        catalog
            .table(key.referencedTableId())
            .flatMap(parent ->
                check(
                    key,
                    Each.map(key.columnIds(), layout::ordinal),
                    it -> layout.columns().get(it).type(),
                    parent,
                    definitions::partitionedKey))
            .ifPresent(checks::add);
      }
    }
    return checks;
  }

  /// Rebuilds the check for the referenced table's definition in another catalog version.
  public static Optional<ReferenceCheck> renewed(
      ReferenceCheck old, TableLayout child, CatalogSnapshot catalog) {
    return catalog
        .tableOfForeignKey(old.keyOid())
        .flatMap(table ->
            table.foreignKeys().stream().filter(it -> it.oid() == old.keyOid()).findFirst())
        .flatMap(key ->
            catalog
                .table(key.referencedTableId())
                .flatMap(parent ->
                    check(
                        key,
                        old.columns(),
                        it -> child.columns().get(it).type(),
                        parent,
                        (table, index) -> PartitionedKey.lazy(catalog, table, index))));
  }

  /// The check of rows that consist of the referencing columns alone.
  public static Optional<ReferenceCheck> ofValues(
      ForeignKey key, List<SqlType> types, CatalogSnapshot catalog) {
    return catalog
        .table(key.referencedTableId())
        .flatMap(parent ->
            check(
                key,
                IntStream.range(0, types.size()).boxed().toList(),
                types::get,
                parent,
                (table, index) -> PartitionedKey.lazy(catalog, table, index)));
  }

  private static Optional<ReferenceCheck> check(
      ForeignKey key,
      List<Integer> ordinals,
      IntFunction<SqlType> types,
      TableDescriptor parent,
      BiFunction<TableDescriptor, IndexDescriptor, PartitionedKey> partitions) {
    return key.indexIn(parent)
        .filter(_ -> key.enforced() && !key.period())
        .map(index -> {
          TableLayout table = TableLayout.of(parent, "");
          IndexLayout target = table.index(index.id());
          List<Expression> values = new ArrayList<>();
          for (int i = 0; i < index.columnIds().size(); i++) {
            int place = key.referencedColumnIds().indexOf(index.columnIds().get(i));
            int ordinal = ordinals.get(place);
            values.add(converted(ordinal, types.apply(ordinal), target.keyColumns().get(i).type()));
          }
          return new ReferenceCheck(
              key.oid(),
              key.name(),
              ordinals,
              values,
              key.matchFull(),
              key.timing(),
              target,
              table,
              !target.primary() && !parent.readsLocally(),
              key.referencedColumnIds().stream().map(id -> parent.column(id).name()).toList(),
              parent.isPartitioned() ? partitions.apply(parent, index) : null);
        });
  }

  /// Converts a referencing value to the referenced type. The result is NULL if no value of that
  /// type equals it.
  private static Expression converted(int ordinal, SqlType from, SqlType to) {
    Column column = new Column(ordinal, from);
    if (from.sameKind(to)) {
      return column;
    }
    Expression key = new Cast(column, to.withoutModifiers(), false);
    if (new KeyComparison(from, to).convertsChild() || Casts.isImplicit(from, to)) {
      return key;
    }
    if (!to.kind().isInteger() || !from.kind().isInteger()) {
      return when(Calls.call("=", key, column), key);
    }
    long max = to.kind() == TypeKind.INT2 ? Short.MAX_VALUE : Integer.MAX_VALUE;
    return when(
        new Expression.And(
            List.of(
                Calls.call(">=", column, new Expression.Constant(-max - 1, SqlType.INT8)),
                Calls.call("<=", column, new Expression.Constant(max, SqlType.INT8)))),
        key);
  }

  private static Expression when(Expression condition, Expression value) {
    return new Expression.CaseWhen(
        List.of(new Expression.When(condition, value)), null, value.type());
  }

  /// Returns the foreign keys that refer to the table, including its own.
  ///
  /// @param changed as in [#checks]; null for a deleted row
  static List<ReferencedKey> referenced(
      TableDescriptor table,
      TableLayout layout,
      CatalogSnapshot catalog,
      @Nullable List<Integer> changed) {
    List<ReferencedKey> found = new ArrayList<>();
    // A key that refers to a partitioned table refers to the rows of its partitions.
    for (TableDescriptor whole : PartitionTree.lineage(catalog, table)) {
      for (TableDescriptor child : catalog.referencing(whole.id())) {
        for (ForeignKey key : child.foreignKeys()) {
          if (key.referencedTableId() != whole.id()
              || !key.enforced()
              || table.triggers().disables(key)) {
            continue;
          }
          List<Integer> columns = PartitionTree.columnIds(whole, key.referencedColumnIds(), table);
          if (changed == null || columns.stream().anyMatch(changed::contains)) {
            found.add(
                new ReferencedKey(
                    key.oid(), child.id(), columns.stream().map(layout::ordinal).toList()));
          }
        }
      }
    }
    return found;
  }
}
