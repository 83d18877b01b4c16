package io.massifdb.execution.flow;

import io.massifdb.execution.ExecutionContext;
import io.massifdb.execution.TransactionAccess;
import io.massifdb.execution.memory.MemoryBudget;
import io.massifdb.execution.memory.MemoryPool;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.profile.PlanProfile;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.codec.BatchCodec;
import io.massifdb.expression.eval.EvaluationContext;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.routing.RequestCost;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One run of a [Fragment] for a gateway. [#run] has a thread of its own; the rest is thread-safe.
final class Flow {
  private static final Logger LOG = LoggerFactory.getLogger(Flow.class);

  private static final int PART_BYTES = 4 << 20;

  final FlowOutbox outbox;

  /// When the gateway last said something.
  volatile long heardNanos;

  private final FlowRequest.Open task;
  private final Transaction reader;
  private final AtomicLong lockWaitNanos = new AtomicLong();
  private volatile boolean stopped;

  private final EvaluationContext evaluation =
      new EvaluationContext() {
        @Override
        public void checkCancelled() {
          if (stopped) {
            throw new SqlException(SqlState.QUERY_CANCELED, "the flow was closed");
          }
          Work.step();
        }
      };

  Flow(FlowRequest.Open task, Transaction reader) {
    this.task = task;
    this.reader = reader;
    this.outbox = new FlowOutbox(task.creditBytes());
  }

  void run(MemoryPool memory, SpillSpace spill, Clock clock) {
    MemoryBudget budget = new MemoryBudget(task.operatorBytes(), task.limitBytes(), memory);
    PlanProfile profile = task.measured() ? new PlanProfile(clock::monotonicNanos) : null;
    ExecutionContext context =
        ExecutionContext.withoutSession(
                new TransactionAccess(reader, false), evaluation, budget, spill)
            .withProfile(profile);
    try {
      reader.observe(profile == null ? null : this::note);
      reader.setLockTimeout(task.lockTimeout());
      budget.reserve(task.fragment().length);
      Fragment fragment = FragmentCodec.decode(task.fragment());
      produce(fragment.over(task.spans(), context));
      outbox.finish(profile == null ? List.of() : fragment.efforts(profile), lockWaitNanos.get());
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
      LOG.debug("a flow is left to its gateway", e);
      outbox.fail();
    } catch (AssertionError e) {
      outbox.fail();
      throw e;
    } finally {
      reader.observe(null);
      budget.release(budget.usedBytes());
    }
  }

  private void produce(Operator rows) {
    try (rows) {
      rows.open();
      for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
        send(batch);
        evaluation.checkCancelled();
      }
    }
  }

  /// A wide batch travels in parts, so that a frame fits into a message.
  private void send(Batch batch) {
    byte[] encoded = BatchCodec.encode(batch);
    int parts = Math.min(batch.size(), Math.ceilDiv(encoded.length, PART_BYTES));
    if (parts <= 1) {
      outbox.add(encoded);
      return;
    }
    int rows = batch.size() / parts;
    for (int from = 0; from < batch.size(); from += rows) {
      send(batch.part(from, Math.min(batch.size(), from + rows)));
      evaluation.checkCancelled();
    }
  }

  /// Other flows of the transaction on this node are heard too.
  private void note(RequestCost cost) {
    if (cost instanceof RequestCost.OfRange request && task.spans().contains(request.key())) {
      lockWaitNanos.addAndGet(cost.waits().lockNanos());
    }
  }

  void stop() {
    stopped = true;
    outbox.fail();
    reader.cancel();
  }
}
