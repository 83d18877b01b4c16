package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.RowType;
import io.massifdb.sqlfrontend.bind.context.Variables;
import io.massifdb.sqlfrontend.bind.scope.Attribute;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.RoutineUses;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Resolves names to the [Variables] of a routine. Views and other stored definitions that a
/// statement reads do not see them.
final class VariableNames {
  private final Scope scope;
  private final Binding binding;
  private final Variables variables;

  VariableNames(Scope scope) {
    this.scope = scope;
    this.binding = scope.binding();
    this.variables = scope.variables();
  }

  /// Inside an inlined body, returns the call's argument.
  Value parameter(Expr.Parameter parameter) {
    RoutineUses.Inlined body = scope.inlinedQuery();
    return body == null
        ? Constants.parameter(parameter, binding)
        : Inlining.argument(parameter, body, binding);
  }

  /// Whether the name is that of a variable, or of a field that one has.
  boolean has(Expr.ColumnRef name) {
    Variables.Found found = variables.find(name.parts());
    if (found == null || found.parts() == name.parts().size()) {
      return found != null;
    }
    RowType row = parameter(new Expr.Parameter(found.parameter(), name.position())).type().row();
    return row != null && row.indexOf(name.parts().get(found.parts())) >= 0;
  }

  /// Null when the name means no variable.
  ///
  /// @param isColumn asked only of a name that a variable has
  @Nullable Value find(
      List<String> name, int position, java.util.function.BooleanSupplier isColumn) {
    Variables.Found found = variables.find(name);
    if (found == null) {
      return null;
    }
    if (variables.precedence() != Variables.Precedence.VARIABLE && isColumn.getAsBoolean()) {
      if (variables.precedence() == Variables.Precedence.COLUMN) {
        return null;
      }
      throw Errors.at(
              position,
              SqlState.AMBIGUOUS_COLUMN,
              "column reference \"" + String.join(".", name) + "\" is ambiguous")
          .withDetail("It could refer to either a PL/pgSQL variable or a table column.");
    }
    Value value = parameter(new Expr.Parameter(found.parameter(), position));
    for (int i = found.parts(); i < name.size(); i++) {
      RowType row = value.type().row();
      if (row == null || row.indexOf(name.get(i)) < 0) {
        if (row != null && row.isNamed() && SystemColumns.isVersioning(name.get(i))) {
          throw Errors.at(
                  position,
                  SqlState.FEATURE_NOT_SUPPORTED,
                  "system column \"%s\" is not supported in the variable \"%s\""
                      .formatted(name.get(i), name.get(i - 1)))
              .withHint("Select it from the table, by the row's key.");
        }
        throw Errors.at(
            position,
            SqlState.UNDEFINED_COLUMN,
            "record \"%s\" has no field \"%s\"".formatted(name.get(i - 1), name.get(i)));
      }
      value = new RowValues(binding).field(value, name.get(i));
    }
    return value;
  }

  /// Tells the deparser which parameter, or field of one, a name of a variable means.
  void note(Expr node, List<String> name, boolean expanded) {
    if (binding.resolutions().areKept()) {
      Variables.Found found = Objects.requireNonNull(variables.find(name));
      Expr meaning = new Expr.Parameter(found.parameter(), node.position());
      for (String field : name.subList(found.parts(), name.size())) {
        meaning = new Expr.Field(meaning, field, node.position());
      }
      var _ = new ExpressionBinder(Scope.root(binding, binding.user())).bind(meaning);
      binding
          .resolutions()
          .noteMeaning(node, expanded ? new Expr.AllFields(meaning, node.position()) : meaning);
    }
  }

  /// The fields of a row variable, as columns.
  List<Attribute> fields(Value variable) {
    List<Value> values = new RowValues(binding).fields(variable);
    List<Attribute> fields = new ArrayList<>();
    for (RowType.Field field : Objects.requireNonNull(variable.type().row()).fields()) {
      Value value = values.get(fields.size());
      fields.add(new Attribute(field.name(), null, null, true, _ -> value.rex()));
    }
    return fields;
  }
}
