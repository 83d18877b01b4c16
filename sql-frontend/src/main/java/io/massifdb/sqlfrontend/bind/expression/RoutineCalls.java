package io.massifdb.sqlfrontend.bind.expression;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.RoutineOptions;
import io.massifdb.catalog.descriptor.RoutineOptions.Volatility;
import io.massifdb.catalog.name.CatalogRoutines;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.catalog.routine.RoutineParameter;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.AsciiFunctions;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.Polymorphism;
import io.massifdb.expression.registry.PostgresListing;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.tree.RoutineFunctions;
import io.massifdb.expression.type.CollationDerivation;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.algebra.ResolvedOperator;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.bind.scope.AccessLog;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.NamedCollations;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/// One call that may mean a user's routine.
final class RoutineCalls {
  private final ExpressionBinder expressions;
  private final Binding binding;
  private final BindContext context;
  private final Expr.Call call;

  RoutineCalls(ExpressionBinder expressions, Expr.Call call) {
    this.expressions = expressions;
    this.binding = expressions.binding();
    this.context = binding.context();
    this.call = call;
  }

  /// Null if the call means no routine. The arguments are bound once, whatever it means: nested
  /// calls would else take exponential time.
  ///
  /// @param builtIn binds the call as one of the library's, with these positional arguments
  @Nullable RexNode bind(java.util.function.Function<List<Value>, RexNode> builtIn) {
    List<RoutineDescriptor> routines =
        call.has(Expr.Call.Flag.BUILT_IN)
            ? List.of()
            : CatalogRoutines.visible(
                call.name(), context.catalog(), context.databaseId(), context.searchPath());
    boolean procedure = Overloads.isOfProcedure(call);
    if (routines.isEmpty() && !procedure) {
      return null;
    }
    List<String> names = new ArrayList<>();
    List<Value> arguments = arguments(names);
    boolean named = Each.any(names, it -> !it.isEmpty());
    List<Function> library = new FunctionCalls(expressions).candidates(call);
    boolean mayBeBuiltIn =
        !library.isEmpty()
            || (call.name().size() == 1 && !StoredText.isReference(call.simpleName()));
    Overloads overloads = new Overloads(call, names, Value.types(arguments));
    List<Function> rivals = named || procedure ? List.of() : library;
    if (named && !procedure && !library.isEmpty()) {
      rivals = overloads.builtInByNames();
    }
    Overloads.Match match = overloads.choose(routines, rivals, context.order());
    if (match == null) {
      if (procedure
          || !mayBeBuiltIn
          || (named
              && PostgresListing.functions(call.simpleName()).isEmpty()
              && library.isEmpty())) {
        throw overloads.undefined();
      }
      return named ? null : builtIn.apply(arguments);
    }
    RoutineDescriptor routine = match.routine();
    if (procedure != (routine.kind() == RoutineDescriptor.Kind.PROCEDURE)) {
      throw Errors.at(
          call.position(),
          new SqlException(
              SqlState.WRONG_OBJECT_TYPE,
              overloads.text() + (procedure ? " is not a procedure" : " is a procedure"),
              null,
              procedure ? "To call a function, use SELECT." : "To call a procedure, use CALL."));
    }
    return chosen(call, match, arguments);
  }

  /// Binds what is not written as a call: an operator or a cast. Null if none of the routines fits,
  /// or a built-in one fits better.
  @Nullable RexNode bindAmong(
      Expr written, List<RoutineDescriptor> routines, List<Value> operands) {
    Overloads.Match match =
        new Overloads(call, Each.map(operands, _ -> ""), Value.types(operands))
            .choose(routines, new FunctionCalls(expressions).candidates(call), context.order());
    return match == null ? null : chosen(written, match, operands);
  }

  private RexNode chosen(Expr written, Overloads.Match match, List<Value> arguments) {
    RoutineDescriptor routine = match.routine();
    binding.resolutions().noteRoutine(written, routine);
    if (routine.isOperator() && routine.functionId() == 0) {
      return ofBuiltIn(routine, inputs(match, arguments, null), arguments);
    }
    if (routine.isOperator()) {
      routine =
          CatalogRoutines.current(
              context.catalog().routine(routine.functionId()).orElseThrow(), context.catalog());
    }
    binding.routines().noteCall(written, routine);
    // The current user needs EXECUTE, even inside a view.
    binding.user().note(routine, "execute", 0);

    Collation stated = CollationDerivation.of(Value.types(arguments), false);
    Collation collation =
        stated == null || stated.isByCodePoints() || stated.isDefault()
            ? null
            : stated.withExplicit(false);
    // The collations in a standard body were settled when it was defined.
    boolean settled = routine.body().isStandard();
    String codePoints = settled || collation != null ? "" : codePointCollation(routine, arguments);
    List<Value> inputs = inputs(match, arguments, settled ? null : collation);
    inputs.stream()
        .filter(it -> it.type().isCollatable())
        .forEach(it -> binding.codePointCollations().noted(it, codePoints));
    return bind(routine, inputs, collation, codePoints);
  }

