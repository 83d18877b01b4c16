package io.massifdb.systemcatalog.table;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.sqlfrontend.algebra.SystemRelation;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.listing.ListedRelations;
import io.massifdb.systemcatalog.state.SystemContext;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A system table whose oid and columns come from `columns.txt`. A subclass supplies the rows.
public abstract class ListedTable implements SystemTable {
  private final SystemRelation definition;
  private final RowSet.Layout layout;
  private final List<Integer> allOrdinals;

  /// A table of `pg_catalog`.
  public ListedTable(String name) {
    this(SystemSchemas.PG_CATALOG, name);
  }

  public ListedTable(String schema, String name) {
    this.definition =
        ListedRelations.ALL
            .merged(schema, name)
            .orElseThrow(
                () -> new AssertionError("columns.txt has no table " + schema + "." + name));
    this.layout = new RowSet.Layout(name, definition.columns());
    this.allOrdinals = IntStream.range(0, definition.columns().size()).boxed().toList();
  }

  @Override
  public final SystemRelation relation() {
    return definition;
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

  public abstract void fill(RowSet rows, DatabaseView database);
}
