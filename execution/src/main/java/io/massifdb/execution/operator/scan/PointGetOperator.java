package io.massifdb.execution.operator.scan;

import static io.massifdb.execution.operator.scan.EntryProgram.present;
import static java.util.Objects.requireNonNull;

import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.Specs;
import io.massifdb.execution.operator.OnDemandOperator;
import io.massifdb.execution.operator.PlanParts;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.planner.plan.Locking;
import io.massifdb.planner.plan.PhysicalPlan.PointGet;
import io.massifdb.txnlayer.LockNotAvailableException;
import io.massifdb.txnlayer.ReadSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Fetches rows by their full key.
public final class PointGetOperator implements OnDemandOperator {
  private final PointGet plan;
  private final int batchRows;
  private final DataAccess data;
  private final EvaluationContext context;
  private final EntryProgram entries;
  private final PlanParts parts;
  private List<Key> keys = List.of();
  private int next;
  private @Nullable Consumer<Batch> beforeWait;
  private boolean keepsSnapshot;

  public PointGetOperator(
      PointGet plan, int batchRows, DataAccess data, EvaluationContext context, PlanParts parts) {
    this.parts = parts;
    this.batchRows = batchRows;
    this.plan = plan;
    this.data = data;
    this.context = context;
    this.entries = new EntryProgram(plan, plan.filter(), plan.projections(), parts);
  }

  @Override
  public void open() {
    keys = new SpanEncoder(plan.index(), context).keys(plan.spans());
    next = 0;
  }

  @Override
  public @Nullable Batch next(int wanted) {
    while (next < keys.size()) {
      int end =
          Math.min(keys.size(), next + Math.min(plan.locking().locks() ? wanted : ALL, batchRows));
      List<Key> chunk = keys.subList(next, end);
      next = end;
      Batch batch = testsBeforeLocking() ? lockMatching(chunk) : fetch(chunk);
      if (batch.size() > 0) {
        return batch;
      }
    }
    return null;
  }

  /// At READ COMMITTED a row that does not match in the snapshot is neither awaited nor locked.
  private boolean testsBeforeLocking() {

    return plan.locking().locks() && data.reads().isReadCommitted() && plan.filter() != null;
  }

  /// Only a row that has changed is tested again, since the filter may be volatile.
  private Batch lockMatching(List<Key> chunk) {
    EntryProgram filter = new EntryProgram(plan, plan.filter(), List.of(), parts);
    List<Key> present = new ArrayList<>(chunk.size());
    List<byte[]> seen = present(chunk, data.reads().read(chunk, ReadSpec.PLAIN).values(), present);
    data.usage().read(plan.index().tableId(), plan.index().indexId(), chunk.size(), seen.size());
    Batch passed = filter.run(present, seen, context);
    Map<Key, byte[]> matching = new TreeMap<>();
    for (int i = 0; i < passed.size(); i++) {
      matching.put(present.get(passed.row(i)), seen.get(passed.row(i)));
    }
    List<Key> locked = new ArrayList<>();
    List<byte[]> newest = lock(List.copyOf(matching.keySet()), locked);
    List<Integer> kept =
        IntStream.range(0, locked.size())
            .filter(i ->
                Arrays.equals(newest.get(i), matching.get(locked.get(i)))
                    || filter.run(List.of(locked.get(i)), List.of(newest.get(i)), context).size()
                        > 0)
            .boxed()
            .toList();
    Batch rows =
        new EntryProgram(plan, null, plan.projections(), parts)
            .run(Each.map(kept, locked::get), Each.map(kept, newest::get), context);
    return plan.columns().isEmpty() ? rows.withoutColumns() : rows;
  }

  private List<byte @Nullable []> read(List<Key> chunk) {

    ColumnsRead columns = new ColumnsRead(plan.index().valueLayout(), plan.sources());
    if (plan.locking().equals(Locking.NONE) && !columns.areAll()) {
      return data.reads().read(chunk, ReadSpec.ofPart(columns)).values();
    }
    return chunk.size() == 1
        ? Collections.singletonList(
            data.reads().read(List.of(chunk.getFirst()), Specs.read(plan.locking())).value())
        : data.reads().read(chunk, Specs.read(plan.locking())).values();
  }

  /// Like [EntryProgram#present], but locks the rows. A row whose key has changed matches only if
  /// the new key is wanted too.
  private List<byte[]> lock(List<Key> chunk, List<Key> present) {
    List<@Nullable KeyValue> locked = follow(chunk);
    List<byte[]> rows = new ArrayList<>(chunk.size());
    for (int i = 0; i < chunk.size(); i++) {
      KeyValue row = locked.get(i);
      if (row != null && (row.key().equals(chunk.get(i)) || keys.contains(row.key()))) {
        present.add(row.key());
        rows.add(requireNonNull(row.value()));
      }
    }
    return rows;
  }

  /// Before waiting for a row's lock, passes the row as of the snapshot to `test`.
  public void beforeWait(Consumer<Batch> test) {
    beforeWait = test;
    keepSnapshot();
  }

  /// Tries each lock without waiting first, which keeps the lock holder's commit out of the
  /// snapshot.
  public void keepSnapshot() {
    keepsSnapshot = true;
  }

  private List<@Nullable KeyValue> follow(List<Key> chunk) {
    boolean searched = keys.size() > 1;
    Consumer<Batch> test = beforeWait;
    if (keepsSnapshot && chunk.size() == 1) {
      try {
        return data.reads()
            .read(
                chunk,
                Specs.following(
                    new Locking(plan.locking().strength(), WaitPolicy.NO_WAIT), searched))
            .pairs();
      } catch (LockNotAvailableException _) {
        if (test != null) {
          List<Key> present = new ArrayList<>();
          List<byte[]> seen =
              present(chunk, data.reads().read(chunk, ReadSpec.PLAIN).values(), present);
          test.accept(entries.run(present, seen, context));
        }
      }
    }
    return data.reads().read(chunk, Specs.following(plan.locking(), searched)).pairs();
  }

  private Batch fetch(List<Key> chunk) {
    List<Key> present = new ArrayList<>(chunk.size());
    List<byte[]> rows =
        plan.locking().locks() ? lock(chunk, present) : present(chunk, read(chunk), present);
    data.usage().read(plan.index().tableId(), plan.index().indexId(), chunk.size(), rows.size());
    Batch passed = entries.run(present, rows, context);
    return plan.columns().isEmpty() ? passed.withoutColumns() : passed;
  }

  @Override
  public void close() {
    keys = List.of();
  }
}
