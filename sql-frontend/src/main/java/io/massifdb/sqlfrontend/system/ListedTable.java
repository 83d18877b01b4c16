package io.massifdb.sqlfrontend.system;

import io.massifdb.catalog.SystemSchemas;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A system table whose oid and columns stand in `columns.txt`; a subclass says what its rows are.
public abstract class ListedTable implements SystemTable {
  private final ColumnLists.Definition definition;

  /// A table of `pg_catalog`.
  public ListedTable(String name) {
    this(SystemSchemas.PG_CATALOG, name);
  }

  public ListedTable(String schema, String name) {
    this.definition = ColumnLists.of(schema, name);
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
    return rows(context, IntStream.range(0, columns().size()).boxed().toList());
  }

  @Override
  public final List<List<@Nullable Object>> rows(SystemContext context, List<Integer> ordinals) {
    return filled(new RowSet(name(), columns(), ordinals, null), context);
  }

  @Override
  public final List<List<@Nullable Object>> rowsOf(
      long relation, SystemContext context, List<Integer> ordinals) {
    return filled(new RowSet(name(), columns(), ordinals, relation), context);
  }

  private List<List<@Nullable Object>> filled(RowSet rows, SystemContext context) {
    fill(rows, new DatabaseView(context));
    return rows.rows();
  }

  /// Adds the rows.
  public abstract void fill(RowSet rows, DatabaseView database);
}