  /// An argument that is converted to a domain gets the domain's collation.
  private String codePointCollation(RoutineDescriptor routine, List<Value> arguments) {
    String collation = binding.codePointCollations().of(arguments);
    for (SqlType type : routine.inputTypes()) {
      if (collation.isEmpty()) {
        collation = CatalogTypes.codePointCollation(type, context.catalog());
      }
    }
    return collation;
  }

  /// Calls the built-in function of a user's operator, under the collation of the operands.
  private RexNode ofBuiltIn(RoutineDescriptor operator, List<Value> inputs, List<Value> written) {
    Collation collation = CollationDerivation.of(Value.types(written), false);
    ResolvedFunction resolved =
        Comparisons.resolve(
            operator.body().source(),
            Each.map(inputs, it -> CollationDerivation.inherited(collation, it.type())),
            call.position());
    binding.noteFunction(resolved.function());
    return binding.call(
        resolved.result(),
        true,
        new ResolvedOperator(resolved.function()),
        expressions.coercion().implicit(inputs, resolved.arguments()));
  }

  private List<Value> arguments(List<String> names) {
    List<Value> values = new ArrayList<>();
    for (Expr argument : call.arguments()) {
      String name = argument instanceof Expr.NamedArgument named ? named.name() : "";
      if (name.isEmpty() ? Each.any(names, it -> !it.isEmpty()) : names.contains(name)) {
        throw Errors.at(
            argument.position(),
            SqlState.SYNTAX_ERROR,
            name.isEmpty()
                ? "positional argument cannot follow named argument"
                : "argument name \"" + name + "\" used more than once");
      }
      Value value =
          expressions.bind(argument instanceof Expr.NamedArgument named ? named.value() : argument);
      // JDBC has a parameter of type void in the place of each output.
      if (!(value.source() instanceof Expr.Parameter) || !value.type().equals(SqlType.VOID)) {
        names.add(name);
        values.add(value);
      } else if (Overloads.isOfProcedure(call)) {
        names.add(name);
        values.add(Value.of(binding.nullOf(SqlType.UNKNOWN)));
      }
    }
    return values;
  }

  /// A value of the right type for each input of the routine.
  private List<Value> inputs(
      Overloads.Match match, List<Value> arguments, @Nullable Collation collation) {
    List<Value> values = new ArrayList<>(arguments);
    List<SqlType> declared = new ArrayList<>(match.types());
    List<Integer> places = new ArrayList<>(match.places());
    for (int place = 0; place < match.parameters().size(); place++) {
      RoutineParameter parameter = match.parameters().get(place);
      if (!places.contains(place)) {
        Expr fallback = SqlParser.parseExpression(requireNonNull(parameter.defaultSql())).node();
        values.add(new ExpressionBinder(Scope.root(binding, AccessLog.NONE)).bind(fallback));
        declared.add(parameter.type());
        places.add(place);
      }
    }
    List<SqlType> actual =
        Each.map(
            values,
            it -> it.type().user() == null ? it.type().withCollation(null) : it.type().plain());
    requireKnown(declared, actual);
    List<Value> inputs = new ArrayList<>();
    for (int place = 0; place < match.parameters().size(); place++) {
      List<Value> given = new ArrayList<>();
      for (int i = 0; i < values.size(); i++) {
        if (places.get(i) == place) {
          given.add(
              converted(
                  values.get(i),
                  CollationDerivation.inherited(
                      collation, Polymorphism.instantiated(declared.get(i), declared, actual))));
        }
      }
      boolean array = match.spreads() && place == match.parameters().size() - 1;
      if (match.parameters().get(place).mode().isInput()) {
        inputs.add(array ? Value.of(ArrayValues.of(given, binding)) : given.getFirst());
      }
    }
    return inputs;
  }

  private void requireKnown(List<SqlType> declared, List<SqlType> actual) {
    List<Integer> exact =
        IntStream.range(0, declared.size())
            .filter(i ->
                declared.get(i).kind().isPolymorphic()
                    && !declared.get(i).sqlName().startsWith("anycompatible"))
            .boxed()
            .toList();
    if (!exact.isEmpty() && Each.all(exact, i -> actual.get(i).kind() == TypeKind.UNKNOWN)) {
      throw new SqlException(
          SqlState.DATATYPE_MISMATCH,
          "could not determine polymorphic type because input has type unknown");
    }
  }

