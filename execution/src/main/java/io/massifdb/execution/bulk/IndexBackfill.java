package io.massifdb.execution.bulk;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.layout.VectorLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.DataReads;
import io.massifdb.execution.access.DataWrites;
import io.massifdb.execution.access.Specs;
import io.massifdb.execution.write.row.DuplicateKeys;
import io.massifdb.execution.write.row.ExclusionCheck;
import io.massifdb.execution.write.row.IndexValues;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.value.RowStamps;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.planner.plan.Locking;
import io.massifdb.txnlayer.Claims;
import io.massifdb.txnlayer.LockNotAvailableException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Writes the entries of a new index for the existing rows. It works in steps, so that each can be
/// its own transaction: call [#run] with the span that the last call returned until that is null.
public final class IndexBackfill {
  private static final int STEP_ROWS = 500;
  private static final Locking WITHOUT_WAITING =
      new Locking(LockStrength.EXCLUSIVE, WaitPolicy.NO_WAIT);

  private IndexBackfill() {}

  /// The whole backfill in one transaction.
  ///
  /// @return rows read
  /// @throws SqlException 23505 when rows collide in a unique index
  public static long runAll(
      DataAccess data, TableLayout table, int indexId, EvaluationContext context) {
    KeySpan rest = table.primary().span();
    long rows = 0;
    while (rest != null) {
      Progress progress = run(data, table, indexId, rest, context);
      rows += progress.rows();
      rest = progress.rest();
      context.checkCancelled();
    }
    return rows;
  }

  /// One step: at least one row, about [#STEP_ROWS] at most.
  ///
  /// @param span part of the primary index; `TableLayout.of(...).primary().span()` to start with
  public static Progress run(
      DataAccess data, TableLayout layout, int indexId, KeySpan span, EvaluationContext context) {
    IndexLayout target = layout.index(indexId);
    IndexValues values = new IndexValues(layout, List.of(target), context);
    List<KeyValue> unique = new ArrayList<>();
    ExclusionCheck exclusion =
        target.excludes() ? new ExclusionCheck(layout, target, data, context) : null;
    long rows = 0;
    Key last = null;
    try (DataReads.Chunks chunks =
        data.reads().scan(Specs.scan(KeySpans.of(span), false, null, STEP_ROWS, Locking.NONE))) {
      for (DataReads.Chunk chunk = chunks.next(); chunk != null; chunk = chunks.next()) {
        for (KeyValue pair : chunk.pairs()) {
          byte[] value = pair.value();
          if (value == null) {
            throw new AssertionError("a scan gave a deleted row");
          }
          @Nullable Object[] row = new @Nullable Object[layout.columns().size()];
          layout.primary().decode(pair.key().bytes(), value, row);
          values.ofNew(row);
          if (target.mayConflict(row)) {
            unique.add(target.entry(row));
          } else if (target.vectors() != null) {
            addPending(data, target, pair.key(), row);
          } else {
            layout
                .keys(target, row)
                .forEach(key -> data.writes().write(DataWrites.Kind.ROW, key, target.value(row)));
          }
          if (exclusion != null) {
            ExclusionCheck.requirePeriod(layout, target, row);
            exclusion.note(row);
          }
          rows++;
          last = pair.key();
        }
      }
    }
    writeUnique(data, layout, target, unique, context);
    if (exclusion != null) {
      exclusion.validateNoted();
    }
    boolean more = last != null && rows >= STEP_ROWS && last.next().compareTo(span.end()) < 0;
    return new Progress(rows, more && last != null ? new KeySpan(last.next(), span.end()) : null);
  }

  private static void addPending(
      DataAccess data, IndexLayout index, Key rowKey, @Nullable Object[] row) {
    VectorLayout vectors = requireNonNull(index.vectors());
    KeyValue entry =
        index.includes(row) ? vectors.added(rowKey, row[vectors.ordinal()], RowStamps.NONE) : null;
    if (entry != null) {
      data.writes().write(DataWrites.Kind.ENTRY, entry.key(), entry.value());
    }
  }

  /// An entry that a concurrent writer has already made for the same row is no conflict.
  private static void writeUnique(
      DataAccess data,
      TableLayout table,
      IndexLayout index,
      List<KeyValue> entries,
      EvaluationContext context) {
    if (entries.isEmpty()) {
      return;
    }
    List<byte @Nullable []> present = lockAll(data, entries.stream().map(KeyValue::key).toList());
    List<KeyValue> missing = new ArrayList<>();
    for (int i = 0; i < entries.size(); i++) {
      byte[] old = present.get(i);
      if (old == null) {
        missing.add(entries.get(i));
      } else if (!Arrays.equals(old, entries.get(i).value())) {
        throw DuplicateKeys.ofNewIndex(table, index, entries.get(i).key(), context);
      }
    }
    if (!missing.isEmpty()) {
      data.writes()
          .insert(missing, taken -> DuplicateKeys.ofNewIndex(table, index, taken, context));
    }
  }

  /// Never waits while holding some of the locks, because a user's writer could become the victim
  /// of that deadlock.
  private static List<byte @Nullable []> lockAll(DataAccess data, List<Key> keys) {
    Claims claims = data.checks().claims();
    while (true) {
      try {
        return data.reads().read(keys, Specs.check(WITHOUT_WAITING)).values();
      } catch (LockNotAvailableException _) {
        claims.giveBackAll();
      }
      for (Key key : keys) {
        var _ = data.reads().read(List.of(key), Specs.check(Locking.EXCLUSIVE)).values();
        claims.giveBackAll();
      }
    }
  }

  /// @param rest what is still to be read; null = done
  public record Progress(long rows, @Nullable KeySpan rest) {}
}
