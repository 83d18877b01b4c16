package io.massifdb.planner.access;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableColumn;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.program.ScanProgram.Source;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.planner.index.IndexExpressions;
import io.massifdb.planner.index.TableRead;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.JoinKind;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Compute;
import io.massifdb.planner.plan.PhysicalPlan.IndexScan;
import io.massifdb.planner.plan.PhysicalPlan.KeyLookup;
import io.massifdb.planner.plan.PhysicalPlan.PointGet;
import io.massifdb.planner.plan.SpanTemplate;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Builds the plan for the access path that [AccessPaths] chose.
public final class TableReads {
  private TableReads() {}

  static PhysicalPlan by(
      TableRead read, IndexLayout index, SpanBuilder.Spans spans, boolean reverse) {
    List<Expression> rest = new ArrayList<>(read.openOn(index));
    rest.removeIf(conjunct -> spans.used().contains(conjunct));
    // A scan would also lock the rows that a condition at the gateway then drops.
    boolean locksTooMany =
        read.locking().locks()
            && index.primary()
            && !spans.template().isPoints(index.keyColumns().size())
            && Each.any(
                read.testedOn(index, rest),
                it -> !ExpressionTree.isPushable(it) && !ExpressionTree.isVolatile(it));
    return AccessPaths.isDirect(read, index) && !locksTooMany
        ? directRead(read, index, spans.template(), rest, reverse)
        : lookupRead(read, index, spans.template(), rest, reverse);
  }

  /// Plans a full scan of the table and replaces it with `substitute`. Rows are locked afterwards.
  static PhysicalPlan through(TableRead read, Function<IndexScan, PhysicalPlan> substitute) {
    boolean locks = read.locking().locks();
    TableRead found = locks ? read.keysWhere(read.conjuncts()) : read;
    PhysicalPlan whole =
        directRead(found, read.table().primary(), SpanTemplate.ALL, found.conjuncts(), false);
    PhysicalPlan plan =
        whole instanceof Compute above
            ? new Compute(
                above.columns(),
                substitute.apply((IndexScan) above.input()),
                above.filter(),
                above.projections())
            : substitute.apply((IndexScan) whole);
    return locks ? lockedRows(read, plan) : plan;
  }

  private static PhysicalPlan directRead(
      TableRead read,
      IndexLayout index,
      SpanTemplate spans,
      List<Expression> rest,
      boolean reverse) {
    List<Expression> pushed = new ArrayList<>();
    List<Expression> kept = new ArrayList<>();
    boolean points = !reverse && index.unique() && spans.isPoints(index.keyColumns().size());
    for (Expression conjunct : read.testedOn(index, rest)) {
      (points || ExpressionTree.isPushable(conjunct) ? pushed : kept).add(conjunct);
    }
    Set<Integer> delivered = new LinkedHashSet<>(read.output());
    kept.forEach(conjunct -> delivered.addAll(ExpressionTree.columns(conjunct)));
    Set<Integer> fetched = new LinkedHashSet<>(delivered);
    pushed.forEach(conjunct -> fetched.addAll(ExpressionTree.columns(conjunct)));
    List<Integer> inner = List.copyOf(fetched);
    List<Integer> outer = List.copyOf(delivered);
    Expression filter = over(pushed, inner);
    List<Source> sources = sources(read.table(), index, inner);
    List<Expression> projections =
        inner.size() == outer.size() ? List.of() : columns(read.table(), outer, inner);
    List<OutputColumn> columns = outputs(read.table(), outer);
    PhysicalPlan scan =
        points
            ? new PointGet(
                columns,
                read.table().name(),
                index,
                sources,
                spans,
                filter,
                projections,
                read.locking())
            : new IndexScan(
                columns,
                read.table().name(),
                index,
                sources,
                spans,
                filter,
                projections,
                null,
                reverse,
                read.locking());
    return finish(read, scan, outer, kept);
  }

  private static PhysicalPlan lookupRead(
      TableRead read,
      IndexLayout index,
      SpanTemplate spans,
      List<Expression> rest,
      boolean reverse) {
    TableLayout table = read.table();
    List<Expression> early = new ArrayList<>();
    List<Expression> late = new ArrayList<>();
    for (Expression conjunct : rest) {
      // A locked row is tested again, and a volatile call must be made once.
      (IndexExpressions.covers(table, index, conjunct) && !ExpressionTree.isVolatile(conjunct)
              ? early
              : late)
          .add(conjunct);
    }
    return rows(read, directRead(read.keysWhere(early), index, spans, early, reverse), late);
  }

