package io.massifdb.sqlfrontend.bind.scope;

import io.massifdb.expression.call.AsciiFunctions;
import io.massifdb.expression.collation.BuiltInCollations;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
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

  private boolean ignored;

  /// Disables tracking, for an expression that is stored in compiled form and so cannot name a
  /// function's ASCII variant.
  public void ignore() {
    ignored = true;
  }

  public boolean areIgnored() {
    return ignored;
  }

  /// Returns the collation of an operation on these values. COLLATE overrides that of a column.
  public String of(List<Value> values) {
    if (ignored) {
      return "";
    }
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
    return ofColumn.isEmpty() && !derived.isEmpty()
        ? derived.getOrDefault(value.source(), derived.getOrDefault(value.rex(), ""))
        : ofColumn;
  }

  /// Notes the collation of an expression whose operands have been bound and noted.
  public void derive(Expr expression, Value value) {
    Collation stated = value.type().statedCollation();
    if (!value.type().isCollatable() || (stated != null && !stated.isDefault())) {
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

  /// Notes the collation of a parameter, a field or a column of VALUES, and returns the value.
  public Value noted(Value value, String collation) {
    if (!collation.isEmpty()) {
      derived.put(value.rex(), collation);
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
