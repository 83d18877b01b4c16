package io.massifdb.execution;

import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.ComputeOperator;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.SingleRows;
import io.massifdb.execution.write.ChangedRows;
import io.massifdb.execution.write.InsertOperator;
import io.massifdb.execution.write.InsteadOfOperator;
import io.massifdb.execution.write.MutationOperator;
import io.massifdb.execution.write.partition.LeafWriters;
import io.massifdb.execution.write.partition.PartitionedWriteOperator;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/// Runs `INSERT INTO table (columns) VALUES ($1, $2 ...)` for whole batches of parameter values.
public final class BatchInserter {
  private final PhysicalPlan.Mutation whole;
  private final PhysicalPlan.Insert plan;
  private final List<Expression> row;
  private final PhysicalPlan.Compute values;
  private OptionalInt unfinished = OptionalInt.empty();

  public BatchInserter(PhysicalPlan.Mutation whole) {
    this.whole = whole;
    this.plan =
        (PhysicalPlan.Insert)
            (whole instanceof PhysicalPlan.PartitionedWrite routed ? routed.statement() : whole);
    this.row = overParameters(plan.input());
    this.values = new PhysicalPlan.Compute(plan.input().columns(), plan.input(), null, row);
  }

  /// Returns the values of a query without FROM, over a batch whose columns are its parameters.
  public static List<Expression> overParameters(PhysicalPlan query) {
    return row(query).stream().map(BatchInserter::overColumns).toList();
  }

  private static List<Expression> row(PhysicalPlan input) {
    return switch (input) {
      case PhysicalPlan.Values values when values.rows().size() == 1 -> values.rows().getFirst();
      case PhysicalPlan.Compute(_, PhysicalPlan beneath, var filter, var projections)
          when filter == null -> {
        List<Expression> inner = row(beneath);
        yield projections == null
            ? inner
            : projections.stream().map(it -> ExpressionTree.substitute(it, inner)).toList();
      }
      default -> throw new AssertionError("VALUES of one row is planned as " + input);
    };
  }

  private static Expression overColumns(Expression value) {
    return ExpressionTree.transform(
        value,
        part ->
            part instanceof Expression.Parameter parameter
                ? new Expression.Column(parameter.index(), parameter.type())
                : part);
  }

  public PhysicalPlan.Insert plan() {
    return plan;
  }

  /// The value that the statement gives a column of the table, over a batch of parameters.
  public Expression valueOf(int columnId) {
    return ExpressionTree.substitute(plan.row().get(plan.table().ordinal(columnId)), row);
  }

  /// Inserts one row per row of the batch, whose columns are the parameters. Returns the number of
  /// rows that no trigger skipped.
  public long insert(Batch parameters, ExecutionContext context) {
    Operator given = new OneBatch(parameters);
    SingleRows single = new SingleRows(given);
    boolean rowByRow = context.isRowByRow(whole);
    Operator rows =
        new ComputeOperator(
            values,
            rowByRow || context.isRowByRow(plan.input()) ? single : given,
            context.evaluation());
    try (MutationOperator insert = operator(rows, context)) {
      return run(insert);
    } finally {
      if (rowByRow && single.delivered() > 0) {
        unfinished = OptionalInt.of((int) single.delivered() - 1);
      }
    }
  }

  private long run(MutationOperator insert) {
    try {
      insert.open();
      var _ = insert.next();
      return insert.affectedRows();
    } finally {
      unfinished = insert instanceof InsertOperator it ? it.unfinishedRow() : OptionalInt.empty();
    }
  }

  /// The row at which [#insert] has failed, if it wrote them one by one.
  public RejectedRows.@Nullable Place unfinished() {
    return unfinished.isPresent() ? new RejectedRows.Place(unfinished.getAsInt(), null) : null;
  }

  private MutationOperator operator(Operator rows, ExecutionContext context) {
    if (whole instanceof PhysicalPlan.PartitionedWrite routed) {
      return new PartitionedWriteOperator(
          routed,
          routed.input(),
          rows,
          new LeafWriters(new OperatorFactory(context), context.references()),
          new ChangedRows(context),
          Executor::findsRow,
          context);
    }
    return plan.duties().ofView()
        ? InsteadOfOperator.of(plan, rows, Executor::findsRow, context)
        : new InsertOperator(
            plan, rows, null, new ChangedRows(context), Executor::findsRow, context);
  }

  /// The row for which [#insert] has failed; null when the failure is not that of one row.
  public RejectedRows.@Nullable Place rejected(
      Batch parameters, SqlException failure, ExecutionContext context) {
    return new RejectedRows(plan, row, context).find(parameters, failure);
  }

  private static final class OneBatch implements Operator {
    private @Nullable Batch batch;

    OneBatch(Batch batch) {
      this.batch = batch.size() == 0 ? null : batch;
    }

    @Override
    public void open() {}

    @Override
    public @Nullable Batch next() {
      Batch next = batch;
      batch = null;
      return next;
    }

    @Override
    public void close() {}
  }
}
