package io.massifdb.execution.operator.scan;

import static java.util.Objects.requireNonNull;

import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.execution.operator.OnDemandOperator;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.WantedRowsOperator;
import io.massifdb.execution.usage.Reads;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.eval.CompiledExpression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.planner.plan.PhysicalPlan.KeyLookup;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Fetches and locks the rows of a unique index whose keys the input supplies, with one request of
/// sorted keys per batch.
public final class KeyLookupOperator implements OnDemandOperator {
  private final KeyLookup plan;
  private final Operator input;
  private final EvaluationContext context;
  private final RowLocker locker;
  private final EntryDecoder decoder;
  private final @Nullable CompiledExpression condition;
  private final List<SqlType> pairTypes;

  /// Prevents duplicates under SKIP LOCKED, where the input resumes at a later snapshot and may
  /// meet a moved row again.
  private final Set<Key> delivered = new HashSet<>();

  public KeyLookupOperator(
      KeyLookup plan, Operator input, DataAccess data, EvaluationContext context) {
    this.plan = plan;
    this.input = new WantedRowsOperator(input);
    this.context = context;
    this.locker =
        new RowLocker(plan.index(), new Expressions(plan.keys()), plan.locking(), data, context);
    this.decoder = new EntryDecoder(plan.index(), plan.sources());
    this.condition = Expressions.compile(plan.condition());
    this.pairTypes = new ArrayList<>(plan.input().types());
    this.pairTypes.addAll(decoder.types());
  }

  @Override
  public void open() {
    delivered.clear();
    input.open();
  }

  @Override
  public @Nullable Batch next(int wanted) {
    for (Batch batch = input.next(wanted); batch != null; batch = input.next(wanted)) {
      context.checkCancelled();
      Batch joined = join(batch);
      if (joined.size() > 0) {
        return joined;
      }
    }
    return null;
  }

  private Batch join(Batch batch) {
    @Nullable Key[] wanted = locker.keys(batch);
    Map<Key, KeyValue> found = locker.fetchNewest(wanted);
    Reads.lookup(locker.data().usage(), plan, wanted.length, found.size());
    BatchBuilder builder = new BatchBuilder(pairTypes);
    int inputWidth = batch.columnCount();
    for (int i = 0; i < wanted.length; i++) {
      Key key = wanted[i];
      KeyValue row = key == null ? null : found.get(key);
      if (row != null && (!plan.locking().skips() || delivered.add(row.key()))) {
        @Nullable Object[] pair = new @Nullable Object[pairTypes.size()];
        for (int c = 0; c < inputWidth; c++) {
          pair[c] = batch.get(i, c);
        }
        @Nullable Object[] fetched = decoder.decode(row.key(), requireNonNull(row.value()));
        System.arraycopy(fetched, 0, pair, inputWidth, fetched.length);
        builder.appendDatums(pair);
      }
    }
    Batch pairs = builder.take();
    if (condition != null && pairs.size() > 0) {
      int[] selection = new int[pairs.size()];
      pairs = pairs.select(selection, condition.filter(pairs, selection, context));
    }
    return pairs;
  }

  @Override
  public void close() {
    input.close();
  }
}
