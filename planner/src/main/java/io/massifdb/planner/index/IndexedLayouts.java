package io.massifdb.planner.index;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.layout.IndexExpression;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.EnumType;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.rex.TableDefinitions;
import io.massifdb.sqlfrontend.bind.Binder;
import io.massifdb.systemcatalog.dependency.IndexZoneRules;
import io.massifdb.systemcatalog.dependency.ReachedCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/// Binds the expressions and predicates of a table's indexes into its layout, for the operators
/// that compute entries.
public final class IndexedLayouts {
  private IndexedLayouts() {}

  public static TableLayout of(TableDescriptor table, TableDefinitions definitions) {
    TableLayout layout = definitions.layout(table);
    if (!Each.any(table.columns(), ColumnDescriptor::isExpression)) {
      return layout;
    }
    Binder binder = definitions.binder(table.databaseId());
    IntUnaryOperator ordinals = publicToLayout(table, layout, 0);
    List<IndexExpression> expressions = new ArrayList<>();
    for (ColumnDescriptor column : Each.filter(table.columns(), ColumnDescriptor::isExpression)) {
      Expression value =
          definitions.translate(binder.generatedValue(table, column), ordinals).getFirst();
      boolean stored = !column.isVirtual();
      // A rewrite hides the indexes while it fills the column.
      boolean forAllRows = stored && table.indexes().isEmpty();
      expressions.add(
          new IndexExpression(
              layout.ordinal(column.id()),
              value,
              stored,
              forAllRows,
              isRepeatable(table, column, value, definitions.catalog()),
              Each.any(
                  table.indexes(),
                  it ->
                      it.conditionColumnId() == column.id()
                          && (it.predicateChanged()
                              || readsState(table, column, definitions.catalog())))));
    }
    return layout
        .withObjectNames(table, definitions.catalog())
        .with(layout.secondaries(), expressions);
  }

  /// As [#of], for a statement that writes the table. Throws if this node would not compute the
  /// entries that the indexes have, or would send rows to other partitions.
  public static TableLayout forWrite(TableDescriptor table, TableDefinitions definitions) {
    IndexZoneRules.requireSame(table, definitions.catalog());
    return of(table, definitions);
  }

  /// Whether the expression is certain to give a row the same value as when the row was written.
  public static boolean isRepeatable(
      TableDescriptor table, ColumnDescriptor column, Expression value, CatalogSnapshot catalog) {
    return IndexExpressions.isRepeatable(value) && !namesReplaceable(table, column, catalog);
  }

  /// Whether a routine that the predicate calls is not as immutable as it was declared. Its answer
  /// for a row may then change at any time.
  private static boolean readsState(
      TableDescriptor table, ColumnDescriptor column, CatalogSnapshot catalog) {
    if (!namesReplaceable(table, column, catalog)) {
      return false;
    }
    ReachedCode code = ReachedCode.of(Definition.of(table, column.id()), catalog);
    return code.isDynamic()
        || !code.tables().isEmpty()
        || Each.any(
            code.builtIns(),
            it ->
                Each.all(
                    FunctionLibrary.functions(it.name()),
                    each -> each.isStable() || each.isVolatile()));
  }

  /// Whether the expression refers to an object that can be redefined. It checks the stored
  /// definition, because the planned expression no longer shows an inlined routine. Enums do not
  /// count, since their values keep their meaning.
  private static boolean namesReplaceable(
      TableDescriptor table, ColumnDescriptor column, CatalogSnapshot catalog) {
    return Definition.of(table, column.id()).references().stream()
        .filter(it -> it.objectId() != table.id())
        .flatMap(it -> catalog.relation(it.objectId()).stream())
        .anyMatch(
            it -> !(it instanceof TypeDescriptor type && type.type().user() instanceof EnumType));
  }

  /// For a partition whose rows are read through its parent, which shows no stored expression.
  public static TableLayout ofLeaf(TableDescriptor leaf, TableDefinitions definitions) {
    TableLayout layout = forWrite(leaf, definitions);
    return layout.expressions().isEmpty()
        ? layout
        : layout.with(
            layout.secondaries(),
            Each.map(
                layout.expressions(),
                it ->
                    new IndexExpression(
                        it.ordinal(),
                        it.value(),
                        false,
                        it.forAllRows(),
                        it.repeatable(),
                        it.changed())));
  }

  /// Leaves out the indexes on virtual columns whose entries an update cannot change, so that their
  /// expressions are not computed.
  ///
  /// @param changed ids of the columns that may get other values; null for all
  public static TableLayout forUpdate(TableLayout layout, @Nullable List<Integer> changed) {
    if (changed == null || layout.expressions().isEmpty()) {
      return layout;
    }
    Set<Integer> ordinals = new TreeSet<>(Each.map(changed, layout::ordinal));
    for (IndexExpression it : layout.expressions()) {
      if (isStored(it, layout)
          || !Collections.disjoint(ExpressionTree.columns(it.value()), ordinals)) {
        ordinals.add(it.ordinal());
      }
    }
    List<IndexLayout> indexes =
        Each.filter(
            layout.secondaries(),
            index -> !layout.hasVirtualColumns(index) || Each.any(ordinals, index::dependsOn));
    return layout.with(
        indexes,
        Each.filter(
            layout.expressions(),
            it ->
                isStored(it, layout) || Each.any(indexes, index -> index.dependsOn(it.ordinal()))));
  }

  private static boolean isStored(IndexExpression expression, TableLayout layout) {
    return !layout.columns().get(expression.ordinal()).virtual();
  }

  public static IntUnaryOperator publicToLayout(
      TableDescriptor descriptor, TableLayout table, int offset) {
    List<Integer> ordinals =
        descriptor.publicColumns().stream().map(column -> table.ordinal(column.id())).toList();
    return column -> offset + ordinals.get(column);
  }
}
