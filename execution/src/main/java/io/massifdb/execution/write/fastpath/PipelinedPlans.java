package io.massifdb.execution.write.fastpath;

import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.operator.ComputeOperator;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.ValuesOperator;
import io.massifdb.execution.operator.ValuesRecognizer;
import io.massifdb.execution.operator.WideRows;
import io.massifdb.execution.operator.scan.SpanEncoder;
import io.massifdb.execution.reference.ParentKeys;
import io.massifdb.execution.write.ConflictingRows;
import io.massifdb.execution.write.row.GeneratedColumns;
import io.massifdb.execution.write.row.IndexValues;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.RoutineFunctions;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.planner.plan.ColumnSpan;
import io.massifdb.planner.plan.Conflict;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.GeneratedValue;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Compute;
import io.massifdb.planner.plan.PhysicalPlan.Delete;
import io.massifdb.planner.plan.PhysicalPlan.Insert;
import io.massifdb.planner.plan.PhysicalPlan.Limit;
import io.massifdb.planner.plan.PhysicalPlan.PointGet;
import io.massifdb.planner.plan.PhysicalPlan.Update;
import io.massifdb.planner.plan.PhysicalPlan.Values;
import io.massifdb.planner.plan.ReferenceCheck;
import io.massifdb.planner.plan.RowCheck;
import io.massifdb.txnlayer.KeyRead;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Decides which statements of a batch or pipeline can share round trips with their neighbours.
/// Such a statement must not call a function that waits or whose effect survives a rollback.
public final class PipelinedPlans {
  private static final Set<String> WITHOUT_EFFECT = Set.of("gen_random_uuid", "clock_timestamp");

  /// More rows would be computed twice to save a round trip that hardly counts.
  private static final int ROWS_MAX = 256;

  private PipelinedPlans() {}

  /// The rows are computed together to find their keys, so there must be one or only narrow ones.
  private static boolean mayHaveManyWideRows(Insert insert) {
    PhysicalPlan input = insert.input();
    List<Expression> computed = new ArrayList<>(insert.row());
    Values values = ValuesRecognizer.of(input);
    for (; values == null; values = ValuesRecognizer.of(input)) {
      Compute compute = (Compute) input;
      computed.addAll(Objects.requireNonNullElse(compute.projections(), List.of()));
      input = compute.input();
    }
    insert.generated().forEach(it -> computed.add(it.value()));
    insert.table().expressions().forEach(it -> computed.add(it.value()));
    return values.rows().size() > 1
        && (WideRows.mayWiden(computed) || Each.any(values.rows(), WideRows::mayWiden));
  }

  /// Whether the keys that the statement reads first follow from its parameters; see [#addReads].
  public static boolean hasKnownKeys(PhysicalPlan plan) {
    return switch (plan) {
      case PointGet get ->
          !get.locking().skips()
              && isHarmless(get.filter())
              && areHarmless(get.projections())
              && get.spans().branches().stream()
                  .flatMap(List::stream)
                  .allMatch(PipelinedPlans::isKnown);
      case Compute compute ->
          isHarmless(compute.filter())
              && areHarmless(compute.projections())
              && hasKnownKeys(compute.input());
      case Limit limit ->
          isHarmless(limit.limit())
              && isHarmless(limit.offset())
              && limit.isReadOnly()
              && hasKnownKeys(limit.input());
      // The actions of foreign keys are statements of their own.
      case Update update ->
          update.referenced().isEmpty()
              && update.duties().isEmpty()
              && hasHarmlessIndexes(update.table())
              && areHarmless(update.row())
              && areHarmless(update.checks(), update.generated(), update.returning())
              && hasKnownKeys(update.input());
      case Delete delete ->
          delete.referenced().isEmpty()
              && delete.duties().isEmpty()
              && hasHarmlessIndexes(delete.table())
              && areHarmless(delete.returning())
              && hasKnownKeys(delete.input());
      case Insert insert ->
          insert.conflict() == null ? hasGivenRows(insert) : isUpsertOfKnownRows(insert);
      default -> false;
    };
  }

  /// Adds the reads of a plan that [#hasKnownKeys]. Evaluating them has no effect, but may fail.
  public static void addReads(PhysicalPlan plan, EvaluationContext context, List<KeyRead> reads) {
    switch (plan) {
      case PointGet get -> {
        for (Key key : new SpanEncoder(get.index(), context).keys(get.spans())) {
          reads.add(KeyRead.ofRow(key, get.locking().strength()));
        }
      }
      case Insert insert -> addReadsOfInsert(insert, context, reads);
      default -> addReads(plan.children().getFirst(), context, reads);
    }
  }

