package io.massifdb.sqlengine.execution;

import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.BatchInserter;
import io.massifdb.execution.RejectedRows;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.reference.ReferenceEvents;
import io.massifdb.execution.spill.Workspace;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlengine.execution.bulk.InsertSink;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.txnlayer.ConditionFailedException;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Inserts batches of rows that do not come from a plan, such as those of COPY. They go to an
/// [InsertSink].
public final class TableLoad implements AutoCloseable {
  private final PlanExecutor executor;
  private final BatchInserter inserter;
  private final PlannedStatement statement;
  private final InsertSink sink;

  /// References that are checked at the end, since a row may refer to one in a later batch.
  private final ReferenceEvents unchecked;

  private long rows;

  /// @param statement the plan of `INSERT INTO table (columns) VALUES ($1, $2 ...)`
  public TableLoad(PlanExecutor executor, PlannedStatement statement) {
    this(executor, statement, false);
  }

  /// @param commitsAtEnd whether the transaction commits between [#finish] and [#close]
  public TableLoad(PlanExecutor executor, PlannedStatement statement, boolean commitsAtEnd) {
    this.statement = statement;
    this.executor = executor;
    this.inserter = new BatchInserter((PhysicalPlan.Mutation) statement.plan());
    this.unchecked = new ReferenceEvents(executor.triggers());
    this.sink =
        executor.sink(
            statement,
            commitsAtEnd ? InsertSink.Input.BATCHES_THEN_COMMIT : InsertSink.Input.BATCHES);
  }

  /// The columns of the batch are the plan's parameters.
  public void add(Batch batch) {
    add(batch, null);
  }

  /// @param locate adds the origin of a rejected row to its error
  public void add(
      Batch batch, @Nullable BiFunction<SqlException, RejectedRows.Place, SqlException> locate) {
    ExecutionContext context =
        sink.forRows(batch.size())
            .withReferences(new ReferenceEvents(executor.triggers(), unchecked.triggers()));
    try (ReferenceEvents events = context.references()) {
      events.checkAtEnd(inserter.plan().table().tableId());
      rows += inserter.insert(batch, context);
      unchecked.takeFrom(events);
    } catch (ConditionFailedException failed) {
      throw sink.errorFor(failed);
    } catch (SqlException e) {
      if (locate == null) {
        throw e;
      }
      // Rows that triggers or functions produced cannot be re-evaluated to find the rejected one.
      RejectedRows.Place place =
          inserter.plan().duties().mayChangeRows() || statement.writesRowByRow()
              ? inserter.unfinished()
              : isAboutData(e) ? inserter.rejected(batch, e, context) : null;
      throw place == null ? e : locate.apply(e, place);
    }
  }

  /// See [InsertSink#workspaceOfLateChecks].
  public @Nullable Workspace workspaceOfLateChecks() {
    return sink.workspaceOfLateChecks();
  }

  /// Whether the error is a data exception or a constraint violation.
  private static boolean isAboutData(SqlException error) {
    String code = error.state().code();
    return code.startsWith("22") || code.startsWith("23");
  }

  public TableLayout table() {
    return inserter.plan().table();
  }

  /// Returns the number of rows.
  public long finish() {
    if (rows == 0 && !inserter.plan().duties().triggers().isEmpty()) {
      add(new Batch(0, new Vector[0])); // for the statement triggers
    }
    sink.finish();
    executor.runKeyActionsAndTriggers(unchecked);
    return rows;
  }

  @Override
  public void close() {
    try (unchecked) {
      sink.close();
    }
  }
}
