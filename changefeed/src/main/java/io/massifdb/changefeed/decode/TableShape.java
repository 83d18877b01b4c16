package io.massifdb.changefeed.decode;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Publication;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.publication.PublishedTable;
import io.massifdb.catalog.publication.ReplicaIdentity;
import io.massifdb.changefeed.pgoutput.Messages;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.eval.CompiledExpression;
import io.massifdb.expression.eval.Evaluator;
import io.massifdb.expression.value.Datums;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// One version of a table as a stream's publications publish it: how its rows are read, and which
/// actions, rows and columns are sent. A row here is a table row of [TableLayout].
final class TableShape {
  private final List<PublishedTable> sources;
  private final TableDescriptor descriptor;
  private final TableLayout layout;
  private final Messages.Table table;
  private final List<byte[]> description;

  /// The Relation message of the table under whose name the rows are sent.
  private final byte[] relation;

  private final int[] ordinals;

  /// For each published action, the filters of which at least one must pass; empty if all rows are
  /// sent.
  private final Map<Publication.Action, List<CompiledExpression>> filters = new TreeMap<>();

  /// @param sources the table in each publication that has it; at least one
  TableShape(
      List<PublishedTable> sources,
      CatalogSnapshot catalog,
      StatementPlanner planner,
      Messages messages) {
    this.sources = sources;
    this.descriptor = sources.getFirst().table();
    TableDescriptor sentAs = sources.getFirst().sentAs();
    String schema = catalog.schema(sentAs.schemaId()).orElseThrow().name();
    List<ColumnDescriptor> columns = sources.getFirst().columns();
    if (sources.stream()
        .anyMatch(it -> it.sentAs().id() == sentAs.id() && !it.columns().equals(columns))) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "cannot use different column lists for table \"%s.%s\" in different publications"
              .formatted(schema, descriptor.name()));
    }
    this.layout = TableLayout.of(descriptor, schema);
    List<Integer> keyIds = ReplicaIdentity.columnIds(descriptor);
    this.table = new Messages.Table(sentAs, schema, columns, keyIds, flagged(sentAs, descriptor));
    this.description = new ArrayList<>(messages.describe(table, catalog));
    this.relation = description.getLast();
    if (sentAs.id() != descriptor.id()) {
      // As in PostgreSQL, a partition is described too, though no row is sent under its name.
      description.addAll(
          messages.describe(
              new Messages.Table(
                  descriptor,
                  catalog.schema(descriptor.schemaId()).orElseThrow().name(),
                  descriptor.columns().stream().filter(columns::contains).toList(),
                  keyIds,
                  keyIds),
              catalog));
    }
    this.ordinals = columns.stream().mapToInt(it -> descriptor.ordinal(it.id())).toArray();
    for (Publication.Action action : Publication.Action.values()) {
      List<PublishedTable> sending =
          sources.stream().filter(it -> it.publication().actions().contains(action)).toList();
      if (!sending.isEmpty()) {
        // As in PostgreSQL, only the publications that send it as the highest table filter it.
        List<PublishedTable> filtering =
            Each.filter(sending, it -> it.sentAs().id() == sentAs.id());
        filters.put(action, compile(filtering, catalog, planner));
      }
    }
  }

  /// As in PostgreSQL, a partition is described with the replica identity of the table whose name
  /// it takes. It keeps its own if a consumer could not find its rows by that one.
  private static List<Integer> flagged(TableDescriptor sentAs, TableDescriptor table) {
    List<Integer> own = ReplicaIdentity.columnIds(table);
    List<Integer> inherited =
        PartitionTree.columnIds(sentAs, ReplicaIdentity.columnIds(sentAs), table);
    boolean usable = ReplicaIdentity.isFull(sentAs) || own.isEmpty() || own.containsAll(inherited);
    return usable && !inherited.isEmpty() ? inherited : own;
  }

  private List<CompiledExpression> compile(
      List<PublishedTable> sending, CatalogSnapshot catalog, StatementPlanner planner) {
    List<CompiledExpression> compiled = new ArrayList<>();
    for (PublishedTable source : sending) {
      String filter = source.filterSql();
      if (filter == null) {
        return List.of();
      }
      compiled.add(Evaluator.compile(planner.rowFilter(filter, descriptor, catalog)));
    }
    return Collections.unmodifiableList(compiled);
  }

  boolean isMadeOf(List<PublishedTable> others, String schema) {
    return sources.equals(others) && table.schema().equals(schema);
  }

  TableDescriptor descriptor() {
    return descriptor;
  }

  TableLayout layout() {
    return layout;
  }

  Messages.Table table() {
    return table;
  }

  /// The messages that must precede the first row of this shape.
  List<byte[]> description() {
    return description;
  }

  /// Whether both shapes describe the table under whose name they are sent in the same way.
  boolean describesLike(TableShape other) {
    return equals(other) || Arrays.equals(relation, other.relation);
  }

  /// Whether it is a partition whose rows are sent under the name of an ancestor.
  boolean isSentAsAncestor() {
    return table.descriptor().id() != descriptor.id();
  }

  KeySpan span() {
    return layout.primary().span();
  }

  @Nullable Object @Nullable [] decode(@Nullable KeyValue stored) {
    return stored == null ? null : RowVersions.decode(layout, stored);
  }

  /// The stored columns that the entries of an index depend on.
  List<ColumnDescriptor> inputsOf(IndexLayout index) {
    IndexDescriptor defined = descriptor.findIndex(index.indexId()).orElseThrow();
    List<Integer> ids = new ArrayList<>(defined.columnIds());
    if (defined.conditionColumnId() != 0) {
      ids.add(defined.conditionColumnId());
    }
    List<ColumnDescriptor> inputs = new ArrayList<>();
    for (int id : ids) {
      ColumnDescriptor column = descriptor.column(id);
      String expression = column.defaultSql();
      if (column.hidden() && expression != null) {
        StoredText.ownColumns(expression).forEach(it -> inputs.add(descriptor.column(it)));
      } else {
        inputs.add(column);
      }
    }
    return inputs;
  }

  /// The values of the published columns.
  @Nullable Object[] published(@Nullable Object[] row) {
    @Nullable Object[] values = new @Nullable Object[ordinals.length];
    for (int i = 0; i < ordinals.length; i++) {
      values[i] = row[ordinals[i]];
    }
    return values;
  }

  boolean publishes(Publication.Action action) {
    return filters.containsKey(action);
  }

  /// Returns the row if it is published for this action, and otherwise null.
  @Nullable Object @Nullable [] ifPublished(
      Publication.Action action, @Nullable Object @Nullable [] row) {
    return row != null && publishes(action, row) ? row : null;
  }

  /// Filters run in UTC, so that every replay sends the same rows.
  private boolean publishes(Publication.Action action, @Nullable Object[] row) {
    List<CompiledExpression> anyOf = filters.get(action);
    if (anyOf == null || anyOf.isEmpty()) {
      return anyOf != null;
    }
    List<ColumnDescriptor> columns = descriptor.publicColumns();
    Vector[] vectors = Batch.vectors(columns.stream().map(ColumnDescriptor::type).toList(), 1);
    for (int i = 0; i < vectors.length; i++) {
      vectors[i].append(row[descriptor.ordinal(columns.get(i).id())]);
    }
    Batch batch = new Batch(1, vectors);
    return anyOf.stream().anyMatch(it -> it.filter(batch, new int[1], EvaluationContext.NONE) == 1);
  }

  /// Whether a row of the other version is found by the same columns, of the same types.
  boolean hasIdentityOf(TableShape other) {
    return table.keyIds().equals(other.table.keyIds())
        && table.keyIds().stream()
            .allMatch(
                id -> descriptor.column(id).type().equals(other.descriptor.column(id).type()));
  }

  /// Whether the replica identity of a row differs from that of an older version's row.
  boolean keyDiffers(@Nullable Object[] row, TableShape older, @Nullable Object[] old) {
    return table.keyIds().stream()
        .anyMatch(id ->
            !Datums.areIdentical(row[descriptor.ordinal(id)], old[older.descriptor.ordinal(id)]));
  }

  boolean showsSame(@Nullable Object[] row, TableShape older, @Nullable Object[] old) {
    return RowVersions.showSame(table.columns(), descriptor, row, older.descriptor, old);
  }
}