  private static void addReadsOfInsert(
      Insert insert, EvaluationContext context, List<KeyRead> reads) {
    LockStrength strength =
        insert.conflict() == null
            ? LockStrength.NO_KEY_EXCLUSIVE
            : ConflictingRows.strength(insert);
    Operator values = given(insert.input(), context);
    values.open();
    for (Batch given = values.next(); given != null; given = values.next()) {
      Batch rows =
          new GeneratedColumns(insert.generated(), context)
              .fill(
                  new Batch(
                      given.rowCount(),
                      new Expressions(insert.row()).evaluate(given, context),
                      given.selection(),
                      given.size()));
      rows = new IndexValues(insert.table(), context).ofNew(rows);
      for (int i = 0; i < rows.size(); i++) {
        @Nullable Object[] row = rows.datums(i);
        for (IndexLayout index : insert.table().indexes()) {
          if (index.mayConflict(row) && !(index.primary() && hasHiddenKey(insert.table()))) {
            reads.add(KeyRead.ofRow(index.key(row), strength));
          }
        }
      }
      for (ReferenceCheck check : insert.references()) {
        // A deferred check must not lock its parent yet.
        if (check.timing() != ForeignKey.Timing.INITIALLY_DEFERRED) {
          ParentKeys.of(check, rows, _ -> false, context)
              .keySet()
              .forEach(key -> reads.add(KeyRead.ofPresence(key)));
        }
      }
    }
  }

  private static boolean isUpsertOfKnownRows(Insert insert) {
    Conflict conflict = insert.conflict();
    if (conflict == null
        || !hasGivenRows(insert)
        || !insert.referenced().isEmpty()
        || hasHiddenKey(insert.table())) {
      return false;
    }
    return switch (conflict.action()) {
      case Conflict.Nothing _ -> true;
      case Conflict.Assignments set -> areHarmless(set.row()) && isHarmless(set.condition());
      case Conflict.Query _ -> false;
    };
  }

  private static boolean hasHiddenKey(TableLayout table) {
    return Each.any(table.primary().keyOrdinals(), it -> table.columns().get(it).hidden());
  }

  private static boolean hasGivenRows(Insert insert) {
    return areGiven(insert.input())
        && !mayHaveManyWideRows(insert)
        && areHarmless(insert.row())
        && storesHarmlessly(insert);
  }

  /// Whether all that an INSERT does with its rows, once they are computed, is harmless.
  static boolean storesHarmlessly(Insert insert) {
    return insert.duties().isEmpty()
        && hasHarmlessIndexes(insert.table())
        && areHarmless(insert.checks(), insert.generated(), insert.returning());
  }

  private static boolean hasHarmlessIndexes(TableLayout table) {
    return Each.all(table.expressions(), it -> isHarmless(it.value()));
  }

  private static boolean areGiven(PhysicalPlan rows) {
    Values values = ValuesRecognizer.of(rows);
    if (values != null) {
      return values.rows().size() <= ROWS_MAX
          && values.rows().stream().allMatch(PipelinedPlans::areHarmless);
    }
    return rows instanceof Compute compute
        && isHarmless(compute.filter())
        && areHarmless(compute.projections())
        && areGiven(compute.input());
  }

  private static Operator given(PhysicalPlan rows, EvaluationContext context) {
    Values values = ValuesRecognizer.of(rows);
    return values != null
        ? new ValuesOperator(values, context)
        : new ComputeOperator((Compute) rows, given(rows.children().getFirst(), context), context);
  }

  private static boolean isKnown(ColumnSpan span) {
    return switch (span) {
      case ColumnSpan.Points points ->
          points.values().stream().noneMatch(ExpressionTree::isVolatile);
      case ColumnSpan.Elements elements -> !ExpressionTree.isVolatile(elements.array());
      default -> false;
    };
  }

  private static boolean areHarmless(
      List<RowCheck> checks, List<GeneratedValue> generated, @Nullable List<Expression> returning) {
    List<Expression> all = new ArrayList<>();
    checks.forEach(check -> all.add(check.condition()));
    generated.forEach(value -> all.add(value.value()));
    return areHarmless(all) && areHarmless(returning);
  }

  private static boolean areHarmless(@Nullable List<Expression> expressions) {
    return expressions == null || expressions.stream().allMatch(PipelinedPlans::isHarmless);
  }

  private static boolean isHarmless(@Nullable Expression expression) {
    return expression == null || !ExpressionTree.any(expression, PipelinedPlans::mayHaveEffect);
  }

  /// Judges the node without its operands.
  static boolean mayHaveEffect(Expression node) {
    return node instanceof Expression.Call call
        && (call.function().isVolatile() || RoutineFunctions.idOf(call.function()) != 0)
        && !WITHOUT_EFFECT.contains(call.function().name());
  }
}
