package io.massifdb.sqlengine.execution.history;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlfrontend.bind.result.Access;
import io.massifdb.txnlayer.SnapshotTooOldException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `massif_table_changes`: the commits that changed a table, newest first. Its counts cover all
/// rows, so the role must be allowed to read all rows.
final class ChangesOfTable extends ComputedRows {
  private static final List<SqlType> COLUMNS =
      List.of(
          SqlType.TIMESTAMPTZ,
          SqlType.TIMESTAMPTZ,
          SqlType.TEXT,
          SqlType.INT8,
          SqlType.INT8,
          SqlType.INT8);

  private final TablePast table;
  private final PlanExecutor executor;
  private final Timeline timeline;

  ChangesOfTable(TablePast table, PlanExecutor executor) {
    this.table = table;
    this.executor = executor;
    this.timeline = new Timeline(table, (version, _) -> readableSpans(version));
    var _ = readableSpans(table.last());
  }

  private List<KeySpan> readableSpans(TablePast.Version version) {
    TableDescriptor then = version.table();
    return table.withRights(
        version,
        rights -> {
          executor.requireRights(
              List.of(
                  new Access.OnSchema(then.schemaId()),
                  new Access.OnRelation(then.id(), "select", 0, null)));
          if (rights.isSubjectToPolicies(then)) {
            throw Rights.denied("table", then.name())
                .withDetail("The changes would count rows that its policies hide.");
          }
          return spans(version);
        });
  }

  private static List<KeySpan> spans(TablePast.Version version) {
    return Each.map(version.leaves(), ChangesOfTable::span);
  }

  private static KeySpan span(TableDescriptor leaf) {
    return TableLayout.of(leaf, "").primary().span();
  }

  @Override
  @Nullable RecordValue compute() {
    Timeline.Commit commit = timeline.next();
    if (commit == null) {
      return null;
    }
    if (!commit.isDdl) {
      return row(commit, "WRITE", true);
    }
    try {
      return definitionChange(commit);
    } catch (SnapshotTooOldException _) {
      // Garbage collection has passed this commit since the timeline found it.
      return null;
    }
  }

  private RecordValue definitionChange(Timeline.Commit commit) {
    TablePast.Version after = table.at(commit.at);
    if (after == null) {
      return row(commit, "DROP", false);
    }
    TablePast.Version before = table.at(TablePast.before(commit.at));
    if (before == null) {
      return row(commit, "CREATE", false);
    }
    return row(
        commit,
        wasTruncated(before, after) ? "TRUNCATE" : "DDL",
        spans(before).equals(spans(after)));
  }

  private static boolean wasTruncated(TablePast.Version before, TablePast.Version after) {
    return Each.any(
        after.leaves(),
        leaf ->
            leaf.rewrites()
                .isTruncatedSince(
                    before.view().catalog().table(leaf.id()).orElse(leaf).rewrites()));
  }

  /// @param counted false if rows came or went with their storage, which writes no versions
  private static RecordValue row(Timeline.Commit commit, String operation, boolean counted) {
    List<@Nullable Object> values = new ArrayList<>();
    values.add(TablePast.micros(commit.at));
    values.add(TablePast.microsBefore(commit.at));
    values.add(operation);
    for (long count : List.of(commit.inserted, commit.updated, commit.deleted)) {
      values.add(counted ? count : null);
    }
    return new RecordValue(COLUMNS, values);
  }
}
