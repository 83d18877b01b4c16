package io.massifdb.execution.operator.sort;

import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.execution.operator.OnDemandOperator;
import io.massifdb.execution.operator.Operator;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.hashtable.KeyFilter;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Runs a sort, an aggregation or a window on successive segments of a sorted input, so that the
/// first rows are ready before the input ends.
///
/// A segment holds whole groups of rows that agree in the presorted columns. It is either part of
/// one batch, or a single group that spans batches. So an operator that spills, and thereby loses
/// the order of its input, never holds more than one group.
public final class IncrementalOperator implements OnDemandOperator {
  private final Operator input;
  private final Operator operation;
  private final RowOrder groupOrder;
  private final List<SqlType> types;
  private final EvaluationContext context;

  /// Input rows that belong to no segment yet.
  private @Nullable Batch rest;

  /// The rows that the current segment delivers next.
  private @Nullable Batch ready;

  /// A row of the group that may continue in the next batch; null when the segment is complete.
  private @Nullable Batch openGroup;

  private boolean inputEnded;
  private boolean running;
  private int wanted;

  private IncrementalOperator(
      PhysicalPlan.Incremental plan,
      Operator input,
      UnaryOperator<Operator> operation,
      EvaluationContext context) {
    this.input = input;
    this.operation = operation.apply(new Segment());
    this.groupOrder = new RowOrder(plan.presorted());
    this.types = plan.input().types();
    this.context = context;
  }

  public static Operator of(
      PhysicalPlan.Incremental plan,
      Operator input,
      UnaryOperator<Operator> operation,
      EvaluationContext context) {
    return plan.presorted().isEmpty()
        ? operation.apply(input)
        : new IncrementalOperator(plan, input, operation, context);
  }

  @Override
  public void restrict(int column, KeyFilter keys) {
    operation.restrict(column, keys);
  }

  @Override
  public void open() {
    inputEnded = false;
    input.open();
  }

  @Override
  public @Nullable Batch next(int wanted) {
    // Ask for one extra row, because only the next row shows that a group has ended.
    this.wanted = wanted == ALL ? ALL : wanted + 1;
    while (true) {
      Batch result = running ? operation.next() : null;
      if (result != null) {
        return result;
      }
      endSegment();
      Batch rows = unassignedRows();
      if (rows == null) {
        return null;
      }
      beginSegment(rows);
    }
  }

  private @Nullable Batch unassignedRows() {
    context.checkCancelled();
    Batch rows = rest != null || inputEnded ? rest : input.next(wanted);
    inputEnded = rows == null;
    rest = null;
    return rows;
  }

  private void beginSegment(Batch rows) {
    int last = rows.size() - 1;
    int lastGroup = agree(rows, 0, rows, last) ? 0 : last;
    while (lastGroup > 0 && agree(rows, lastGroup - 1, rows, last)) {
      lastGroup--;
    }
    if (lastGroup > 0) {
      ready = rows.part(0, lastGroup);
      rest = rows.part(lastGroup, rows.size());
    } else {
      ready = rows;
      BatchBuilder copy = new BatchBuilder(types);
      copy.append(rows.columns(), rows.row(0));
      openGroup = copy.take();
    }
    running = true;
    operation.open();
  }

  /// The next rows of the group, or null when it has ended.
  private @Nullable Batch continued(Batch group) {
    Batch rows = unassignedRows();
    if (rows != null && agree(group, 0, rows, rows.size() - 1)) {
      return rows;
    }
    int end = 0;
    while (rows != null && agree(group, 0, rows, end)) {
      end++;
    }
    openGroup = null;
    rest = rows == null ? null : rows.part(end, rows.size());
    return rows == null || end == 0 ? null : rows.part(0, end);
  }

  private boolean agree(Batch one, int index, Batch other, int otherIndex) {
    return groupOrder.compare(one.columns(), one.row(index), other.columns(), other.row(otherIndex))
        == 0;
  }

  private void endSegment() {
    if (running) {
      running = false;
      operation.close();
    }
  }

  @Override
  public void close() {
    rest = null;
    ready = null;
    openGroup = null;
    try (input) {
      endSegment();
    }
  }

  private final class Segment implements Operator {
    @Override
    public void restrict(int column, KeyFilter keys) {
      input.restrict(column, keys);
    }

    @Override
    public void open() {}

    @Override
    public @Nullable Batch next() {
      Batch rows = ready;
      ready = null;
      return rows != null || openGroup == null ? rows : continued(openGroup);
    }

    @Override
    public void close() {}
  }
}
