package io.massifdb.execution.write.step;

import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.cte.CteRows;
import io.massifdb.execution.profile.MeasuredOperator;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.execution.write.MergeTargets;
import io.massifdb.execution.write.MutationOperator;
import io.massifdb.execution.write.WritingOperator;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Once;
import io.massifdb.planner.plan.PhysicalPlan.Outcome;
import io.massifdb.planner.plan.PhysicalPlan.Step;
import io.massifdb.planner.plan.PhysicalPlan.WithSteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Runs the steps of a statement to completion, storing their rows, and runs its body. No part sees
/// another's writes, and if two change the same row the first wins ([ChangedRows]). So the order is
/// PostgreSQL's: the CTEs that the body reads, the body, then the other CTEs from last to first.
/// Plain INSERTs run last, so that they can take keys that other parts free.
public final class StepsOperator implements MutationOperator {
  private final WithSteps plan;
  private final List<Part> parts;
  private final Operator body;
  private final Set<StepRows> readByBody;
  private final ExecutionContext context;

  /// The result of a body that ran before some steps.
  private final StepRows earlyResult = new StepRows();

  /// The rows of each part, and [#earlyResult] for the body, in the order in which PostgreSQL runs
  /// them. Foreign keys are judged in that order. Empty unless the steps are CTEs.
  private final List<StepRows> order = new ArrayList<>();

  private @Nullable Operator result;
  private long bodyRows;
  private StepRows running = earlyResult;

  /// A step with its operator, where its rows go, and the rows of other steps that it reads.
  public record Part(Step step, Operator operator, StepRows rows, Set<StepRows> reads) {}

  public StepsOperator(
      WithSteps plan,
      List<Part> parts,
      Operator body,
      Set<StepRows> readByBody,
      ExecutionContext context) {
    this.plan = plan;
    this.parts = parts;
    this.body = body;
    this.readByBody = readByBody;
    this.context = context;
  }

  @Override
  public void open() {
    bodyRows = 0;
  }

  @Override
  public @Nullable Batch next() {
    if (result == null) {
      if (plan.outcome() == Outcome.BODY) {
        orderCtes();
      }
      if (context.isRowByRow(plan)) {
        using(0, this::runOnDemand);
      } else {
        if (plan.outcome() == Outcome.BODY) {
          runCtes();
        }
        parts.forEach(this::run);
      }
      enter(earlyResult);
      result = earlyResult.isSet() ? earlyResult.reader() : body;
      result.open();
    }
    Batch batch = result.next();
    bodyRows += batch == null ? 0 : batch.size();
    return batch;
  }

  private void orderCtes() {
    order.clear();
    readParts(readByBody).forEach(this::addToOrder);
    order.add(earlyResult);
    parts.reversed().forEach(this::addToOrder);
  }

  /// The body pulls rows from the steps, and then those that write run to their ends.
  private void runOnDemand() {
    for (Part part : parts) {
      part.rows()
          .computeOnDemand(new CteRows(new OnDemand(part), part.step().plan().types(), context));
    }
    for (Part part : parts.reversed()) {
      if (freesKeysForBody(part)) {
        part.rows().finish();
      }
    }
    drain(body, plan.body(), earlyResult);
    for (Part part : parts.reversed()) {
      if (part.step().plan() instanceof PhysicalPlan.Mutation
          || part.step().plan() instanceof WithSteps) {
        part.rows().finish();
      }
    }
  }

  /// Keeps routines from changing the definition of a table that a paused step writes to.
  private void using(int from, Runnable work) {
    for (int i = from; i < parts.size(); i++) {
      if (parts.get(i).step().plan() instanceof PhysicalPlan.Mutation write) {
        int next = i + 1;
        context.references().session().using(write, () -> using(next, work));
        return;
      }
    }
    work.run();
  }

