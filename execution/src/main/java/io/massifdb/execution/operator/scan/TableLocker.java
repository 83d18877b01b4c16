package io.massifdb.execution.operator.scan;

import static java.util.Objects.requireNonNull;

import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.RowCodec;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.planner.plan.LockedTable;
import io.massifdb.planner.plan.Retest;
import io.massifdb.txnlayer.TransactionException;
import io.massifdb.txnlayer.TransactionRetryException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Locks the rows of one table for a batch of candidates, each in its partition, and reports which
/// have changed. Changes to columns that the statement does not read are ignored.
final class TableLocker {
  private final LockedTable plan;
  private final List<Integer> places;
  private final DataAccess data;
  private final EvaluationContext context;
  private final Expressions choice;

  /// The rows of the batch whose row of this table is missing or was deleted.
  private final BitSet absent = new BitSet();

  private final Map<Integer, Version> newer = new HashMap<>();

  /// Prevents duplicates under SKIP LOCKED, where the search is not validated, and so may resume at
  /// a later snapshot and meet a moved row again. Null otherwise.
  private final @Nullable Set<Key> delivered;

  private final boolean isJoined;

  /// The snapshot at which a joined search under SKIP LOCKED began.
  private @Nullable Timestamp firstSnapshot;

  private record Version(List<Integer> fields, RecordValue row) {}

  TableLocker(LockedTable plan, Retest retest, DataAccess data, EvaluationContext context) {
    this.plan = plan;
    this.places = retest.outerRows().get(plan.outerRow()).places();
    this.data = data;
    this.delivered = plan.locking().skips() ? new HashSet<>() : null;
    this.isJoined = retest.outerRows().size() > 1;
    this.context = context;
    this.choice =
        new Expressions(
            List.of(
                plan.storedIn(),
                Objects.requireNonNullElse(
                    plan.condition(), new Expression.Constant(true, SqlType.BOOLEAN))));
  }

  void open() {
    if (delivered != null) {
      delivered.clear();
      firstSnapshot = isJoined && !data.reads().isReadCommitted() ? data.reads().snapshot() : null;
    }
  }

  /// Returns the candidates that remain, and adds those that need a second test to `changed`.
  Batch lock(Batch batch, BitSet changed) {
    absent.clear();
    newer.clear();
    Vector[] chosen = choice.evaluate(batch, context);
    Map<Long, IntStream.Builder> byStore = new TreeMap<>();
    for (int i = 0; i < batch.size(); i++) {
      if (chosen[0].get(batch.row(i)) instanceof Long id) {
        byStore.computeIfAbsent(id, _ -> IntStream.builder()).add(batch.row(i));
      } else {
        absent.set(batch.row(i));
      }
    }
    BitSet gone = new BitSet();
    byStore.forEach((id, builder) -> {
      int[] rows = builder.build().toArray();
      lockIn(
          requireNonNull(plan.stores().get(id)),
          batch.select(rows, rows.length),
          chosen[1],
          changed,
          gone);
    });
    newer.keySet().forEach(changed::set);
    if (plan.optional() && !plan.locking().skips()) {
      absent.or(gone);
      changed.or(gone);
      return batch;
    }
    int[] kept =
        IntStream.range(0, batch.size()).map(batch::row).filter(it -> !gone.get(it)).toArray();
    return batch.select(kept, kept.length);
  }

  private void lockIn(
      LockedTable.Store store, Batch batch, Vector wanted, BitSet changed, BitSet gone) {
    RowLocker locker =
        new RowLocker(store.index(), new Expressions(store.keys()), plan.locking(), data, context);
    @Nullable Key[] keys = locker.keys(batch);
    for (int i = 0; i < keys.length; i++) {
      int row = batch.row(i);
      absent.set(row, keys[i] == null);
      // With a newer row of another table the condition may come to hold.
      if (!Boolean.TRUE.equals(wanted.get(row)) && !changed.get(row)) {
        keys[i] = null;
      }
    }
    Map<Key, KeyValue> found = locker.fetchNewest(keys);
    EntryDecoder decoder = new EntryDecoder(store.index(), store.sources());
    List<SqlType> types = decoder.types();
    for (int i = 0; i < keys.length; i++) {
      Key key = keys[i];
      KeyValue entry = key == null ? null : found.get(key);
      if (entry == null || isMetAgain(entry.key())) {
        gone.set(batch.row(i), key != null);
      } else if (data.reads().isReadCommitted() || plan.locking().skips()) {
        List<@Nullable Object> old = new ArrayList<>(types.size());
        for (int field : store.fields()) {
          old.add(batch.get(i, places.get(field)));
        }
        RecordValue newest =
            new RecordValue(
                types, Arrays.asList(decoder.decode(entry.key(), requireNonNull(entry.value()))));
        if (!RowCodec.areIdentical(newest, new RecordValue(types, old))) {
          newer.put(batch.row(i), new Version(store.fields(), newest));
        }
      }
    }
  }

  private boolean isMetAgain(Key key) {
    if (delivered == null || delivered.add(key)) {
      return false;
    }
    // A join may repeat a row, which cannot be told from a moved one once the snapshot has
    // advanced.
    if (firstSnapshot != null && !firstSnapshot.equals(data.reads().snapshot())) {
      throw new TransactionRetryException(
          "a row to lock may have moved", TransactionException.Origin.CHANGE);
    }
    return !isJoined;
  }

  /// Copies the locked version of a row of the last batch into its outer rows.
  void renew(int row, List<@Nullable Object[]> outerRows) {
    @Nullable Object[] values = outerRows.get(plan.outerRow());
    values[values.length - 1] = !absent.get(row);
    Version version = newer.get(row);
    for (int i = 0; version != null && i < version.fields.size(); i++) {
      values[version.fields.get(i)] = version.row.values().get(i);
    }
  }
}
