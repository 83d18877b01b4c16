package io.massifdb.execution.write.row;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlException.Subject;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.kvapi.Key;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The error for a key that exists already.
public final class DuplicateKeys {
  private DuplicateKeys() {}

  /// 23505 with PostgreSQL's text, from the key alone: for a duplicate that only the commit found.
  public static SqlException error(Key key, CatalogSnapshot catalog, EvaluationContext context) {
    for (TableDescriptor table : tablesOf(catalog)) {
      if (table.isView()) {
        continue;
      }
      String schema = catalog.schema(table.schemaId()).map(SchemaDescriptor::name).orElse("");
      TableLayout layout = TableLayout.of(table, schema);
      for (IndexLayout index : layout.indexes()) {
        if (index.span().contains(key)) {
          return error(layout.withObjectNames(table, catalog), index, key, context);
        }
      }
    }
    return new SqlException(
        SqlState.UNIQUE_VIOLATION, "duplicate key value violates unique constraint");
  }

  /// Builds the error for a key in any index of the table.
  public static SqlException error(TableLayout table, Key key, EvaluationContext context) {
    for (IndexLayout index : table.indexes()) {
      if (index.span().contains(key)) {
        return error(table, index, key, context);
      }
    }
    throw new AssertionError("key " + key + " is of no index of " + table.name());
  }

  public static SqlException ofNewIndex(
      TableLayout table, IndexLayout index, Key key, EvaluationContext context) {
    return ofNewIndex(index, error(table, index, key, context));
  }

  /// Converts the error of an insert into an index that is being built.
  public static SqlException ofNewIndex(IndexLayout index, SqlException inserting) {
    String detail = inserting.detail();
    return new SqlException(
            SqlState.UNIQUE_VIOLATION,
            "could not create unique index \"" + index.name() + "\"",
            detail == null ? null : detail.replace("already exists", "is duplicated"),
            null)
        .withSubject(inserting.subject());
  }

  static SqlException error(
      TableLayout table, IndexLayout index, Key key, EvaluationContext context) {
    return error(table, index, KeyCodec.decode(key.bytes(), index.keyColumns()), context);
  }

  /// Builds the error for these values of the index's leading columns.
  public static SqlException error(
      TableLayout table, IndexLayout index, @Nullable Object[] values, EvaluationContext context) {
    List<String> names = new ArrayList<>();
    List<String> texts = new ArrayList<>();
    for (int i = 0; i < values.length; i++) {
      names.add(RowText.name(table.columns().get(index.keyOrdinals().get(i))));
      Object value = values[i];
      texts.add(
          value == null
              ? "null"
              : TextFormat.format(value, index.keyColumns().get(i).type(), context));
    }
    return new SqlException(
            SqlState.UNIQUE_VIOLATION,
            "duplicate key value violates unique constraint \"" + index.name() + "\"")
        .withDetail(
            "Key ("
                + String.join(", ", names)
                + ")=("
                + String.join(", ", texts)
                + ") already exists.")
        .showing(table.shown(index.keyOrdinals().subList(0, values.length)))
        .withSubject(new Subject(table.schemaName(), table.name(), null, index.name()));
  }

  private static List<TableDescriptor> tablesOf(CatalogSnapshot catalog) {
    List<TableDescriptor> tables = new ArrayList<>();
    catalog.databases().forEach(database -> tables.addAll(catalog.tables(database.id())));
    return tables;
  }
}