  private boolean freesKeysForBody(Part part) {
    return order.indexOf(part.rows()) > order.indexOf(earlyResult)
        && plan.body() instanceof PhysicalPlan.Mutation insert
        && !changesOldRows(insert)
        && part.step().plan() instanceof PhysicalPlan.Mutation change
        && changesOldRows(change)
        && change.table().tableId() == insert.table().tableId();
  }

  /// Runs all steps except the plain INSERTs whose rows are not read.
  private void runCtes() {
    runSources(readByBody);
    // Run a query body before the remaining parts can wait for locks, or it might see the commits
    // that they waited for.
    if ((changesOldRows(plan.body()) || plan.body().isReadOnly())
        && parts.stream().anyMatch(part -> !part.rows().isSet())) {
      drain(body, plan.body(), earlyResult);
    }
    for (Part part : parts.reversed()) {
      if (changesOldRows(part.step().plan())) {
        run(part);
      }
    }
  }

  private List<Part> readParts(Set<StepRows> read) {
    return parts.stream().filter(part -> read.contains(part.rows())).toList();
  }

  private void addToOrder(Part part) {
    if (!order.contains(part.rows())) {
      readParts(part.reads()).forEach(this::addToOrder);
      order.add(part.rows());
    }
  }

  private void enter(StepRows part) {
    running = part;
    if (!order.isEmpty()) {
      context.references().enterPart(order.indexOf(part));
    }
  }

  private static boolean changesOldRows(PhysicalPlan part) {
    return switch (part) {
      case PhysicalPlan.Insert insert -> insert.conflict() != null;
      case PhysicalPlan.Update _, PhysicalPlan.Delete _ -> true;
      case PhysicalPlan.PartitionedWrite write -> changesOldRows(write.statement());
      case WithSteps steps -> steps.children().stream().anyMatch(StepsOperator::changesOldRows);
      default -> false;
    };
  }

  private void runSources(Set<StepRows> read) {
    readParts(read).forEach(this::run);
  }

  private void run(Part part) {
    if (part.rows().isSet()) {
      return;
    }
    runSources(part.reads());
    RowSpool rows = drain(part.operator(), part.step().plan(), part.rows());
    Once once = part.step().once();
    if (once != null) {
      MergeTargets.requireDistinct(rows, once, context);
    }
  }

  private RowSpool drain(Operator operator, PhysicalPlan source, StepRows into) {
    RowSpool rows = new RowSpool(source.types(), context.workspace());
    into.set(rows);
    enter(into);
    rows.drain(operator);
    return rows;
  }

  @Override
  public long affectedRows() {
    return switch (plan.outcome()) {
      case BODY -> rows(body, bodyRows);
      case FIRST_STEP -> rows(parts.getFirst().operator(), 0);
      case MERGE -> {
        long all = rows(body, 0);
        for (Part part : parts) {
          all += rows(part.operator(), 0);
        }
        yield all;
      }
    };
  }

  static long rows(Operator operator, long delivered) {
    return MeasuredOperator.unwrap(operator) instanceof MutationOperator mutation
        ? mutation.affectedRows()
        : delivered;
  }

  @Override
  public void close() {
    try {
      if (result != null) {
        result.close();
      }
    } finally {
      result = null;
      earlyResult.discard();
      parts.forEach(part -> part.rows().discard());
    }
  }

  /// A step that runs in the middle of its reader, and keeps its own events of foreign keys.
  private final class OnDemand implements Operator {
    private final Part part;

    OnDemand(Part part) {
      this.part = part;
      if (MeasuredOperator.unwrap(part.operator()) instanceof WritingOperator write) {
        write.pauseAfterEachRow();
      }
    }

    @Override
    public void open() {
      part.operator().open();
    }

    @Override
    public @Nullable Batch next() {
      StepRows reader = running;
      enter(part.rows());
      Batch batch = part.operator().next();
      enter(reader);
      return batch;
    }

    @Override
    public void close() {
      part.operator().close();
    }
  }
}
