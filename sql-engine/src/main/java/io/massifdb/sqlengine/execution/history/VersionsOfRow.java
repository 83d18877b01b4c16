package io.massifdb.sqlengine.execution.history;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.Names;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.sqlengine.execution.PastReads;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.txnlayer.SnapshotTooOldException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// `massif_row_versions`: what became of one row, newest first. The store only says when its key
/// was written. A query of the past then reads each version, so the role learns nothing that AS OF
/// SYSTEM TIME would not show it.
final class VersionsOfRow extends ComputedRows {
  private static final List<SqlType> COLUMNS =
      List.of(SqlType.TIMESTAMPTZ, SqlType.TIMESTAMPTZ, SqlType.TEXT, SqlType.JSONB, SqlType.JSONB);

  private final TablePast table;
  private final PlanExecutor executor;
  private final RowKey key;
  private final Timeline timeline;

  /// The row before the commit that was looked at last.
  private @Nullable Row newer;

  private boolean ended;

  /// @param text tells apart values that are equal as JSON, such as 1.0 and 1.00
  private record Row(@Nullable Object json, @Nullable Object text) {}

  VersionsOfRow(TablePast table, List<String> values, PlanExecutor executor) {
    this.table = table;
    this.executor = executor;
    this.key = new RowKey(table.last().table(), values, executor);
    this.timeline = new Timeline(table, key::spans);
    Row last = read(table.last(), Objects.requireNonNull(key.in(table.last().table())));
    this.newer = table.dropped() == null ? last : null;
  }

  @Override
  @Nullable RecordValue compute() {
    while (!ended) {
      Timeline.Commit commit = timeline.next();
      if (commit == null) {
        return last();
      }
      Row older = null;
      try {
        TablePast.Version version = table.at(TablePast.before(commit.at));
        if (version != null) {
          RowKey.Bound bound = key.in(version.table());
          if (bound == null) {
            return last();
          }
          older = read(version, bound);
        }
      } catch (SnapshotTooOldException _) {
        return last();
      } catch (SqlException e) {
        if (!e.state().equals(SqlState.INSUFFICIENT_PRIVILEGE)) {
          throw e;
        }
        // An error would tell the role that a row which it cannot see was written back then.
        return last();
      }
      Row written = newer;
      newer = older;
      if (!Objects.equals(
          older == null ? null : older.text(), written == null ? null : written.text())) {
        String operation =
            older == null ? "INSERT" : written == null ? "DELETE" : commit.isDdl ? "DDL" : "UPDATE";
        return row(commit.at, operation, older, written);
      }
    }
    return null;
  }

  /// The row as it was where it can be followed no further.
  private @Nullable RecordValue last() {
    ended = true;
    return newer == null ? null : row(null, "EARLIER", null, newer);
  }

  private static RecordValue row(
      @Nullable Timestamp at, String operation, @Nullable Row older, @Nullable Row written) {
    List<@Nullable Object> values = new ArrayList<>();
    values.add(at == null ? null : TablePast.micros(at));
    values.add(at == null ? null : TablePast.microsBefore(at));
    values.add(operation);
    values.add(older == null ? null : older.json());
    values.add(written == null ? null : written.json());
    return new RecordValue(COLUMNS, values);
  }

  /// Reads the columns that the role may read, if its policies show the row.
  private @Nullable Row read(TablePast.Version version, RowKey.Bound bound) {
    TableDescriptor then = version.table();
    List<ColumnDescriptor> readable =
        table.withRights(
            version,
            rights ->
                Each.filter(
                    then.visibleColumns(), it -> rights.mayOnColumn("select", then, it.id())));
    List<String> tests = new ArrayList<>();
    for (ColumnDescriptor column : bound.columns()) {
      tests.add(Names.quoted(column.name()) + " = $" + (tests.size() + 1));
    }
    String sql =
        ("SELECT j, j::pg_catalog.text FROM (SELECT pg_catalog.to_jsonb(r.*) AS j"
                + " FROM (SELECT %s FROM %s WHERE %s) r) v")
            .formatted(
                String.join(", ", Each.map(readable, it -> Names.quoted(it.name()))),
                Names.ownRows(then, version.view().catalog()),
                String.join(" AND ", tests));
    try (PastReads.QueryRows rows =
        executor
            .past()
            .query(version.view(), sql, Each.map(bound.columns(), RowKey::type), bound.values())) {
      if (!rows.hasNext()) {
        return null;
      }
      List<@Nullable Object> values = rows.next().values();
      return new Row(values.get(0), values.get(1));
    }
  }
}
