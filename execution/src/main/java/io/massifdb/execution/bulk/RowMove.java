package io.massifdb.execution.bulk;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.DataReads;
import io.massifdb.execution.write.row.DuplicateKeys;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.codec.RowReader;
import io.massifdb.expression.value.RowStamps;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.txnlayer.ScanSpec;
import org.jspecify.annotations.Nullable;

/// Copies the stored rows of a table to a new primary index. It evaluates nothing, so no trigger,
/// policy, default or domain check can change or reject a row.
public final class RowMove {
  private final TableLayout source;
  private final TableLayout target;
  private final IndexBuild.Listener listener;

  /// For each column of the target, its place in a row of the source; -1 for a dropped column.
  private final int[] origins;

  /// A column of the key in which a NULL was found.
  private @Nullable String withNull;

  /// @param target has no secondary index, and no column that the source lacks
  public RowMove(TableLayout source, TableLayout target, IndexBuild.Listener listener) {
    this.source = source;
    this.target = target;
    this.listener = listener;
    this.origins =
        target.columns().stream()
            .mapToInt(it -> it.state().isWritten() ? source.ordinal(it.id()) : -1)
            .toArray();
  }

  /// Returns the number of rows. As in PostgreSQL, a duplicate is reported rather than a NULL.
  public long run(DataAccess data, PrivateSpans spans, BulkServices services) {
    long rows;
    try (BulkLoad load = new BulkLoad(data.writes(), target, spans, services)) {
      rows = copy(data, load, services.cancelled());
      listener.loadingBegins(rows);
      load.finish();
      listener.loaded(rows);
    } catch (SqlException e) {
      throw e.state().equals(SqlState.UNIQUE_VIOLATION)
          ? DuplicateKeys.ofNewIndex(target.primary(), e)
          : e;
    }
    if (withNull != null) {
      throw new SqlException(
              SqlState.NOT_NULL_VIOLATION,
              "column \"%s\" of relation \"%s\" contains null values"
                  .formatted(withNull, target.name()))
          .withSubject(
              new SqlException.Subject(target.schemaName(), target.name(), withNull, null));
    }
    return rows;
  }

  private long copy(DataAccess data, BulkLoad load, Runnable cancelled) {
    long rows = 0;
    RowReader stamps = new RowReader(source.primary().valueLayout(), new int[0]);
    try (DataReads.Chunks chunks = data.reads().scan(ScanSpec.all(source.primary().span()))) {
      for (DataReads.Chunk chunk = chunks.next(); chunk != null; chunk = chunks.next()) {
        for (KeyValue pair : chunk.pairs()) {
          Work.checkpoint();
          @Nullable Object[] row = decode(pair);
          if (hasKey(row)) {
            // Under its old stamp, the row could get the ctid that another had under the old key.
            long stamp = RowStamps.after(stamps.stamp(requireNonNull(pair.value())), 0);
            byte[] value = RowStamps.stamped(target.primary().value(row), stamp);
            load.insert(new KeyValue(target.primary().key(row), value));
          }
        }
        rows += chunk.pairs().size();
        listener.scanned(chunk.pairs().size());
        cancelled.run();
      }
    }
    return rows;
  }

  private @Nullable Object[] decode(KeyValue pair) {
    @Nullable Object[] old = new @Nullable Object[source.columns().size()];
    source.primary().decode(pair.key().bytes(), requireNonNull(pair.value()), old);
    @Nullable Object[] row = new @Nullable Object[origins.length];
    for (int i = 0; i < row.length; i++) {
      row[i] = origins[i] < 0 ? null : old[origins[i]];
    }
    return row;
  }

  private boolean hasKey(@Nullable Object[] row) {
    for (int ordinal : target.primary().keyOrdinals()) {
      if (row[ordinal] == null) {
        if (withNull == null) {
          withNull = target.columns().get(ordinal).name();
        }
        return false;
      }
    }
    return true;
  }
}
