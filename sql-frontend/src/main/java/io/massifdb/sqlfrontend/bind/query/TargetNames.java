package io.massifdb.sqlfrontend.bind.query;

import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.type.UserType;
import io.massifdb.sqlfrontend.bind.scope.Attribute;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.JsonSyntax;
import io.massifdb.sqlfrontend.tree.QueryBody;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import io.massifdb.sqlfrontend.tree.Target;
import org.jspecify.annotations.Nullable;

/// The name of a result without alias, by PostgreSQL's rules.
public final class TargetNames {
  /// A strong name overrides the name of an enclosing cast or CASE; a weak one does not.
  private record Name(String text, boolean strong) {}

  private TargetNames() {}

  /// @param column the column that the target refers to, if any
  static String of(Target target, @Nullable Attribute column) {
    String alias = target.alias();
    return alias != null ? alias : column != null ? column.name() : of(target.value());
  }

  public static String of(Expr expression) {
    Name name = name(expression);
    return name == null ? "?column?" : name.text();
  }

  private static @Nullable Name name(Expr expression) {
    return switch (expression) {
      case Expr.ColumnRef it -> new Name(it.parts().getLast(), true);
      case Expr.Star it when !it.qualifier().isEmpty() -> new Name(it.qualifier().getLast(), true);
      case Expr.Field it -> new Name(it.name(), true);
      case Expr.Subscript it -> name(it.array());
      // B'1' is a cast of its own text.
      case Expr.Cast it
          when it.type().kind() == TypeKind.BIT && it.position() == it.operand().position() ->
          null;
      case Expr.Collate it -> name(it.operand());
      case Expr.Call it when it.json() instanceof JsonSyntax.Test -> null;
      case Expr.Call it -> new Name(it.simpleName(), true);
      case Expr.Row _ -> new Name("row", true);
      case Expr.ArrayOf _ -> new Name("array", true);
      case Expr.Cast it -> strongOr(it.operand(), typeName(it.type()));
      case Expr.Case it -> strongOr(it.otherwise(), "case");
      case Expr.SubQuery it ->
          switch (it.kind()) {
            case EXISTS -> new Name("exists", true);
            case ARRAY -> new Name("array", true);
            case SCALAR -> ofQuery(it.query());
          };
      default -> null;
    };
  }

  private static Name strongOr(@Nullable Expr inner, String weak) {
    Name name = inner == null ? null : name(inner);
    return name != null && name.strong() ? name : new Name(weak, false);
  }

  private static String typeName(SqlType type) {
    SqlType element = type.isArray() ? type.elementType() : type;
    return element.user() instanceof UserType.Name user
        ? user.parts().getLast()
        : element.kind().catalogName();
  }

  private static @Nullable Name ofQuery(QueryExpr query) {
    return switch (query.body()) {
      case QueryBody.SetOperation it -> ofQuery(it.operands().getFirst());
      case QueryBody.Values _ -> new Name("column1", true);
      case QueryBody.Select it ->
          it.targets().isEmpty() || it.targets().getFirst().value() instanceof Expr.Star
              ? null
              : new Name(of(it.targets().getFirst(), null), true);
    };
  }
}
