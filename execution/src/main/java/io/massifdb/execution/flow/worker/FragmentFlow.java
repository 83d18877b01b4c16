package io.massifdb.execution.flow.worker;

import io.massifdb.execution.OperatorFactory;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.DirectReads;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.flow.Flow;
import io.massifdb.execution.flow.FlowFrame;
import io.massifdb.execution.flow.FlowRequest;
import io.massifdb.execution.flow.Flows;
import io.massifdb.execution.flow.Inflow;
import io.massifdb.execution.memory.MemoryBudget;
import io.massifdb.execution.memory.MemoryPool;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.gather.Fragment;
import io.massifdb.execution.operator.gather.FragmentCodec;
import io.massifdb.execution.profile.PlanProfile;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.execution.usage.TableUsage;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.BatchCodec;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.planner.plan.Distribution;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.txnlayer.RequestCost;
import io.massifdb.txnlayer.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A flow that runs the operators of a [Fragment].
public final class FragmentFlow extends Flow {
  private static final Logger LOG = LoggerFactory.getLogger(FragmentFlow.class);

  private static final int PART_BYTES = 4 << 20;

  /// The output for the gateway. If the flow feeds a shuffle, this carries only its statistics.
  private final FlowOutbox outbox;

  private final ShuffleOutput partitions;

  private final FlowRequest.Open task;
  private final Transaction reader;
  private final MemoryPool memory;
  private final SpillSpace spill;
  private final TableUsage usage;
  private final AtomicLong lockWaitNanos = new AtomicLong();
  private volatile boolean stopped;

  private final EvaluationContext evaluation;

  public static Flow.Factory factory(MemoryPool memory, SpillSpace spill, TableUsage usage) {
    return (task, reader) -> new FragmentFlow(task, reader, memory, spill, usage);
  }

  private FragmentFlow(
      FlowRequest.Open task,
      Transaction reader,
      MemoryPool memory,
      SpillSpace spill,
      TableUsage usage) {
    this.evaluation =
        new EvaluationContext() {
          @Override
          public void checkCancelled() {
            if (stopped) {
              throw new SqlException(SqlState.QUERY_CANCELED, "the flow was closed");
            }
            Work.step();
          }
        };
    this.task = task;
    this.reader = reader;
    this.memory = memory;
    this.spill = spill;
    this.usage = usage;
    this.outbox = new FlowOutbox(task.creditBytes());
    this.partitions = new ShuffleOutput(task.wiring().partitions(), task.creditBytes());
  }

  @Override
  protected CompletableFuture<FlowFrame> pull(FlowRequest.Pull pull) {
    return pull.partition() == FlowRequest.Pull.FOR_GATEWAY
        ? outbox.pull(pull.frame())
        : partitions.pull(pull.partition(), pull.frame());
  }

  @Override
  protected void flush() {
    outbox.flush();
    partitions.flush();
  }

  @Override
  protected void run(Flows flows) {
    Clock clock = flows.clock();
    MemoryBudget budget = new MemoryBudget(task.operatorBytes(), task.limitBytes(), memory);
    PlanProfile profile = task.measured() ? new PlanProfile(clock::monotonicNanos) : null;
    ExecutionContext context =
        ExecutionContext.withoutSession(
                DataAccess.onlyReading(new DirectReads(reader, false, null), usage),
                evaluation,
                budget,
                spill)
            .withProfile(profile);
    try {
      reader.observe(profile == null ? null : this::note);
      reader.setLockTimeout(task.lockTimeout());
      budget.reserve(task.fragment().length + bufferBytes());
      Fragment fragment = FragmentCodec.decode(task.fragment());
      Operator rows =
          fragment.over(
              task.spans(), inputs(flows, fragment), new OperatorFactory(context), context);
      if (task.wiring().partitions() == 0) {
        produce(rows, batch -> send(batch, (_, encoded) -> outbox.add(encoded)));
        outbox.finish(
            profile == null ? List.of() : fragment.stageStats(profile), lockWaitNanos.get());
      } else {
        shuffle(flows, fragment, rows, context);
      }
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
      LOG.debug("a flow failed, so its gateway computes that part", e);
      fail();
    } catch (AssertionError e) {
      fail();
      throw e;
    } finally {
      reader.observe(null);
      budget.release(budget.usedBytes());
    }
  }

  /// Allows one frame for each partition that this flow feeds and for each flow that it reads.
  private long bufferBytes() {
    FlowRequest.Wiring wiring = task.wiring();
    return task.creditBytes()
        * (wiring.partitions() + wiring.inputs().stream().mapToLong(List::size).sum());
  }

  private List<Operator> inputs(Flows flows, Fragment fragment) {
    FlowRequest.Wiring wiring = task.wiring();
    List<Operator> inputs = new ArrayList<>();
    for (PhysicalPlan shuffle : Distribution.shuffles(fragment.root())) {
      List<FlowRequest.Address> sources = wiring.inputs().get(inputs.size());
      inputs.add(
          new ShuffleInput(
              () -> new Inflow(flows, sources, wiring.partition(), evaluation), shuffle.types()));
    }
    return inputs;
  }

  private void shuffle(Flows flows, Fragment fragment, Operator rows, ExecutionContext context) {
    Partitioner partitioner = new Partitioner(fragment.keys(), task.wiring().partitions());
    try (ShuffleOutput.Writer writer =
        partitions.writer(
            () -> new Backlog(context.spill(), fragment.root().types()),
            pull -> flows.await(pull, evaluation))) {
      produce(
          rows,
          batch ->
              partitioner.divide(
                  batch,
                  evaluation,
                  (some, partition) ->
                      send(some, (part, encoded) -> writer.add(partition, part, encoded))));
      // Report before the partitions end, so that the statistics are ready when the query's rows
      // are.
      PlanProfile profile = context.profile();
      outbox.finish(
          profile == null ? List.of() : fragment.stageStats(profile, writer.spilledBytes()),
          lockWaitNanos.get());
      writer.finish();
    }
  }

  private void produce(Operator rows, Consumer<Batch> target) {
    try (rows) {
      rows.open();
      for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
        target.accept(batch);
        evaluation.checkCancelled();
      }
    }
  }

  /// Sends a wide batch in parts, so that each frame fits into a message.
  private void send(Batch batch, BiConsumer<Batch, byte[]> target) {
    byte[] encoded = BatchCodec.encode(batch);
    int parts = Math.min(batch.size(), Math.ceilDiv(encoded.length, PART_BYTES));
    if (parts <= 1) {
      target.accept(batch, encoded);
      return;
    }
    int rows = batch.size() / parts;
    for (int from = 0; from < batch.size(); from += rows) {
      send(batch.part(from, Math.min(batch.size(), from + rows)), target);
      evaluation.checkCancelled();
    }
  }

  /// Filters by span, because the observer also receives the costs of the transaction's other flows
  /// on this node.
  private void note(RequestCost cost) {
    KeySpans spans = task.spans();
    if (cost instanceof RequestCost.OfRange request
        && spans != null
        && spans.contains(request.key())) {
      lockWaitNanos.addAndGet(cost.waits().lockNanos());
    }
  }

  private void fail() {
    outbox.fail();
    partitions.fail();
  }

  @Override
  protected void stop() {
    stopped = true;
    fail();
    reader.cancel();
  }
}
