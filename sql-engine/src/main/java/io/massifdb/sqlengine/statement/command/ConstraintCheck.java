package io.massifdb.sqlengine.statement.command;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.CheckConstraint;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.name.KeyComparison;
import io.massifdb.catalog.partition.PartitionConstraint;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.Names;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.execution.ResultCursor;
import io.massifdb.execution.check.Problem;
import io.massifdb.execution.check.Problem.Kind;
import io.massifdb.execution.write.row.RowText;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.vector.Batch;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the rows of a table that violate NOT NULL, CHECK, the bounds of a partition, a deferrable
/// or a foreign key, or that hold an outdated value of an index expression. Each constraint is one
/// query.
public final class ConstraintCheck {
  private final TableDescriptor table;
  private final CatalogSnapshot catalog;
  private final List<ForeignKey> foreignKeys;
  private final Queries queries;
  private final RowText text;
  private final Consumer<Problem> report;

  /// Runs queries, all at the same snapshot.
  public interface Queries {
    ResultCursor open(String sql, CatalogSnapshot catalog);
  }

  public ConstraintCheck(
      TableDescriptor table,
      CatalogSnapshot catalog,
      Queries queries,
      EvaluationContext evaluation,
      Consumer<Problem> report) {
    this.table = table;
    this.queries = queries;
    this.text = new RowText(TableLayout.of(table, ""), evaluation);
    this.report = report;
    CatalogSnapshot bare = catalog.with(bare(table));
    this.foreignKeys = PartitionTree.foreignKeys(catalog, table);
    for (ForeignKey key : foreignKeys) {
      for (TableDescriptor leaf :
          PartitionTree.leaves(catalog, catalog.table(key.referencedTableId()).orElseThrow())) {
        bare = bare.with(bare(leaf));
      }
    }
    this.catalog = bare;
  }

  /// Strips the indexes and constraints under test, so that the planner neither reads nor relies on
  /// them.
  private static TableDescriptor bare(TableDescriptor table) {
    List<Integer> key = table.primary().columnIds();
    return table
        .asTable()
        .withIndexes(List.of())
        .withChecks(List.of())
        .withForeignKeys(List.of())
        .withColumns(
            table.columns().stream()
                .map(it -> it.withNullable(!key.contains(it.id())))
                .map(it -> it.state().isPublic() && !it.isVirtual() ? it.withHidden(false) : it)
                .toList());
  }

  public void run() {
    for (ColumnDescriptor column :
        Each.filter(table.columns(), it -> it.state().isPublic() && !it.isVirtual())) {
      if (!column.nullable() && !table.primary().columnIds().contains(column.id())) {
        String condition = name(table, column.id()) + " IS NULL";
        find(Kind.NOT_NULL_VIOLATION, column.name(), condition, List.of(column.id()));
      }
      if (column.isExpression()) {
        findOutdated(column);
      }
    }
    for (CheckConstraint check : table.checks()) {
      if (check.validated()) {
        String condition = "NOT (" + check.expressionSql() + ")";
        find(Kind.CHECK_VIOLATION, check.name(), condition, check.columnIds());
      }
    }
    String bounds = PartitionConstraint.of(catalog, table);
    if (bounds != null) {
      find(
          Kind.CHECK_VIOLATION,
          "partition constraint",
          "NOT (" + StoredText.resolved(bounds) + ")",
          StoredText.ownColumns(bounds));
    }
    for (ForeignKey key : foreignKeys) {
      if (key.validated()) {
        find(
            Kind.FOREIGN_KEY_VIOLATION,
            key.name(),
            KeyComparison.violation(key, table, SchemaChange.ROW, catalog),
            key.columnIds());
      }
    }
    for (IndexDescriptor index : table.publicIndexes()) {
      if (index.isDeferrableKey() && !index.excludes()) {
        findDuplicates(index);
      }
    }
  }

  /// For an index from before format 7, the rows store the values of its expressions and predicate.
  private void findOutdated(ColumnDescriptor column) {
    String stored = name(table, column.id());
    for (IndexDescriptor index : table.publicIndexes()) {
      if (index.uses(column.id())) {
        String included = Objects.requireNonNullElse(index.predicateSql(), "true");
        String condition =
            index.conditionColumnId() == column.id()
                ? "(%s IS TRUE) OPERATOR(pg_catalog.<>) ((%s) IS TRUE)".formatted(stored, included)
                : "CASE WHEN (%s) THEN %s IS DISTINCT FROM (%s) END"
                    .formatted(included, stored, column.defaultSql());
        find(Kind.WRONG_ENTRY, index.name(), condition, List.of(column.id()));
      }
    }
  }

  /// The index of a deferrable key admits duplicates, so the check of its entries finds none.
  private void findDuplicates(IndexDescriptor index) {
    String key = String.join(", ", Each.map(index.columnIds(), id -> name(table, id)));
    String counted =
        "(SELECT *, pg_catalog.count(*) OVER (PARTITION BY %s) AS \"?holders?\" FROM %s)"
            .formatted(key, Names.ownRows(table, catalog));
    String condition = "\"?holders?\" OPERATOR(pg_catalog.>) 1";
    if (!index.nullsNotDistinct()) {
      condition += " AND pg_catalog.num_nulls(" + key + ")" + KeyComparison.EQUALS + "0";
    }
    find(Kind.DUPLICATE_KEY, index.name(), counted, condition, index.columnIds());
  }

  private void find(Kind kind, String object, String condition, List<Integer> shown) {
    find(kind, object, Names.ownRows(table, catalog), condition, shown);
  }

  private void find(Kind kind, String object, String rows, String condition, List<Integer> shown) {
    List<Integer> ids =
        Stream.concat(table.primary().columnIds().stream(), shown.stream()).distinct().toList();
    String sql =
        "SELECT %s FROM %s AS %s WHERE %s"
            .formatted(
                ids.stream().map(id -> name(table, id)).collect(Collectors.joining(", ")),
                rows,
                SchemaChange.ROW,
                condition);
    List<Integer> ordinals = shown.stream().map(table::ordinal).toList();
    @Nullable Object[] row = new @Nullable Object[table.columns().size()];
    try (ResultCursor cursor = queries.open(sql, catalog)) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        for (int i = 0; i < batch.size(); i++) {
          for (int column = 0; column < ids.size(); column++) {
            row[table.ordinal(ids.get(column))] = batch.get(i, column);
          }
          String detail = "The row holds " + text.columns(ordinals, row) + ".";
          report.accept(new Problem(kind, object, text.key(row), detail));
        }
      }
    }
  }

  private static String name(TableDescriptor table, int columnId) {
    return Names.quoted(table.column(columnId).name());
  }
}
