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
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.Locking;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.SpanTemplate;
import io.massifdb.planner.statistics.StatisticsSample;
import io.massifdb.planner.statistics.TableStatistics;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads a table once, in a snapshot of its own, and makes statistics of a sample. Thread-safe.
public final class TableSampler {
  private final TransactionCoordinator transactions;
  private final MemoryPool memory;
  private final SpillSpace spill;
  private final RandomSource random;

  public TableSampler(
      TransactionCoordinator transactions,
      MemoryPool memory,
      SpillSpace spill,
      RandomSource random) {
    this.transactions = transactions;
    this.memory = memory;
    this.spill = spill;
    this.random = random;
  }

  /// @param layout the layout with the expressions of the indexes
  /// @param cancelled throws to abort the scan
  public TableStatistics sample(TableLayout layout, Runnable cancelled) {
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
    Transaction reader = transactions.begin(IsolationLevel.REPEATABLE_READ, true);
    try (ResultCursor cursor = Executor.execute(scan(layout, stored), context(reader))) {
      @Nullable Object[] tableRow = new @Nullable Object[layout.columns().size()];
      @Nullable Object[] row = new @Nullable Object[columns.size()];
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        cancelled.run();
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
      return sample.statistics();
    } finally {
      reader.rollback();
    }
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

  private static PhysicalPlan scan(TableLayout layout, List<TableColumn> columns) {
    return new PhysicalPlan.IndexScan(
        columns.stream().map(it -> new OutputColumn(it.name(), it.type())).toList(),
        layout.name(),
        layout.primary(),
        columns.stream().map(it -> layout.primary().source(it.id())).toList(),
        SpanTemplate.ALL,
        null,
        List.of(),
        null,
        false,
        Locking.NONE);
  }

  private ExecutionContext context(Transaction reader) {
    return ExecutionContext.withoutSession(
        DataAccess.of(reader),
        EvaluationContext.NONE,
        new MemoryBudget(MemoryBudget.DEFAULT_BYTES, MemoryBudget.DEFAULT_BYTES, memory),
        spill);
  }
}
