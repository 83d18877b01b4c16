package io.massifdb.sqlengine.execution.bulk;

import io.massifdb.execution.bulk.BulkLoad;
import io.massifdb.execution.bulk.Load;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.spill.Workspace;
import io.massifdb.execution.write.LargeWrites;
import io.massifdb.execution.write.row.WaitingEntries;
import io.massifdb.execution.write.row.WaitingEntries.UniqueKeys;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.txnlayer.ConditionFailedException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Takes the rows of an INSERT, a COPY or a rewrite, and chooses the first way that is open:
///
/// 1. They are ingested if only this transaction sees the table ([BulkLoad]).
/// 2. They replace the indexes of an empty table if the commit follows ([EmptyTableLoad]).
/// 3. They go to the transaction's buffer. The entries of a load wait there to be sorted
///    ([WaitingEntries]), which the operators of a query arrange once it proves large.
public final class InsertSink implements Load {
  /// How the rows arrive.
  public enum Input {
    /// From the statement's own query.
    QUERY,

    /// In batches, each of which is written like a statement.
    BATCHES,

    /// Like that, and the transaction commits between [#finish] and [#close].
    BATCHES_THEN_COMMIT
  }

  private final PhysicalPlan.Mutation plan;
  private final Supplier<ExecutionContext> statements;
  private @Nullable ExecutionContext ingesting;
  private Load ingestion = Load.NONE;
  private @Nullable EmptyTableLoad replacement;
  private @Nullable WaitingEntries waiting;
  private @Nullable Workspace workspaceOfLateChecks;
  private boolean mayHoldEntries;

  /// @param statements begins a statement of the plan
  public InsertSink(
      BulkLoads bulk,
      PlannedStatement statement,
      Input input,
      Supplier<ExecutionContext> statements) {
    this.plan = (PhysicalPlan.Mutation) statement.plan();
    this.statements = statements;
    this.mayHoldEntries = input != Input.QUERY;
    // Ingested rows appear only at the end, too late for a function that looks for them.
    if (plan instanceof PhysicalPlan.Insert insert && !statement.writesRowByRow()) {
      if (bulk.mayIngest(insert)) {
        ingest(bulk, statements.get());
      } else if (input == Input.BATCHES_THEN_COMMIT) {
        replacement = bulk.intoExisting(insert, statements);
      }
    }
  }

  private void ingest(BulkLoads bulk, ExecutionContext context) {
    BulkLoad load = bulk.into(plan.table(), context);
    ingestion = load;
    ingesting = context.withData(context.data().withReads(bulk.readsAtGateway()).withWrites(load));
  }

  /// Returns the context in which to write the next rows.
  ///
  /// @param rows how many they are, if they come in a batch
  public ExecutionContext forRows(int rows) {
    if (ingesting != null) {
      return ingesting;
    }
    ExecutionContext context = statements.get();
    if (mayHoldEntries) {
      // The size of a load is not known ahead, and its first entries must be in order too.
      mayHoldEntries = false;
      // A flush at the end is cheaper than a read of each key only for a load that looks large.
      UniqueKeys uniqueKeys =
          LargeWrites.uniqueKeys(plan, context.data(), /* mayFlush= */ rows >= Batch.CAPACITY);
      waiting = WaitingEntries.begin(context.data(), context.workspace(), uniqueKeys);
      workspaceOfLateChecks =
          waiting != null && uniqueKeys == UniqueKeys.WAIT_WITH_CHECKS ? context.workspace() : null;
    }
    return replacement == null ? context : replacement.forBatch(context, rows);
  }

  /// Returns the statement's error for a flush that has found a key taken.
  public RuntimeException errorFor(ConditionFailedException failed) {
    return waiting == null ? failed : waiting.errorFor(failed);
  }

  /// Returns null unless the load is in a block and checks its keys only when they are flushed.
  public @Nullable Workspace workspaceOfLateChecks() {
    return workspaceOfLateChecks;
  }

  @Override
  public void finish() {
    ingestion.finish();
    if (waiting != null) {
      try {
        waiting.finish();
      } catch (ConditionFailedException failed) {
        throw errorFor(failed);
      }
    }
    if (replacement != null) {
      replacement.finish();
    }
  }

  @Override
  public void close() {
    if (waiting != null) {
      waiting.close();
    }
    if (replacement != null) {
      replacement.close();
    }
    ingestion.close();
  }
}
