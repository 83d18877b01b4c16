package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.Value;

/// Rejects converting a table's row to a `record` that copies an older shape of the table. Domains,
/// composite types and some columns hold such copies, and rows convert by position.
final class OutdatedRows {
  private OutdatedRows() {}

  /// @throws SqlException 42804 when a value would land in the field of another column, or be
  ///   rounded
  static void requireFit(Value value, SqlType to, CatalogSnapshot catalog) {
    if (!fits(value.type(), to, catalog)) {
      throw Errors.at(
          value.position(),
          new SqlException(
              SqlState.DATATYPE_MISMATCH,
              "the columns of %s no longer match the fields of %s"
                  .formatted(value.type().displayName(), to.displayName()),
              null,
              "Define the column or type again, or list the values with ROW()."));
    }
  }

  private static boolean fits(SqlType from, SqlType to, CatalogSnapshot catalog) {
    if (from.isArray() && to.isArray()) {
      return fits(from.elementType(), to.elementType(), catalog);
    }
    RowType source = from.row();
    RowType target = to.row();
    if (source == null || target == null || source.fields().size() != target.fields().size()) {
      return true;
    }
    TableDescriptor table =
        source.isOfTable()
                && !target.isNamed()
                && Each.any(source.fields(), it -> target.indexOf(it.name()) >= 0)
            ? catalog.table(source.oid()).orElse(null)
            : null;
    for (int i = 0; i < source.fields().size(); i++) {
      RowType.Field given = source.fields().get(i);
      SqlType kept = target.fields().get(i).type();
      if (!fits(given.type(), kept, catalog)
          || (table != null
              && (hasMoved(given.name(), i, target, table) || mayRound(given.type(), kept)))) {
        return false;
      }
    }
    return true;
  }

  /// A name that the copy lacks is that of a renamed column, unless a column before it was dropped.
  private static boolean hasMoved(String name, int place, RowType copy, TableDescriptor table) {
    int kept = copy.indexOf(name);
    return kept >= 0
        ? kept != place
        : table.column(name).filter(it -> table.columnNumber(it.id()) != place + 1).isPresent();
  }

  /// An integer that does not fit raises an error of its own.
  private static boolean mayRound(SqlType from, SqlType to) {
    return !(from.kind().isInteger() && to.kind().isInteger())
        && (from.kind() != to.kind() || from.typmod() != to.typmod())
        && !to.equals(SqlType.TEXT);
  }
}
