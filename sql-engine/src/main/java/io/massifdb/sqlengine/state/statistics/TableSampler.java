package io.massifdb.sqlengine.state.statistics;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableColumn;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.name.Recollation;
import io.massifdb.execution.Executor;
import io.massifdb.execution.ResultCursor;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.memory.MemoryBudget;
import io.massifdb.execution.memory.MemoryPool;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.execution.write.row.IndexValues;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.function.hash.Shards;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.Locking;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.SpanTemplate;
import io.massifdb.planner.scalar.Calls;
import io.massifdb.planner.statistics.StatisticsSample;
import io.massifdb.planner.statistics.TableStatistics;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// Reads a table in a snapshot of its own, and makes statistics of a sample. The ranges of a large
/// table send only a part of its rows, chosen by a hash of the key. Thread-safe.
public final class TableSampler {
  /// The ranges send so many times the rows of a sample, since the table's size is an estimate.
  private static final int SURPLUS = 2;

  /// A smaller saving is not worth a second start, and the loss of the exact number of rows.
  private static final int STRIDE_MIN = 4;

  private final ToLongFunction<KeySpan> estimatedRows;
  private final TransactionCoordinator transactions;
  private final MemoryPool memory;
  private final SpillSpace spill;
  private final RandomSource random;

  /// @param estimatedRows asks the ranges about how many rows a span has
  public TableSampler(
      TransactionCoordinator transactions,
      ToLongFunction<KeySpan> estimatedRows,
      MemoryPool memory,
      SpillSpace spill,
      RandomSource random) {
    this.transactions = transactions;
    this.estimatedRows = estimatedRows;
    this.memory = memory;
    this.spill = spill;
    this.random = random;
  }

  /// @param layout the layout with the expressions of the indexes
  /// @param cancelled throws to abort the scan
  public TableStatistics sample(TableLayout layout, Runnable cancelled) {
    return sample(layout, 1, cancelled);
  }

  /// @param stride the ranges send one of so many rows
  private TableStatistics sample(TableLayout layout, int stride, Runnable cancelled) {
    List<IndexLayout> computable =
        Each.filter(layout.secondaries(), it -> isComputable(it, layout));
    IndexValues values = new IndexValues(layout, computable, EvaluationContext.NONE);
    List<TableColumn> columns =
        Each.filter(
            layout.columns(),
            it ->
                it.virtual()
                    ? Each.any(computable, index -> index.dependsOn(layout.ordinal(it.id())))
                    : it.state().isPublic());
    List<TableColumn> stored = Each.filter(columns, it -> !it.virtual());
    List<Integer> scanned = Each.map(stored, it -> layout.ordinal(it.id()));
    List<Integer> sampled = Each.map(columns, it -> layout.ordinal(it.id()));
    List<SqlType> types = columns.stream().map(TableColumn::type).toList();
    StatisticsSample sample =
        new StatisticsSample(columns.stream().map(TableColumn::id).toList(), types, random);
    int wider = 1;
    Transaction reader = transactions.begin(IsolationLevel.REPEATABLE_READ, true);
    try (ResultCursor cursor = Executor.execute(scan(layout, stored, stride), context(reader))) {
      boolean mayThin = stride == 1;
      @Nullable Object[] tableRow = new @Nullable Object[layout.columns().size()];
      @Nullable Object[] row = new @Nullable Object[columns.size()];
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        cancelled.run();
        if (mayThin && cursor.rowCount() > sample.capacity()) {
          mayThin = false;
          wider = strideFor(layout, sample.capacity());
          if (wider >= STRIDE_MIN) {
            break;
          }
        }
        for (int i = 0; i < batch.size(); i++) {
          if (sample.wants()) {
            for (int c = 0; c < scanned.size(); c++) {
              tableRow[scanned.get(c)] = batch.get(i, c);
            }
            values.ofStored(tableRow);
            for (int c = 0; c < row.length; c++) {
              row[c] = tableRow[sampled.get(c)];
            }
            sample.take(row);
          }
        }
      }
    } finally {
      reader.rollback();
    }
    return wider >= STRIDE_MIN
        ? sample(layout, wider, cancelled)
        : sample.statisticsOfOneIn(stride);
  }

  /// Returns 1 if the ranges cannot hash the table's key.
  private int strideFor(TableLayout layout, int capacity) {
    if (!Each.all(key(layout), it -> Shards.accepts(it.type()))) {
      return 1;
    }
    long rows = estimatedRows.applyAsLong(layout.primary().span());
    return Math.clamp(rows / SURPLUS / capacity, 1, Integer.MAX_VALUE);
  }

  private static List<TableColumn> key(TableLayout layout) {
    return Each.filter(
        Each.map(layout.primary().keyOrdinals(), layout.columns()::get), it -> !it.virtual());
  }

  /// The sampler has no session and no other ICU than the node's, and the values of a partial index
  /// do not describe the table.
  private static boolean isComputable(IndexLayout index, TableLayout layout) {
    return index.condition() < 0
        && Each.all(
            layout.expressions(),
            it -> !index.dependsOn(it.ordinal()) || (it.repeatable() && !isStale(it.value())));
  }

  private static boolean isStale(Expression value) {
    return ExpressionTree.any(value, node -> Recollation.isStale(node.type()));
  }

  private PhysicalPlan scan(TableLayout layout, List<TableColumn> columns, int stride) {
    List<TableColumn> read = new ArrayList<>(columns);
    Expression filter = null;
    List<Expression> projections = new ArrayList<>();
    if (stride > 1) {
      columns.forEach(it -> projections.add(new Column(projections.size(), it.type())));
      List<Expression> hashed =
          new ArrayList<>(List.of(number(stride), number(random.nextInt(Integer.MAX_VALUE))));
      for (TableColumn column : key(layout)) {
        if (!read.contains(column)) {
          read.add(column);
        }
        hashed.add(new Column(read.indexOf(column), column.type()));
      }
      filter =
          Calls.call(
              "=", Calls.call(Shards.FUNCTION, hashed.toArray(Expression[]::new)), number(0));
    }
    return new PhysicalPlan.IndexScan(
        columns.stream().map(it -> new OutputColumn(it.name(), it.type())).toList(),
        layout.name(),
        layout.primary(),
        read.stream().map(it -> layout.primary().source(it.id())).toList(),
        SpanTemplate.ALL,
        filter,
        projections,
        null,
        false,
        Locking.NONE);
  }

  private static Expression number(long value) {
    return new Expression.Constant(value, SqlType.INT4);
  }

  private ExecutionContext context(Transaction reader) {
    return ExecutionContext.withoutSession(
        DataAccess.of(reader),
        EvaluationContext.NONE,
        new MemoryBudget(MemoryBudget.DEFAULT_BYTES, MemoryBudget.DEFAULT_BYTES, memory),
        spill);
  }
}
