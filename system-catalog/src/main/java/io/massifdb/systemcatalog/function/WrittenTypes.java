package io.massifdb.systemcatalog.function;

import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.listing.ListedRelations;
import org.jspecify.annotations.Nullable;

/// Resolves the types that functions get as text, with their modifiers and domains. Confined to one
/// statement.
final class WrittenTypes {
  private record Resolved(String text, SqlType type) {}

  private final DatabaseView database;

  /// A query usually asks for the same type for each of its rows.
  private @Nullable Resolved last;

  WrittenTypes(DatabaseView database) {
    this.database = database;
  }

  /// @throws SqlException 42601 unless the text is the name of a type, 42704 if no type has it
  SqlType of(String text) {
    Resolved known = last;
    if (known == null || !known.text().equals(text)) {
      known =
          new Resolved(
              text,
              CatalogTypes.resolve(
                  parse(text), database.order(), ListedRelations.ALL, database.context().rights()));
      last = known;
    }
    return known.type();
  }

  /// `to_regtypemod`; null if there is no such type.
  @Nullable Long modifier(String text) {
    try {
      SqlType type = of(text);
      return type.domain() == null ? type.typmod() : -1L;
    } catch (SqlException e) {
      if (e.state().equals(SqlState.UNDEFINED_OBJECT)
          || e.state().equals(SqlState.INVALID_SCHEMA_NAME)) {
        return null;
      }
      throw e;
    }
  }

  /// `pg_basetype`: the type below all domains; null if the oid is no type's.
  @Nullable Long base(long oid, RegisteredNames names) {
    SqlType own = CatalogTypes.byOid((int) oid, database.catalog(), database.id());
    if (own == null) {
      return names.display(TypeKind.REGTYPE, oid) == null ? null : oid;
    }
    return (long) own.base().catalogOid();
  }

  private static SqlType parse(String text) {
    try {
      if (SqlParser.parseExpression("CAST(NULL AS " + text + "\n)").node() instanceof Expr.Cast cast
          && cast.operand() instanceof Expr.Literal) {
        return cast.type();
      }
    } catch (SqlException e) {
      if (!e.state().equals(SqlState.SYNTAX_ERROR)) {
        // The position is one in a text that the client has not sent.
        throw e.withPosition(0);
      }
    }
    throw new SqlException(SqlState.SYNTAX_ERROR, "invalid type name \"" + text + "\"");
  }
}
