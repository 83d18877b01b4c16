package io.massifdb.sqlengine.execution;

import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.BatchInserter;
import io.massifdb.execution.RejectedRows;
import io.massifdb.execution.bulk.BulkLoad;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.reference.ReferenceEvents;
import io.massifdb.execution.spill.Workspace;
import io.massifdb.execution.write.LargeWrites;
import io.massifdb.execution.write.row.WaitingEntries;
import io.massifdb.execution.write.row.WaitingEntries.UniqueKeys;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlengine.execution.bulk.EmptyTableLoad;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.txnlayer.ConditionFailedException;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Inserts batches of rows that do not come from a plan, such as those of COPY. It ingests them if
/// the table allows that, and otherwise runs each batch as a statement.
public final class TableLoad implements AutoCloseable {
  private final PlanExecutor executor;
  private final BatchInserter inserter;
  private final PlannedStatement statement;
  private final @Nullable ExecutionContext ingesting;
  private final @Nullable EmptyTableLoad existing;

  /// References that are checked at the end, since a row may refer to one in a later batch.
  private final ReferenceEvents unchecked;

  private @Nullable WaitingEntries waiting;
  private @Nullable Workspace workspaceOfLateChecks;
  private boolean begun;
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
    ingesting =
        statement.plan() instanceof PhysicalPlan.Insert insert
                && executor.mayIngest(insert, statement)
            ? executor.beginInsert(statement)
            : null;
    existing =
        commitsAtEnd
                && ingesting == null
                && !statement.writesRowByRow()
                && statement.plan() instanceof PhysicalPlan.Insert insert
            ? executor.bulk().intoExisting(insert)
            : null;
  }

  /// The columns of the batch are the plan's parameters.
  public void add(Batch batch) {
    add(batch, null);
  }

  /// @param locate adds the origin of a rejected row to its error
  public void add(
      Batch batch, @Nullable BiFunction<SqlException, RejectedRows.Place, SqlException> locate) {
    ExecutionContext context =
        nextContext(batch.size())
            .withReferences(new ReferenceEvents(executor.triggers(), unchecked.triggers()));
    try (ReferenceEvents events = context.references()) {
      events.checkAtEnd(inserter.plan().table().tableId());
      rows += inserter.insert(batch, context);
      unchecked.takeFrom(events);
    } catch (ConditionFailedException failed) {
      throw errorFor(failed);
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

  private ExecutionContext nextContext(int batchRows) {
    if (ingesting != null) {
      return ingesting;
    }
    ExecutionContext context = executor.beginInsert(statement);
    if (!begun) {
      // The size of a load is not known ahead, and its first entries must be in order too.
      begun = true;
      // A flush at the end is cheaper than a read of each key only for a load that looks large.
      UniqueKeys uniqueKeys =
          LargeWrites.uniqueKeys(
              (PhysicalPlan.Mutation) statement.plan(),
              context.data(),
              /* mayFlush= */ batchRows >= Batch.CAPACITY);
      waiting = WaitingEntries.begin(context.data(), context.workspace(), uniqueKeys);
      workspaceOfLateChecks =
          waiting != null && uniqueKeys == UniqueKeys.WAIT_WITH_CHECKS ? context.workspace() : null;
    }
    return existing == null ? context : existing.forBatch(context, batchRows);
  }

  private RuntimeException errorFor(ConditionFailedException failed) {
    return waiting == null ? failed : waiting.errorFor(failed);
  }

  /// Returns null unless the load is in a block and checks its keys only when they are flushed.
  public @Nullable Workspace workspaceOfLateChecks() {
    return workspaceOfLateChecks;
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
    if (ingesting != null && ingesting.data().writes() instanceof BulkLoad load) {
      load.finish();
    }
    if (waiting != null) {
      try {
        waiting.finish();
      } catch (ConditionFailedException failed) {
        throw errorFor(failed);
      }
    }
    if (existing != null) {
      existing.finish(() -> executor.beginInsert(statement));
    }
    executor.runKeyActionsAndTriggers(unchecked);
    return rows;
  }

  @Override
  public void close() {
    if (waiting != null) {
      waiting.close();
    }
    if (existing != null) {
      existing.close();
    }
    unchecked.close();
    if (ingesting != null && ingesting.data().writes() instanceof BulkLoad load) {
      load.close();
    }
  }
}
