package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.RoutineUses;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Trees;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexNode;

/// Binds the expressions of one scope.
public final class ExpressionBinder {
  private final Scope scope;
  private final CollateClauses collations = new CollateClauses();

  public ExpressionBinder(Scope scope) {
    this.scope = scope;
  }

  public Scope scope() {
    return scope;
  }

  Binding binding() {
    return scope.binding();
  }

  public Coercion coercion() {
    return new Coercion(binding());
  }

  public Value bind(Expr expression) {
    Work.checkpoint();
    Collation outer = collations.enter();
    Value value = collations.leave(meaning(expression).from(expression), outer);
    binding().codePointCollations().derive(expression, value);
    binding().resolutions().noteType(expression, value.type());
    return value;
  }

  public List<Value> bind(List<Expr> expressions) {
    List<Value> values = new ArrayList<>(expressions.size());
    for (Expr expression : expressions) {
      values.add(bind(expression));
    }
    return values;
  }

  /// Binds the expressions, expanding `t.*` and `(row).*`.
  public List<Value> expand(List<Expr> expressions) {
    List<Value> values = new ArrayList<>(expressions.size());
    for (Expr expression : expressions) {
      switch (expression) {
        case Expr.Star star ->
            new ColumnNames(scope)
                .star(star)
                .forEach(it -> values.add(Value.of(it.read(star.position()))));
        case Expr.AllFields all -> values.addAll(new RowValues(binding()).fields(bind(all.row())));
        default -> values.add(bind(expression));
      }
    }
    return values;
  }

  /// @param construct as an error calls it: `WHERE`
  public RexNode condition(Expr expression, String construct) {
    RexNode condition = coercion().condition(bind(expression), construct);
    boolean filters = construct.equals("WHERE") || construct.equals("JOIN/ON");
    return filters && binding().systemColumns().readsCtid()
        ? new CtidConditions(binding()).byKey(condition)
        : condition;
  }

  private Value meaning(Expr expression) {
    RoutineUses.Inlined body = binding().routines().inlined();
    if (body != null
        && (expression instanceof Expr.Parameter || expression instanceof Expr.ColumnRef)) {
      return Inlining.argument(expression, body, binding());
    }
    return switch (expression) {
      case Expr.Literal it -> Constants.literal(it, binding());
      case Expr.Parameter it -> new VariableNames(scope).parameter(it);
      case Expr.ColumnRef it -> new ColumnNames(scope).value(it);
      case Expr.Star it -> new ColumnNames(scope).wholeRow(it);
      case Expr.Operator it -> operator(it);
      case Expr.Logical it -> Value.of(new Predicates(this).logical(it));
      case Expr.Not it -> Value.of(new Comparisons(binding()).not(condition(it.operand(), "NOT")));
      case Expr.Test it -> Value.of(new Predicates(this).test(it));
      case Expr.IsDistinct it -> Value.of(new Predicates(this).distinct(it));
      case Expr.Between it -> Value.of(new Predicates(this).between(it));
      case Expr.InList it -> Value.of(new Predicates(this).in(it));
      case Expr.QuantifiedArray it -> Value.of(new Predicates(this).quantified(it));
      case Expr.QuantifiedQuery it -> Value.of(new SubQueries(this).quantified(it));
      case Expr.SubQuery it -> Value.of(new SubQueries(this).of(it));
      case Expr.Cast it -> cast(it);
      case Expr.Collate it -> CollateClauses.bind(it, bind(it.operand()), scope);
      case Expr.Case it -> Value.of(new Conditionals(this).choice(it));
      case Expr.Row it -> new RowValues(binding()).anonymous(expand(it.fields()));
      case Expr.ArrayOf it -> Value.of(new ArrayValues(this).constructor(it));
      case Expr.Subscript it -> Value.of(new ArrayValues(this).subscript(it));
      case Expr.Field it -> field(it);
      case Expr.WithField it ->
          new RowValues(binding()).withField(bind(it.row()), it.name(), bind(it.value()));
      case Expr.Call it -> Value.of(new FunctionCalls(this).bind(it));
      case Expr.AllFields it ->
          throw Errors.at(
              Trees.start(it),
              SqlState.FEATURE_NOT_SUPPORTED,
              "row expansion via \"*\" is not supported here");
      case Expr.Default _, Expr.NamedArgument _ ->
          throw Errors.at(
              expression.position(),
              SqlState.SYNTAX_ERROR,
              (expression instanceof Expr.Default ? "DEFAULT" : "a named argument")
                  + " is not allowed in this context");
    };
  }

  private Value operator(Expr.Operator operator) {
    Expr left = operator.left();
    if (left instanceof Expr.Row
        && operator.right() instanceof Expr.SubQuery query
        && query.kind() == Expr.SubQuery.Kind.SCALAR
        && Comparisons.isComparison(operator.symbol())) {
      return Value.of(new SubQueries(this).compareRow(operator, bind(left), query));
    }
    List<Value> operands =
        left == null
            ? List.of(bind(operator.right()))
            : List.of(bind(left), bind(operator.right()));
    scope.usesQualifier(operator.name(), operator.position());
    RexNode defined = OperatorCalls.bind(operator, operands, this);
    if (defined != null) {
      return Value.of(defined);
    }
    if (Comparisons.isConstructor(operands.getFirst())) {
      OperatorCalls.requireBuiltIn(
          "a comparison of rows",
          operator.symbol(),
          operands.getFirst(),
          operands.getLast(),
          scope);
    }
    Comparisons builtIn = new Comparisons(binding());
    return Value.of(
        left == null
            ? builtIn.prefix(operator.symbol(), operands.getFirst(), operator.position())
            : builtIn.binary(
                operator.symbol(), operands.getFirst(), operands.getLast(), operator.position()));
  }

  private Value field(Expr.Field field) {
    Value row = bind(field.row());
    RowType type = row.type().row();
    Value computed =
        type == null || type.indexOf(field.name()) < 0
            ? ComputedColumns.find(field, field.name(), field.row(), scope)
            : null;
    return computed != null ? computed : new RowValues(binding()).field(row, field.name());
  }

  private Value cast(Expr.Cast cast) {
    if (CatalogTypes.namesAnyArray(cast.type())) {
      return AnyArrayCasts.of(bind(cast.operand()), cast.position(), coercion());
    }
    SqlType type = scope.resolve(cast.type(), cast.position());
    Value operand =
        switch (cast.operand()) {
          case Expr.ArrayOf array when type.isArray() ->
              new ArrayValues(this).constructor(array, type);
          case Expr.ArrayOf array when type.isVector() ->
              new ArrayValues(this).vectorText(array, type);
          default -> bind(cast.operand());
        };
    binding().codePointCollations().noteCast(cast, operand, type);
    SqlType target = new DatabaseOrder(binding()).castTarget(type, operand);
    return Value.of(coercion().explicit(operand, target, cast.position()));
  }
}
