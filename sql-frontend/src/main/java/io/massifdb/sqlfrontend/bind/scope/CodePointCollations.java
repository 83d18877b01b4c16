package io.massifdb.sqlfrontend.bind.scope;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.expression.call.AsciiFunctions;
import io.massifdb.expression.collation.BuiltInCollations;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Follows the collations "C" and "POSIX" through the expressions of a statement. They change no
/// order, so types do not carry them. They do change which characters are letters; see
/// [AsciiFunctions]. Each is known by its name, and the empty name means neither.
public final class CodePointCollations {
  /// By the identity of an expression, or of a node of the algebra that no expression stands for.
  private final IdentityHashMap<Object, String> derived = new IdentityHashMap<>(0);

  private final CatalogSnapshot catalog;

  CodePointCollations(CatalogSnapshot catalog) {
    this.catalog = catalog;
  }

  /// Returns the collation of an operation on these values. COLLATE overrides that of a column.
  public String of(List<Value> values) {
    String implied = "";
    for (Value value : values) {
      Collation stated = value.type().statedCollation();
      if (stated != null && stated.explicit()) {
        return stated.isByCodePoints() ? BuiltInCollations.listedName(stated.name()) : "";
      }
      implied = implied.isEmpty() ? implied(value) : implied;
    }
    return implied.isEmpty() || Each.any(values, it -> hasOwn(it.type())) ? "" : implied;
  }

  /// Whether the type has a collation that overrides "C". That of the database does not.
  public static boolean hasOwn(SqlType type) {
    Collation stated = type.statedCollation();
    return type.collation() != null && stated != null && !stated.isDefault();
  }

  private String implied(Value value) {
    Column.Reference reference = Column.referenceIn(value.rex());
    String ofColumn = reference == null ? "" : reference.column().codePointCollation();
    if (!ofColumn.isEmpty()) {
      return ofColumn;
    }
    String noted =
        derived.isEmpty() ? null : derived.getOrDefault(value.source(), derived.get(value.rex()));
    if (noted != null) {
      return noted;
    }
    // A column has its domain's collation already, unless it was declared with another.
    return reference == null || isName(value.type()) ? of(value.type()) : "";
  }

  /// Returns the collation that values have by their type: that of a field or a variable which was
  /// declared with one, of a domain, or of `name`.
  public String of(SqlType type) {
    Collation stated = type.statedCollation();
    if (stated != null) {
      return stated.isByCodePoints() ? BuiltInCollations.listedName(stated.name()) : "";
    }
    return isName(type) ? "C" : CatalogTypes.codePointCollation(type, catalog);
  }

  private static boolean isName(SqlType type) {
    return (type.isArray() ? type.elementType() : type).kind() == TypeKind.NAME;
  }

  /// A domain imposes its collation, but a `name` keeps that of the text which it is made of.
  public void noteCast(Expr.Cast cast, Value operand, SqlType target) {
    note(cast, CatalogTypes.codePointCollation(target, catalog));
    if (isName(target) && operand.type().isCollatable()) {
      derived.putIfAbsent(cast, of(List.of(operand)));
    }
  }

  /// Notes the collation of an expression whose operands have been bound and noted.
  public void derive(Expr expression, Value value) {
    Collation stated = value.type().statedCollation();
    if (!(value.type().isCollatable() || isName(value.type()))
        || (stated != null && !stated.isDefault())) {
      return;
    }
    note(expression, implied(value));
    if (!derived.isEmpty()) {
      operands(expression).forEach(it -> note(expression, derived.getOrDefault(it, "")));
    }
  }

  public void note(Expr expression, String collation) {
    if (!collation.isEmpty()) {
      derived.putIfAbsent(expression, collation);
    }
  }

  /// Notes the collation of an argument, a field or a column of VALUES, and returns the value.
  public Value noted(Value value, String collation) {
    if (!collation.isEmpty()) {
      derived.put(value.rex(), collation);
    }
    return value;
  }

  /// Notes the collation of a parameter or a field by its declared type, which overrides that of a
  /// domain, and returns the value.
  public Value declared(Value value, SqlType type) {
    if (type.statedCollation() != null) {
      derived.put(value.rex(), of(type));
    }
    return value;
  }

  private static List<Expr> operands(Expr expression) {
    return switch (expression) {
      case Expr.Call call -> call.arguments();
      case Expr.Operator it -> Stream.of(it.left(), it.right()).filter(Objects::nonNull).toList();
      case Expr.Cast cast -> List.of(cast.operand());
      case Expr.ArrayOf array -> array.elements();
      case Expr.Subscript subscript -> List.of(subscript.array());
      case Expr.Case choice ->
          Stream.concat(
                  choice.branches().stream().map(Expr.When::result),
                  Stream.ofNullable(choice.otherwise()))
              .toList();
      default -> List.of();
    };
  }
}
