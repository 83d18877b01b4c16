package io.massifdb.sqlengine.execution.history;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.Change;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.sqlengine.execution.PlanExecutor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The primary key of one row, which finds that row in each version of its table.
final class RowKey {
  private final List<ColumnDescriptor> columns;
  private final List<String> texts;
  private final PlanExecutor executor;

  /// @param texts the values, in the order of the key's columns
  RowKey(TableDescriptor table, List<String> texts, PlanExecutor executor) {
    this.columns = columnsOf(table);
    this.texts = texts;
    this.executor = executor;
    if (table.primaryKey().filter(IndexDescriptor::isTemporalKey).isPresent()) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "the history of a row by a key WITHOUT OVERLAPS is not supported")
          .withHint("massif_table_changes lists the changes of a whole table.");
    }
    if (columns.isEmpty()) {
      throw new SqlException(
              SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
              "table \"" + table.name() + "\" has no primary key")
          .withHint("massif_table_changes lists the changes of a whole table.");
    }
    if (columns.size() != texts.size()) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE,
          "the primary key of table \"%s\" needs a value for each of (%s)"
              .formatted(
                  table.name(), String.join(", ", Each.map(columns, ColumnDescriptor::name))));
    }
    var _ = parse(columns);
  }

  private static List<ColumnDescriptor> columnsOf(TableDescriptor table) {
    List<Integer> ids =
        table
            .primaryKey()
            .filter(it -> !it.isTemporalKey())
            .map(IndexDescriptor::columnIds)
            .orElse(List.of());
    return Each.filter(Each.map(ids, table::column), it -> !it.hidden());
  }

  /// The key's columns and values in one version of the table.
  record Bound(List<ColumnDescriptor> columns, List<@Nullable Object> values) {}

  /// Returns null if the table had another key then, or one that could not hold these values. A
  /// column keeps its id when it is renamed, and its name when its type changes.
  @Nullable Bound in(TableDescriptor table) {
    List<ColumnDescriptor> former = columnsOf(table);
    List<ColumnDescriptor> found = new ArrayList<>();
    for (ColumnDescriptor column : columns) {
      former.stream()
          .filter(it -> it.id() == column.id())
          .findFirst()
          .or(() -> former.stream().filter(it -> it.name().equals(column.name())).findFirst())
          .ifPresent(found::add);
    }
    if (found.size() != columns.size() || !found.containsAll(former)) {
      return null;
    }
    try {
      return new Bound(found, parse(found));
    } catch (SqlException e) {
      if (e.state().code().startsWith("22")) {
        return null;
      }
      throw e;
    }
  }

  private List<@Nullable Object> parse(List<ColumnDescriptor> typed) {
    List<@Nullable Object> values = new ArrayList<>();
    for (ColumnDescriptor column : typed) {
      values.add(TextParser.parse(texts.get(values.size()), type(column), evaluation()));
    }
    return values;
  }

  static SqlType type(ColumnDescriptor column) {
    return column.type().base().withoutModifiers();
  }

  private EvaluationContext evaluation() {
    return executor.internal().evaluation();
  }

  /// The keys under which the row can have been stored during a period of the timeline.
  List<KeySpan> spans(TablePast.Version version, Timeline timeline) {
    Bound bound = in(version.table());
    if (bound == null) {
      return List.of();
    }
    List<KeySpan> spans = new ArrayList<>();
    for (TableDescriptor leaf : version.leaves()) {
      TableLayout layout = TableLayout.of(leaf, "");
      IndexLayout index = layout.index(leaf.primaryKey().orElseThrow().id());
      @Nullable Object[] row = new @Nullable Object[layout.columns().size()];
      for (ColumnDescriptor column : leaf.visibleColumns()) {
        int place = Each.map(bound.columns(), ColumnDescriptor::name).indexOf(column.name());
        row[layout.ordinal(column.id())] = place < 0 ? null : bound.values().get(place);
      }
      if (index.primary()) {
        spans.add(KeySpan.of(index.key(row)));
      } else {
        int width = leaf.primaryKey().orElseThrow().columnIds().size();
        List<@Nullable Object> values = new ArrayList<>();
        index.keyOrdinals().subList(0, width).forEach(it -> values.add(row[it]));
        spans.addAll(storedRows(layout, index, KeySpan.prefix(index.keyOf(values)), timeline));
      }
    }
    return Collections.unmodifiableList(spans);
  }

  /// A primary key that is a secondary index leads to each hidden row id that has had its values.
  private static List<KeySpan> storedRows(
      TableLayout layout, IndexLayout index, KeySpan entries, Timeline timeline) {
    Set<Key> keys = new TreeSet<>();
    for (Change entry : timeline.values(entries)) {
      byte[] value = entry.value();
      if (value != null) {
        @Nullable Object[] row = new @Nullable Object[layout.columns().size()];
        index.decode(entry.key().bytes(), value, row);
        keys.add(layout.primary().key(row));
      }
    }
    return Each.map(keys, KeySpan::of);
  }
}
