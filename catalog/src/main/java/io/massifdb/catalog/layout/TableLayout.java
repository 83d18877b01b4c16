package io.massifdb.catalog.layout;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.StampColumn;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.ShownValues;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A table as it is stored: its columns, and one [IndexLayout] for each of its indexes. A *table
/// row* is an array with one datum for each of [#columns], in that order; all indexes take their
/// parts from it by ordinal.
///
/// @param expressions empty until the planner binds them for a caller that computes index entries
public record TableLayout(
    long tableId,
    long version,
    String schemaName,
    String name,
    List<TableColumn> columns,
    IndexLayout primary,
    List<IndexLayout> secondaries,
    List<IndexExpression> expressions) {

  public TableLayout {
    columns = List.copyOf(columns);
    secondaries = List.copyOf(secondaries);
    expressions = List.copyOf(expressions);
  }

  public static TableLayout of(TableDescriptor table, String schemaName) {
    List<TableColumn> columns = new ArrayList<>();
    for (ColumnDescriptor column : table.columns()) {
      columns.add(
          new TableColumn(
              column.id(),
              shownName(table, column),
              column.type(),
              // A check of the expression enforces NOT NULL on a virtual generated column.
              column.nullable() || column.isComputedOnRead(),
              column.rejectsNull() && !column.isComputedOnRead(),
              column.hidden(),
              column.state(),
              !column.isStored()));
    }
    List<IndexLayout> secondaries = new ArrayList<>();
    for (IndexDescriptor index : table.indexes()) {
      secondaries.add(IndexLayout.secondary(table, index));
    }
    return new TableLayout(
        table.id(),
        table.version(),
        schemaName,
        table.name(),
        columns,
        IndexLayout.primary(table),
        secondaries,
        List.of());
  }

  /// The same rows with some of the secondary indexes, and the expressions that those need.
  public TableLayout with(List<IndexLayout> indexes, List<IndexExpression> bound) {
    return new TableLayout(tableId, version, schemaName, name, columns, primary, indexes, bound);
  }

  /// With names instead of oids for the routines and types in index expressions, for messages.
  public TableLayout withObjectNames(TableDescriptor table, CatalogSnapshot catalog) {
    List<TableColumn> named = new ArrayList<>();
    for (TableColumn it : columns) {
      ColumnDescriptor column = table.column(it.id());
      String text = column.defaultSql();
      String shown =
          column.isExpression() && text != null ? readable(text, table, catalog) : it.name();
      named.add(
          new TableColumn(
              it.id(),
              shown,
              it.type(),
              it.nullable(),
              it.rejectsNull(),
              it.hidden(),
              it.state(),
              it.virtual()));
    }
    return new TableLayout(
        tableId, version, schemaName, name, named, primary, secondaries, expressions);
  }

  /// Whether a decoded row lacks values that its entries in the index depend on.
  public boolean hasVirtualColumns(IndexLayout index) {
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i).virtual() && index.dependsOn(i)) {
        return true;
      }
    }
    return false;
  }

  /// Returns the name for errors and plans. For the column behind an index expression, that is the
  /// expression.
  static String shownName(TableDescriptor table, ColumnDescriptor column) {
    if (column.name().equals(StampColumn.NAME)) {
      return "stamp";
    }
    String expression = column.defaultSql();
    return column.isExpression() && expression != null
        ? readable(expression, table)
        : column.name();
  }

  public int ordinal(int columnId) {
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i).id() == columnId) {
        return i;
      }
    }
    throw new AssertionError("table " + name + " has no column with id " + columnId);
  }

  public List<IndexLayout> indexes() {
    List<IndexLayout> all = new ArrayList<>(secondaries.size() + 1);
    all.add(primary);
    all.addAll(secondaries);
    return all;
  }

  /// The keys of the entries that a row has in one of the indexes, which is not a vector index.
  public Set<Key> keys(IndexLayout index, @Nullable Object[] row) {
    InvertedLayout inverted = index.inverted();
    if (!index.includes(row)) {
      return Set.of();
    }
    return inverted == null ? Set.of(index.key(row)) : inverted.keys(row, primary.key(row));
  }

  /// Returns the key of the row to which an entry of one of the table's indexes belongs.
  public Key rowKeyOf(IndexLayout index, KeyValue entry) {
    @Nullable Object[] row = new @Nullable Object[columns.size()];
    index.decode(entry.key().bytes(), Objects.requireNonNull(entry.value()), row);
    return primary.key(row);
  }

  public IndexLayout index(int indexId) {
    for (IndexLayout index : indexes()) {
      if (index.indexId() == indexId) {
        return index;
      }
    }
    throw new AssertionError("table " + name + " has no index with id " + indexId);
  }

  /// For an error whose detail shows the values of the columns at these places.
  public ShownValues shown(List<Integer> ordinals) {
    return new ShownValues(tableId(), Each.map(ordinals, it -> columns().get(it).id()), null);
  }

  /// Renders a text for messages when no catalog is available: the table's columns and their types
  /// by name, other objects by oid.
  private static String readable(String text, TableDescriptor table) {
    return StoredText.replace(
        text,
        reference -> {
          for (ColumnDescriptor column : table.columns()) {
            SqlType type = column.type();
            if (column.id() == StoredText.columnId(reference)) {
              return Quoting.identifier(column.name());
            }
            if (type.user() != null && reference.equals(StoredText.relation(type.catalogOid()))) {
              return type.sqlName();
            }
          }
          return reference.equals(StoredText.OWN_ROW)
              ? Quoting.identifier(table.name())
              : reference.substring(2);
        });
  }

  /// For messages: columns, routines and types by their unqualified names.
  private static String readable(String text, TableDescriptor table, CatalogSnapshot catalog) {
    return StoredText.replace(
        text,
        reference -> {
          Relation named =
              StoredText.isRelation(reference)
                  ? catalog.relation(StoredText.objectId(reference)).orElse(null)
                  : null;
          if (named == null) {
            return readable(reference, table);
          }
          return named instanceof RoutineDescriptor routine && routine.isOperator()
              ? named.name()
              : Quoting.identifier(named.name());
        });
  }
}
