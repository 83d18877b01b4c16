package io.massifdb.server.session;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.server.schema.Names;
import io.massifdb.server.schema.SchemaChange;
import io.massifdb.sqlfrontend.catalog.CatalogSnapshot;
import io.massifdb.sqlfrontend.catalog.ColumnDescriptor;
import io.massifdb.sqlfrontend.catalog.ColumnDescriptor.Filling;
import io.massifdb.sqlfrontend.catalog.TableDescriptor;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the rows of a table whose key changes, inside the transaction of the change. The old and
 * the new table have one id, so no statement can name both: the rows wait in a copy of the table
 * which no catalog ever shows to others.
 */
final class RowRewrite {
  private final OwnStatements statements;
  private final SchemaChange.Rewrite rewrite;
  private final TableDescriptor copy;

  /**
   * @param copyId a new id
   */
  RowRewrite(OwnStatements statements, SchemaChange.Rewrite rewrite, long copyId) {
    this.statements = statements;
    this.rewrite = rewrite;
    this.copy =
        rewrite
            .old()
            .withId(copyId)
            .withName("rows_of_" + rewrite.old().id())
            .withIndexes(List.of())
            .withChecks(List.of())
            .withForeignKeys(List.of());
  }

  /** What else computes rows would read columns that the rewritten ones no longer have. */
  static void requireAlone(SchemaChange change) {
    boolean others =
        change.rewrites().size() > 1
            || !change.newValues().isEmpty()
            || !change.newDefaults().isEmpty()
            || !change.newIndexes().isEmpty();
    if (!change.rewrites().isEmpty() && others) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "a change of the primary key must be in a statement of its own");
    }
  }

  /**
   * @param before the catalog that shows the old table
   */
  void keep(CatalogSnapshot before) {
    CatalogSnapshot catalog = before.with(copy);
    String columns = String.join(", ", names(copy, rewrite.old()));
    copy(copy, columns, columns, rewrite.old(), catalog);
  }

  /**
   * @param after the catalog that shows the new table
   */
  void write(CatalogSnapshot after) {
    TableDescriptor table = after.table(rewrite.old().id()).orElseThrow();
    CatalogSnapshot catalog = after.with(copy).with(table.withForeignKeys(List.of()));
    List<String> values = new ArrayList<>();
    for (ColumnDescriptor column : written(table, copy)) {
      String value = rewrite.values().get(column.id());
      values.add(value == null ? Names.quoted(column.name()) : "(" + value + ")");
    }
    copy(table, String.join(", ", names(table, copy)), String.join(", ", values), copy, catalog);
    var _ = statements.define("DELETE FROM " + Names.qualified(copy, catalog), catalog);
  }

  private void copy(
      TableDescriptor to,
      String columns,
      String values,
      TableDescriptor from,
      CatalogSnapshot catalog) {
    var _ =
        statements.define(
            "INSERT INTO %s (%s) OVERRIDING SYSTEM VALUE SELECT %s FROM %s AS %s"
                .formatted(
                    Names.qualified(to, catalog),
                    columns,
                    values,
                    Names.qualified(from, catalog),
                    Names.quoted(rewrite.old().name())),
            catalog);
  }

  private static List<String> names(TableDescriptor to, TableDescriptor from) {
    return written(to, from).stream().map(column -> Names.quoted(column.name())).toList();
  }

  /** The columns that both have and that are not computed. */
  private static List<ColumnDescriptor> written(TableDescriptor to, TableDescriptor from) {
    return to.visibleColumns().stream()
        .filter(column -> column.filling() != Filling.GENERATED)
        .filter(column -> from.findColumn(column.id()).isPresent())
        .toList();
  }
}
