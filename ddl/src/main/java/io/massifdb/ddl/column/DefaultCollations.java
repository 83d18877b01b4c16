package io.massifdb.ddl.column;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collation.BuiltInCollations;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Statement;

/// Gives the database's collation to the strings that are declared without one, so that their
/// indexes, partitions and rows have its order.
public final class DefaultCollations {
  private DefaultCollations() {}

  /// @param written the type as the statement has it, whose COLLATE clause `type` may have lost
  public static SqlType applied(SqlType written, SqlType type, DdlContext context) {
    Collation own =
        context
            .catalog()
            .database(context.databaseId())
            .map(it -> it.locale().collation())
            .orElse(null);
    return own == null ? type : applied(written, type, own);
  }

  /// Refuses a key of range partitions whose bounds would compare by another order than the key has
  /// in a query. Computed text, `citext` and `jsonb` do not store the database's collation, and a
  /// column cannot shed it.
  public static void requireStoredOrder(
      Statement.IndexElement key, ColumnDescriptor column, DdlContext context) {
    Collation stored = column.type().collation();
    Expr written = key.expression().node();
    boolean misleads =
        written instanceof Expr.Collate clause
            ? key.column() != null
                && (stored != null && stored.isDefault())
                    != clause.collation().equals(Collation.DEFAULT)
            : sortsByLocale(column.type())
                || (key.column() == null && column.type().isCollatable() && stored == null);
    if (misleads
        && context
            .catalog()
            .database(context.databaseId())
            .filter(it -> it.locale().isLanguage())
            .isPresent()) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "this key of range partitions is not supported in a database with a locale",
          null,
          "Partition by a column of text that has the collation, or by an expression with"
              + " COLLATE.");
    }
  }

  private static boolean sortsByLocale(SqlType type) {
    RowType row = (type.isArray() ? type.elementType() : type).row();
    return row == null
        ? type.sortsByLocale()
        : Each.any(row.types(), DefaultCollations::sortsByLocale);
  }

  private static SqlType applied(SqlType written, SqlType type, Collation own) {
    Collation clause = written.statedCollation();
    if (type.equals(SqlType.NAME) && clause != null && clause.name().equals(Collation.DEFAULT)) {
      return type.withCollation(own);
    }
    if (!type.isCollatable() || type.user() != null || type.statedCollation() != null) {
      return type;
    }
    if (clause == null || clause.name().equals(Collation.DEFAULT)) {
      return type.withCollation(own);
    }
    // "C" and its like are kept beside the type.
    return BuiltInCollations.listedName(clause.name()).isEmpty()
        ? type.withCollation(BuiltInCollations.codePoints())
        : type;
  }
}
