package io.massifdb.sqlfrontend.bind.query;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.Limits;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.bind.expression.Coercion;
import io.massifdb.sqlfrontend.bind.expression.ColumnNames;
import io.massifdb.sqlfrontend.bind.expression.ExpressionBinder;
import io.massifdb.sqlfrontend.bind.expression.RowValues;
import io.massifdb.sqlfrontend.bind.scope.Attribute;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.Namespace;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.lexer.NumberLiterals;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Target;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.apache.calcite.rex.RexNode;

/// A query's result columns, followed by the extra columns that only serve as sort keys.
public final class TargetList {
  private final Scope scope;
  private final List<Output> outputs;
  private final int shown;
  private final Map<RexNode, Integer> places = new HashMap<>();
  private final Map<String, List<Integer>> named = new HashMap<>();

  TargetList(Scope scope, List<Output> outputs) {
    this.scope = scope;
    this.outputs = new ArrayList<>(outputs);
    this.shown = outputs.size();
  }

  /// Binds a select list or RETURNING, with an output for each column of a star.
  public static List<Output> bind(List<Target> targets, Scope scope) {
    ExpressionBinder expressions = new ExpressionBinder(scope);
    ColumnNames names = new ColumnNames(scope);
    List<Output> outputs = new ArrayList<>(targets.size());
    for (Target target : targets) {
      switch (target.value()) {
        case Expr.Star star -> {
          for (Attribute column : names.star(star)) {
            Value value = Value.of(column.read(star.position()));
            outputs.add(new Output(column.name(), value, column.origin()));
          }
        }
        case Expr.AllFields all -> {
          Value row = expressions.bind(all.row());
          List<Value> fields = new RowValues(scope.binding()).fields(row);
          for (int i = 0; i < fields.size(); i++) {
            String name = requireNonNull(row.type().row()).fields().get(i).name();
            outputs.add(new Output(name, fields.get(i), null));
          }
        }
        case Expr value -> {
          Value bound = expressions.bind(value);
          Column.Reference call = Column.referenceIn(bound.rex());
          if (call != null && call.column().kind() != Column.Kind.PLAIN && target.alias() != null) {
            call.column().rename(target.alias());
          }
          Attribute column = value instanceof Expr.ColumnRef name ? names.find(name) : null;
          outputs.add(
              new Output(
                  TargetNames.of(target, column), bound, column == null ? null : column.origin()));
        }
      }
      Limits.requireResultColumns(outputs.size());
    }
    return outputs;
  }

  List<Output> all() {
    return outputs;
  }

  List<RexNode> values() {
    return Each.map(outputs, it -> it.value().rex());
  }

  /// The number of result columns.
  int shown() {
    return shown;
  }

  /// Returns the position of the output that the key refers to, adding one if needed.
  int place(Expr key, Scope keys, String clause) {
    int result = result(key, clause);
    if (result >= 0) {
      return result;
    }
    Value value =
        new ExpressionBinder(keys.binding().isLenient() ? withResults(keys) : keys).bind(key);
    index();
    return places.computeIfAbsent(
        ComparableForm.of(value.rex(), scope.binding()),
        _ -> {
          outputs.add(new Output("key" + outputs.size(), value, null));
          return outputs.size() - 1;
        });
  }

  /// Makes the result columns visible; columns of FROM take precedence.
  private Scope withResults(Scope keys) {
    List<Attribute> results =
        Each.map(
            outputs.subList(0, shown),
            it -> new Attribute(it.name(), null, null, false, _ -> it.value().rex()));
    return keys.seeing(Namespace.EMPTY.withColumns(results))
        .defining(Map.of())
        .seeing(keys.names());
  }

  /// The result that a key means by its name or number; -1 when it is an expression.
  int result(Expr key, String clause) {
    int place =
        switch (key) {
          case Expr.Literal number when number.kind() == Expr.Literal.Kind.INTEGER ->
              numbered(number, clause);
          case Expr.Literal other when !other.stored() && !scope.binding().isLenient() ->
              throw Errors.at(
                  other.position(), SqlState.SYNTAX_ERROR, "non-integer constant in " + clause);
          case Expr.ColumnRef name when name.parts().size() == 1 -> named(name, clause);
          default -> -1;
        };
    if (place >= 0) {
      scope.binding().resolutions().noteResult(key, place);
    }
    return place;
  }

  private int numbered(Expr.Literal literal, String clause) {
    BigDecimal number = NumberLiterals.parse(literal.text(), literal.position());
    if (number.signum() <= 0 || number.compareTo(BigDecimal.valueOf(shown)) > 0) {
      throw Errors.at(
          literal.position(),
          SqlState.INVALID_COLUMN_REFERENCE,
          clause + " position " + literal.text() + " is not in select list");
    }
    return number.intValue() - 1;
  }

  private int named(Expr.ColumnRef name, String clause) {
    index();
    List<Integer> found = named.getOrDefault(name.parts().getFirst(), List.of());
    for (int other : found) {
      if (!outputs.get(other).value().rex().equals(outputs.get(found.getFirst()).value().rex())) {
        throw Errors.at(
            name.position(),
            SqlState.AMBIGUOUS_COLUMN,
            clause + " \"" + name.parts().getFirst() + "\" is ambiguous");
      }
    }
    return found.isEmpty() ? -1 : found.getFirst();
  }

  /// Builds the lookup maps lazily, since most queries have no keys.
  private void index() {
    for (int i = named.isEmpty() ? 0 : shown; i < shown; i++) {
      places.putIfAbsent(ComparableForm.of(outputs.get(i).value().rex(), scope.binding()), i);
      named.computeIfAbsent(outputs.get(i).name(), _ -> new ArrayList<>()).add(i);
    }
  }

  /// Returns the output's value for use as a key, resolving an unknown type.
  RexNode settle(int place) {
    Output output = outputs.get(place);
    RexNode key = new Coercion(scope.binding()).resolveUnknown(output.value());
    if (output.value().isUnknown()) {
      outputs.set(place, output.with(Value.of(key)));
    }
    return key;
  }

  /// @param change gets the place and the value of an output
  void replaceAll(BiFunction<Integer, RexNode, RexNode> change) {
    for (int i = 0; i < outputs.size(); i++) {
      Value value = outputs.get(i).value();
      if (!value.isUntypedConstant()) {
        outputs.set(i, outputs.get(i).with(value.as(change.apply(i, value.rex()))));
      }
    }
  }
}
