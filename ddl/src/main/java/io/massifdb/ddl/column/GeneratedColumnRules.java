package io.massifdb.ddl.column;

import static io.massifdb.ddl.DdlContext.column;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Trees;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// Checks that GENERATED ALWAYS AS (...) uses only non-generated columns and immutable functions.
public final class GeneratedColumnRules {
  private GeneratedColumnRules() {}

  public static void check(ColumnDescriptor column, List<ColumnDescriptor> columns) {
    String sql = column.defaultSql();
    if (column.isGenerated() && sql != null) {
      // The hidden column of an index may read generated ones.
      check(SqlParser.parseExpression(sql).node(), column.hidden() ? List.of() : columns);
    }
  }

  private static void check(Expr expression, List<ColumnDescriptor> columns) {
    for (ColumnDescriptor column : columnsNamedIn(expression, columns)) {
      if (column.isGenerated()) {
        throw new SqlException(
            SqlState.INVALID_OBJECT_DEFINITION,
            "cannot use generated column \"" + column.name() + "\" in column generation expression",
            "A generated column cannot reference another generated column.",
            null);
      }
    }
    if (Trees.any(
        expression, node -> node instanceof Expr.Call call && isVolatile(call.simpleName()))) {
      throw new SqlException(
          SqlState.INVALID_OBJECT_DEFINITION, "generation expression is not immutable");
    }
  }

  /// The name of a later function may mean a user's routine, so the planner judges such a call.
  private static boolean isVolatile(String function) {
    List<Function> found =
        Each.filter(
            FunctionLibrary.functions(function.toLowerCase(Locale.ROOT)),
            it -> !it.isNewerThan15());
    return !found.isEmpty() && Each.all(found, it -> it.isVolatile() || it.isStable());
  }

  /// The error for a partition's column that is stored while its parent's is virtual, or the
  /// reverse.
  public static SqlException otherKind(SqlState state, ColumnDescriptor ofParent) {
    return new SqlException(
            state,
            "column \"" + ofParent.name() + "\" inherits from generated column of different kind")
        .withDetail(
            ofParent.isStored()
                ? "Parent column is STORED, child column is VIRTUAL."
                : "Parent column is VIRTUAL, child column is STORED.");
  }

  public static boolean reads(ColumnDescriptor generated, ColumnDescriptor column) {
    String sql = generated.defaultSql();
    return generated.isGenerated()
        && sql != null
        && StoredText.ownColumns(sql).contains(column.id());
  }

  /// Finds the columns that an expression names, before its table exists. The expression sees one
  /// row and has no sub-query, so a name can only mean a column.
  public static List<ColumnDescriptor> columnsNamedIn(
      Expr expression, List<ColumnDescriptor> columns) {
    Set<String> named = new HashSet<>();
    Trees.forEach(
        expression,
        node -> {
          if (node instanceof Expr.ColumnRef name) {
            named.add(name.parts().getLast());
          }
        });
    return columns.stream().filter(column -> named.contains(column.name())).toList();
  }

  /// A child may have an expression of its own for a column that its parent generates.
  public static void requireInheritable(ColumnDescriptor inherited, Ddl.ColumnDefinition own) {
    ColumnDescriptor.Filling filling = own.filling();
    String column = "column \"" + inherited.name() + "\"";
    if (inherited.isGenerated()
        && !filling.isGenerated()
        && (own.serial() || own.defaultValue() != null)) {
      throw new SqlException(
          SqlState.INVALID_COLUMN_DEFINITION,
          column
              + " inherits from generated column but specifies "
              + (filling.isIdentity() ? "identity" : "default"));
    }
    if (filling.isGenerated() && !inherited.isGenerated()) {
      throw new SqlException(
              SqlState.INVALID_COLUMN_DEFINITION,
              "child " + column + " specifies generation expression")
          .withHint("A child table column cannot be generated unless its parent column is.");
    }
    if (filling.isGenerated() && filling != inherited.filling()) {
      throw otherKind(SqlState.INVALID_COLUMN_DEFINITION, inherited);
    }
  }
}
