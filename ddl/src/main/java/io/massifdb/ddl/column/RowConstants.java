package io.massifdb.ddl.column;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.definition.Definitions;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.UserType;
import io.massifdb.sqlfrontend.deparse.DefinitionTree;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.FromItem;
import java.util.List;
import java.util.Objects;

/// Handles the definitions that construct values of a table's row type, such as `'(1,a)'::item` or
/// `ROW(1, 'a')::item`. Their fields are positional, so a change of the table's columns affects
/// them.
public final class RowConstants {
  private RowConstants() {}

  /// Extends such values with NULL for an added column.
  ///
  /// @param context the context before the column was added
  public static CatalogSnapshot widened(
      TableDescriptor table, CatalogSnapshot after, DdlContext context) {
    for (Definition reader : readers(table, context)) {
      // The columns that follow the function's columns would shift.
      if (DefinitionTree.any(
          reader,
          node ->
              node instanceof FromItem.Functions it
                  && (it.ordinality() || it.calls().size() > 1))) {
        throw readThroughFunction("add a column to", table, reader);
      }
    }
    SqlType wider = SqlType.row(CatalogTypes.rowType(table));
    CatalogSnapshot catalog = after;
    for (Definition user : users(table, context)) {
      String text = context.deparser().retyped(user, type -> replaced(type, wider));
      catalog =
          Definitions.rewritten(
              catalog.relation(user.owner().id()).orElseThrow(),
              it -> it.kind() == user.kind() && it.number() == user.number() ? text : it.text(),
              catalog);
    }
    return catalog;
  }

  /// @throws SqlException 0A000 if a definition constructs such a value, or reads the table's rows
  ///   through a function
  public static void requireNone(TableDescriptor table, DdlContext context) {
    for (Definition reader : readers(table, context)) {
      throw readThroughFunction("drop a column of", table, reader);
    }
    List<Definition> users = users(table, context);
    if (!users.isEmpty()) {
      Relation owner = users.getFirst().owner();
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "cannot drop a column of table %s because %s %s has a value of its row type"
              .formatted(table.name(), owner.kindName(), owner.name()));
    }
  }

  /// Returns the queries that call a function which returns the table's rows. They refer to its
  /// columns by position.
  private static List<Definition> readers(TableDescriptor table, DdlContext context) {
    return context.catalog().dependents(table.id()).stream()
        .filter(it ->
            it.owner() instanceof RoutineDescriptor routine
                && routine.result().catalogOid() == table.id())
        .flatMap(it -> context.catalog().dependents(it.owner().id()).stream())
        .filter(it -> it.kind() == Definition.Kind.QUERY)
        .toList();
  }

  private static SqlException readThroughFunction(
      String change, TableDescriptor table, Definition reader) {
    return new SqlException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "cannot %s table %s because %s %s reads its rows through a function"
            .formatted(change, table.name(), reader.owner().kindName(), reader.owner().name()),
        null,
        "Drop it first, and create it again afterwards.");
  }

  private static List<Definition> users(TableDescriptor table, DdlContext context) {

    return context.catalog().dependents(table.id()).stream()
        .filter(it ->
            DefinitionTree.any(
                it, node -> node instanceof Expr.Cast cast && makesRowOf(table, cast)))
        .toList();
  }

  private static boolean makesRowOf(TableDescriptor table, Expr.Cast cast) {
    SqlType named = Objects.requireNonNullElse(cast.type().element(), cast.type());
    return named.user() instanceof UserType.Name name
        && StoredText.objectId(name.parts().getLast()) == table.id()
        && switch (cast.operand()) {
          case Expr.Literal it -> it.kind() == Expr.Literal.Kind.STRING;
          case Expr.ColumnRef _, Expr.Star _, Expr.Parameter _, Expr.ArrayOf _ -> false;
          default -> true;
        };
  }

  private static SqlType replaced(SqlType type, SqlType row) {
    if (type.oid() == row.oid()) {
      return row;
    }
    return type.oid() == row.arrayOid() ? SqlType.array(row) : type;
  }
}