  private Value converted(Value value, SqlType type) {
    Coercion coercion = expressions.coercion();
    if (type.equals(SqlType.RECORD)) {
      return Value.of(value.rex());
    }
    return Value.of(
        type.user() != null ? coercion.assign(value, type) : coercion.implicit(value, type));
  }

  private RexNode bind(
      RoutineDescriptor routine,
      List<Value> inputs,
      @Nullable Collation collation,
      String codePoints) {
    List<SqlType> types = Value.types(inputs);
    List<RexNode> operands = Each.map(inputs, Value::rex);
    SqlType result = CollationDerivation.inherited(collation, result(routine, types));
    if (routine.kind() == RoutineDescriptor.Kind.AGGREGATE) {
      return new AggregateCalls(expressions, call)
          .ofRoutine(new ResolvedFunction(function(routine, result), types, result), operands);
    }
    FunctionCalls.requirePlain(call);
    if (call.has(Expr.Call.Flag.ARGUMENTS)) {
      return packed(routine, inputs, result);
    }
    Collation stale = NamedCollations.staleIn(routine, expressions.scope());
    if (stale != null) {
      Function refusing = RoutineFunctions.refusing(function(routine, result), stale);
      return binding.call(result, true, new ResolvedOperator(refusing), operands);
    }
    // A generated column must be immutable. A function not declared so passes if its body is.
    RoutineOptions.Volatility promise =
        expressions.scope().clause() == Clause.GENERATED
            ? RoutineOptions.Volatility.IMMUTABLE
            : routine.options().volatility();
    RexNode inlined = new Inlining(binding, routine, promise).of(inputs, result);
    if (inlined != null) {
      return inlined;
    }
    // FROM decides later whether to call or inline the function.
    if (!routine.returnsSet() || expressions.scope().clause() != Clause.FROM_FUNCTION) {
      binding.noteRoutine();
    }
    Function function = AsciiFunctions.under(codePoints, function(routine, result));
    return routine.returnsSet()
        ? new FunctionCalls(expressions)
            .set(new ResolvedFunction(function, types, result), operands, call.position())
        : binding.call(result, true, new ResolvedOperator(function), operands);
  }

  /// See [Utility.Call#argumentsQuery].
  private RexNode packed(RoutineDescriptor routine, List<Value> inputs, SqlType result) {
    List<Value> values = new ArrayList<>(inputs);
    values.addFirst(Value.of(binding.nullOf(result)));
    values.addFirst(Value.of(binding.integer(routine.id(), SqlType.INT8)));
    return new RowValues(binding).anonymous(values).rex();
  }

  private SqlType result(RoutineDescriptor routine, List<SqlType> types) {
    SqlType result = Polymorphism.instantiated(routine.result(), routine.inputTypes(), types);
    if (result.kind() == TypeKind.TRIGGER || result.kind() == TypeKind.EVENT_TRIGGER) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "trigger functions can only be called as triggers");
    }
    RowType definition = binding.routines().definition(call);
    if (definition == null) {
      return result;
    }
    if (!result.equals(SqlType.RECORD)) {
      throw Errors.at(
          call.position(),
          SqlState.SYNTAX_ERROR,
          result.row() == null
              ? "a column definition list is only allowed for functions returning \"record\""
              : "a column definition list is redundant for a function "
                  + (routine.outputs().isEmpty()
                      ? "returning a named composite type"
                      : "with OUT parameters"));
    }
    return expressions.scope().resolve(SqlType.row(definition), call.position());
  }

  private static Function function(RoutineDescriptor routine, SqlType result) {
    Set<Flag> flags = new HashSet<>();
    Volatility volatility = routine.options().volatility();
    if (volatility != Volatility.IMMUTABLE) {
      flags.add(volatility == Volatility.STABLE ? Flag.STABLE : Flag.VOLATILE);
    }
    if (routine.options().strict()) {
      flags.add(Flag.STRICT);
    }
    Function.Kind kind =
        routine.kind() == RoutineDescriptor.Kind.AGGREGATE
            ? Function.Kind.AGGREGATE
            : routine.returnsSet() ? Function.Kind.SET_RETURNING : Function.Kind.SCALAR;
    return RoutineFunctions.of(routine.id(), routine.name(), kind, result, flags);
  }
}
