package io.massifdb.sqlengine.statement.command;

import static java.util.Objects.requireNonNull;

import io.massifdb.execution.ResultCursor;
import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.expression.vector.Batch;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.execution.nested.NestedStatements;
import io.massifdb.sqlengine.execution.portal.Arguments;
import io.massifdb.sqlengine.execution.portal.ResultEncoder;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs a client's CALL. The arguments are computed first and the procedure runs outside any plan,
/// so that it may end the transaction.
public final class CallCommand {
  /// Before the arguments in the row of [Utility.Call#argumentsQuery].
  private static final int LEADING_COLUMNS = 2;

  private final ResultSink results;
  private final BlockStatus status;
  private final PlanExecutor executor;
  private final Supplier<NestedStatements> nested;

  public CallCommand(
      ResultSink results,
      BlockStatus status,
      PlanExecutor executor,
      Supplier<NestedStatements> nested) {
    this.results = results;
    this.status = status;
    this.executor = executor;
    this.nested = nested;
  }

  /// The query that computes the arguments.
  public static ParsedStatement query(Utility.Call call, ParsedStatement parsed) {
    return new ParsedStatement(
        call.argumentsQuery(),
        "arguments of " + parsed.sql(),
        parsed.offset(),
        parsed.parameterCount(),
        List.of());
  }

  /// Returns one column for each output of the procedure.
  public static List<Column> columns(PlannedStatement query) {
    RowType outputs = query.types().get(1).row();
    return outputs == null
        ? List.of()
        : Each.map(outputs.fields(), it -> new Column(it.name(), 0, 0, it.type(), (short) 0));
  }

  public void run(
      Utility.Call call, ParsedStatement parsed, Arguments arguments, boolean describeRows) {
    arguments.requireFor(parsed);
    status.ensure();
    PlannedStatement query = executor.plans().ofTree(query(call, parsed), arguments.types());
    executor.requireRights(query);
    EvaluationContext evaluation = executor.evaluation(arguments.values());
    @Nullable Object[] row = row(query, evaluation);
    long id = (Long) requireNonNull(row[0]);
    List<SqlType> types = query.types();
    Function.CallSite site =
        new Function.CallSite(
            evaluation, types.subList(LEADING_COLUMNS, types.size()), types.get(1));
    @Nullable Object[] inputs = Arrays.copyOfRange(row, LEADING_COLUMNS, row.length);
    Optional<Object> result =
        Optional.ofNullable(
            nested
                .get()
                .<@Nullable Object>nonAtomic(() -> executor.routines().call(id, inputs, site)));
    List<Column> columns = columns(query);
    if (!columns.isEmpty()) {
      if (describeRows) {
        results.rowDescription(columns);
      }
      write(columns, (RecordValue) result.orElse(null), arguments.formats(), evaluation);
    }
  }

  private @Nullable Object[] row(PlannedStatement query, EvaluationContext evaluation) {
    try (ResultCursor cursor = executor.open(query, evaluation)) {
      Batch batch = requireNonNull(cursor.next());
      @Nullable Object[] row = new @Nullable Object[query.types().size()];
      for (int i = 0; i < row.length; i++) {
        row[i] = batch.column(i).get(batch.row(0));
      }
      return row;
    }
  }

  private void write(
      List<Column> columns,
      @Nullable RecordValue outputs,
      short[] formats,
      EvaluationContext evaluation) {
    List<SqlType> types = Each.map(columns, Column::type);
    BatchBuilder row = new BatchBuilder(types);
    row.appendDatums(
        outputs == null ? new @Nullable Object[types.size()] : outputs.values().toArray());
    new ResultEncoder(results, evaluation, types, formats)
        .rows(requireNonNull(row.takeIfAny()), 0, 1);
  }
}
