package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.catalog.name.CatalogCollations;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.type.CollationDerivation;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.NamedCollations;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import org.jspecify.annotations.Nullable;

/// Tracks COLLATE clauses in the expressions of one binder. The algebra holds a collation only as
/// part of a type. Only the [Value]s record that it was explicit and so overrides others.
final class CollateClauses {
  /// The explicit collation among the operands bound so far of the current expression.
  private @Nullable Collation said;

  /// Begins an expression; the result is for [#leave].
  @Nullable Collation enter() {
    Collation outer = said;
    said = null;
    return outer;
  }

  /// Ends an expression. A string result inherits the explicit collation of an operand.
  Value leave(Value value, @Nullable Collation outer) {
    Collation stated = value.type().statedCollation();
    if (said != null && (stated == null || !stated.explicit()) && value.type().isCollatable()) {
      SqlType marked = value.type().withCollation(said);
      if (marked.sameKind(value.type())) {
        return new Value(value.rex(), marked, value.source(), value.fields());
      }
    }
    said = stated != null && stated.explicit() ? stated : outer;
    return value;
  }

  static Value bind(Expr.Collate clause, Value operand, Scope scope) {
    Binding binding = scope.binding();
    scope.usesQualifier(clause.name(), clause.position());
    CatalogCollations known =
        new CatalogCollations(binding.context().catalog(), binding.context().databaseId());
    // Texts that earlier releases stored may name the wrong schema.
    if (scope.isNewText()
        || (binding.resolutions().areKept()
            && scope.access().owner() == null
            && binding.context().author() != null)) {
      known.requireInItsSchema(Collation.named(clause.name()));
    }
    Collation collation =
        NamedCollations.meant(
                Errors.withPosition(
                    clause.position(),
                    () ->
                        DatabaseOrder.locale(binding)
                            .meaning(NamedCollations.resolve(clause, binding.context()))),
                scope)
            .withExplicit(true);
    if (binding.resolutions().areKept() && known.isHiddenBuiltIn(collation)) {
      binding.resolutions().noteFeature(FormatFeature.QUALIFIED_COLLATIONS);
    }
    SqlType type = operand.type();
    boolean fits = operand.isUnknown() || CatalogCollations.isString(type) || !scope.isNewText();
    if (collation.isByCodePoints() && type.collation() == null && fits) {
      return type.isCollatable() || operand.isUnknown()
          ? new Value(operand.rex(), type.withCollation(collation), null, null)
          : operand;
    }
    SqlType string =
        operand.isUnknown() || type.kind() == TypeKind.NAME ? SqlType.TEXT : type.base();
    SqlType collated =
        Errors.withPosition(
            clause.position(),
            () -> {
              CatalogCollations.requireCollatable(string);
              return string.withCollation(collation);
            });
    return new Value(
        new Coercion(binding).implicit(operand, collated.plain()), collated, null, null);
  }

  /// A conversion between strings keeps the collation.
  static SqlType target(SqlType type, Value operand) {
    return CollationDerivation.inherited(operand.type().collation(), type);
  }
}
