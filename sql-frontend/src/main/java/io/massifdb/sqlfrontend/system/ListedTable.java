package io.massifdb.sqlfrontend.system;

import io.massifdb.catalog.SystemSchemas;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A system table whose oid and columns stand in `columns.txt`; a subclass says what its rows are.
public abstract class ListedTable implements SystemTable {
  private final ColumnLists.Definition definition;
  private final RowSet.Layout layout;
  private final List<Integer> allOrdinals;

  /// A table of `pg_catalog`.
  public ListedTable(String name) {
    this(SystemSchemas.PG_CATALOG, name);
  }

  public ListedTable(String schema, String name) {
    this.definition = ColumnLists.of(schema, name);
    this.layout = new RowSet.Layout(name, definition.columns());
    this.allOrdinals = IntStream.range(0, definition.columns().size()).boxed().toList();
  }

  @Override
  public final String schema() {
    return definition.schema();
  }

  @Override
  public final String name() {
    return definition.name();
  }

  @Override
  public final int oid() {
    return definition.oid();
  }

  @Override
  public final boolean isView() {
    return definition.view();
  }

  @Override
  public final boolean yields() {
    return definition.yields();
  }

  @Override
  public final List<SystemColumn> columns() {
    return definition.columns();
  }

  @Override
  public final List<List<@Nullable Object>> rows(SystemContext context) {
    return rows(context, allOrdinals());
  }

  @Override
  public List<List<@Nullable Object>> rows(SystemContext context, List<Integer> ordinals) {
    RowSet rows = rowSet(ordinals, RowSet.EVERYTHING);
    fill(rows, new DatabaseView(context));
    return rows.rows();
  }

  /// The position of a column, from 0.
  public final int ordinal(String column) {
    return layout.ordinal(column);
  }

  final List<Integer> allOrdinals() {
    return allOrdinals;
  }

  final RowSet rowSet(List<Integer> ordinals, long object) {
    return new RowSet(layout, ordinals, object);
  }

  /// Adds the rows.
  public abstract void fill(RowSet rows, DatabaseView database);
}
