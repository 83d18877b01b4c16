package io.massifdb.systemcatalog.table;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.name.CatalogRoutines;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.sqlfrontend.algebra.SystemColumn;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.database.TableIndex;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The rows of one system table under construction, written by the columns' names. A column that is
/// not set is NULL, or, where NOT NULL, the zero of its type: 0, false, the empty text.
public final class RowSet {
  /// In place of the id of an object: all rows are wanted.
  public static final long EVERYTHING = -1;

  /// In place of the id of an object: the rows that are about no relation, routine or schema.
  static final long DATABASE = -2;

  private final Layout layout;
  private final List<Integer> wanted;
  private final long object;
  private final List<List<@Nullable Object>> rows = new ArrayList<>();

  /// The positions and the default values of a table's columns.
  static final class Layout {
    private final String table;
    private final Map<String, Integer> ordinals = new HashMap<>();
    private final @Nullable Object[] blank;

    Layout(String table, List<SystemColumn> columns) {
      this.table = table;
      this.blank = new @Nullable Object[columns.size()];
      for (SystemColumn column : columns) {
        blank[ordinals.size()] = column.nullable() ? null : zero(column.type());
        ordinals.put(column.name(), ordinals.size());
      }
    }

    int ordinal(String column) {
      Integer ordinal = ordinals.get(column);
      if (ordinal == null) {
        throw new AssertionError(table + " has no column " + column);
      }
      return ordinal;
    }
  }

  /// Stands in a shared row for a value that each read computes for its own session.
  record OnRead(Function<DatabaseView, @Nullable Object> value) {}

  /// @param object the id of the only relation, routine or schema whose rows are wanted, or
  ///   [#DATABASE], or [#EVERYTHING]
  RowSet(Layout layout, List<Integer> wanted, long object) {
    this.layout = layout;
    this.wanted = wanted;
    this.object = object;
  }

  static @Nullable Object datum(@Nullable Object value) {
    return value instanceof Integer number ? (Object) number.longValue() : value;
  }

  private static Object zero(SqlType type) {
    return switch (type.kind().representation()) {
      case LONG -> type.equals(SqlType.BOOLEAN) ? (Object) false : (Object) 0L;
      case DOUBLE -> 0.0;
      case BYTES -> "";
      case OBJECT -> ArrayValue.of(type.elementType(), List.of());
    };
  }

  /// Whether the query reads the column.
  public boolean isWanted(String column) {
    return wanted.contains(layout.ordinal(column));
  }

  /// Whether the rows that are about no relation, routine or schema are wanted.
  public boolean wantsRest() {
    return object == EVERYTHING || object == DATABASE;
  }

  /// Returns the `pg_class` relations whose rows are wanted, each table with its indexes.
  public List<RelationView> wantedRelations(DatabaseView database) {
    return object == EVERYTHING ? database.relations() : database.relationsOf(object);
  }

  /// Like [#wantedRelations], but only tables and views, including system ones.
  public List<RelationView> wantedTablesAndViews(DatabaseView database) {
    return Each.filter(wantedRelations(database), RelationView::hasColumnsOfItsOwn);
  }

  /// Like [#wantedRelations], but only users' tables and views.
  public List<TableDescriptor> wantedTables(DatabaseView database) {
    return object == EVERYTHING ? database.tables() : one(TableDescriptor.class, database);
  }

  public List<TableIndex> wantedIndexes(DatabaseView database) {
    return wantedTables(database).stream()
        .flatMap(it -> DatabaseView.indexes(it).stream())
        .toList();
  }

  public List<SequenceDescriptor> wantedSequences(DatabaseView database) {
    return object == EVERYTHING ? database.sequences() : one(SequenceDescriptor.class, database);
  }

  public List<TypeDescriptor> wantedTypes(DatabaseView database) {
    return object == EVERYTHING ? database.types() : one(TypeDescriptor.class, database);
  }

  /// Includes operators. Parameter and result types are resolved in the current catalog.
  public List<RoutineDescriptor> wantedRoutines(DatabaseView database) {
    return object == EVERYTHING
        ? database.routines()
        : Each.map(
            one(RoutineDescriptor.class, database),
            it -> CatalogRoutines.current(it, database.catalog()));
  }

  public List<DatabaseView.SchemaView> wantedSchemas(DatabaseView database) {
    return object == EVERYTHING ? database.schemas() : database.schema(object).stream().toList();
  }

  private <T extends Relation> List<T> one(Class<T> kind, DatabaseView database) {
    Relation found = database.catalog().relation(object).orElse(null);
    return found != null && kind.isInstance(found) && found.databaseId() == database.id()
        ? List.of(kind.cast(found))
        : List.of();
  }

  /// Starts a row. It is finished when the next one starts.
  public Row add() {
    @Nullable Object[] values = layout.blank.clone();
    rows.add(Arrays.asList(values));
    return new Row(values);
  }

  /// For a [CatalogTable]: starts a row that a read returns only if its session passes the test.
  public Row add(Predicate<DatabaseView> shown) {
    @Nullable Object[] values = layout.blank.clone();
    rows.add(new GuardedRow(values, shown));
    return new Row(values);
  }

  public void addAll(List<List<@Nullable Object>> complete) {
    rows.addAll(complete);
  }

  List<List<@Nullable Object>> rows() {
    return rows;
  }

  public final class Row {
    private final @Nullable Object[] values;

    private Row(@Nullable Object[] values) {
      this.values = values;
    }

    public Row set(String column, @Nullable Object value) {
      values[layout.ordinal(column)] = datum(value);
      return this;
    }

    /// For a [CatalogTable]: each read that needs the column computes the value from the database
    /// as its session sees it.
    public Row setOnRead(String column, Function<DatabaseView, @Nullable Object> value) {
      return set(column, new OnRead(value));
    }

    /// For a [CatalogTable]: the definition as the reading session prints it, or NULL.
    public Row setText(String column, @Nullable Definition definition) {
      return definition == null ? this : setOnRead(column, session -> session.text(definition));
    }
  }

  /// Catalog vectors are indexed from 0.
  public static ArrayValue vector(SqlType element, List<Long> values) {
    return values.isEmpty()
        ? ArrayValue.of(element, values)
        : new ArrayValue(element, List.copyOf(values), List.of(values.size()), List.of(0));
  }
}