  /// The table's rows for the primary keys with which the input's rows begin, in their order.
  ///
  /// @param conjuncts those that the input has not tested
  static PhysicalPlan rows(TableRead read, PhysicalPlan input, List<Expression> conjuncts) {
    return read.locking().locks() ? lockedRows(read, input) : plainRows(read, input, conjuncts);
  }

  private static PhysicalPlan plainRows(
      TableRead read, PhysicalPlan input, List<Expression> conjuncts) {
    TableLayout table = read.table();
    List<Integer> keys = table.primary().keyOrdinals();
    LookupBuilder lookup =
        new LookupBuilder(
            input,
            JoinKind.INNER,
            table.primary(),
            columns(table, keys, keys),
            new TableRead(table, read.output(), conjuncts, read.locking(), read.generated()));
    List<Expression> projections = new ArrayList<>();
    for (int ordinal : read.output()) {
      projections.add(new Column(lookup.place(ordinal), table.columns().get(ordinal).type()));
    }
    return new Compute(outputs(table, read.output()), lookup.build(null, 1), null, projections);
  }

  /// Tests all conditions again, because a row may change between reading its entry and locking it.
  private static PhysicalPlan lockedRows(TableRead read, PhysicalPlan input) {
    TableLayout table = read.table();
    List<Integer> keys = table.primary().keyOrdinals();
    List<Expression> tested = read.testedOn(table.primary(), read.conjuncts());
    Set<Integer> fetched = new LinkedHashSet<>(read.output());
    tested.forEach(conjunct -> fetched.addAll(ExpressionTree.columns(conjunct)));
    List<Integer> inner = List.copyOf(fetched);
    List<OutputColumn> columns = new ArrayList<>(input.columns());
    columns.addAll(outputs(table, inner));
    Expression condition =
        ExpressionTree.and(
            Each.map(
                tested,
                conjunct ->
                    ExpressionTree.mapColumns(
                        conjunct, ordinal -> input.columns().size() + inner.indexOf(ordinal))));
    PhysicalPlan lookup =
        new KeyLookup(
            columns,
            input,
            table.name(),
            table.primary(),
            columns(table, keys, keys),
            sources(table, table.primary(), inner),
            condition,
            read.locking());
    List<Expression> projections = new ArrayList<>();
    for (int ordinal : read.output()) {
      projections.add(
          new Column(
              input.columns().size() + inner.indexOf(ordinal),
              table.columns().get(ordinal).type()));
    }
    return new Compute(outputs(table, read.output()), lookup, null, projections);
  }

  /// Reads an index with conditions that can all be tested at the ranges.
  public static IndexScan scan(TableRead read, IndexLayout index, SpanTemplate spans) {
    Set<Integer> fetched = new LinkedHashSet<>(read.output());
    read.conjuncts().forEach(conjunct -> fetched.addAll(ExpressionTree.columns(conjunct)));
    List<Integer> inner = List.copyOf(fetched);
    return new IndexScan(
        outputs(read.table(), read.output()),
        read.table().name(),
        index,
        sources(read.table(), index, inner),
        spans,
        over(read.conjuncts(), inner),
        inner.size() == read.output().size()
            ? List.of()
            : columns(read.table(), read.output(), inner),
        null,
        false,
        read.locking());
  }

  private static PhysicalPlan finish(
      TableRead read, PhysicalPlan scan, List<Integer> delivered, List<Expression> kept) {
    if (kept.isEmpty()) {
      return scan;
    }
    return new Compute(
        outputs(read.table(), read.output()),
        scan,
        over(kept, delivered),
        delivered.equals(read.output()) ? null : columns(read.table(), read.output(), delivered));
  }

  /// Returns the conjunction, with its columns renumbered by their position in `order`.
  private static @Nullable Expression over(List<Expression> conjuncts, List<Integer> order) {
    return ExpressionTree.and(
        Each.map(conjuncts, conjunct -> ExpressionTree.mapColumns(conjunct, order::indexOf)));
  }

  static List<Expression> columns(TableLayout table, List<Integer> wanted, List<Integer> order) {
    List<Expression> columns = new ArrayList<>();
    for (int ordinal : wanted) {
      columns.add(new Column(order.indexOf(ordinal), table.columns().get(ordinal).type()));
    }
    return columns;
  }

  public static List<Source> sources(TableLayout table, IndexLayout index, List<Integer> ordinals) {
    return Each.map(ordinals, ordinal -> index.source(table.columns().get(ordinal).id()));
  }

  public static List<OutputColumn> outputs(TableLayout table, List<Integer> ordinals) {
    List<OutputColumn> outputs = new ArrayList<>();
    for (int ordinal : ordinals) {
      TableColumn column = table.columns().get(ordinal);
      outputs.add(new OutputColumn(column.name(), column.type()));
    }
    return outputs;
  }
}
