package io.massifdb.sqlfrontend.bind.expression;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.name.CatalogRoutines;
import io.massifdb.catalog.name.SearchOrder;
import io.massifdb.catalog.routine.RoutineParameter;
import io.massifdb.catalog.routine.RoutineParameter.Mode;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.FunctionResolver;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Chooses among the routines and the built-in functions of one name.
final class Overloads {
  /// A routine as it would take the arguments of a call.
  ///
  /// @param parameters those that a call passes: of a procedure also the outputs
  /// @param places for each argument its parameter
  /// @param types for each argument what it must be
  /// @param spreads whether the last arguments are the elements of a variadic array
  record Match(
      RoutineDescriptor routine,
      List<RoutineParameter> parameters,
      List<Integer> places,
      List<SqlType> types,
      boolean spreads) {}

  private static final Function.Scalar NEVER_CALLED = (_, _) -> null;

  private final Expr.Call call;
  private final List<String> names;
  private final List<SqlType> actual;

  /// @param names of the arguments; empty for a positional one
  Overloads(Expr.Call call, List<String> names, List<SqlType> actual) {
    this.call = call;
    this.names = names;
    this.actual = Each.map(actual, it -> it.withCollation(null));
  }

  /// Null if no routine fits, or a built-in function fits better.
  ///
  /// @param routines in the order of the search path
  @Nullable Match choose(
      List<RoutineDescriptor> routines, List<Function> builtIn, SearchOrder order) {
    List<Match> matches = new ArrayList<>();
    for (RoutineDescriptor routine : routines) {
      Match match = match(routine);
      if (match != null) {
        matches.add(match);
      }
    }
    if (matches.isEmpty() && Each.any(routines, RoutineDescriptor::isOperator)) {
      return null;
    }
    List<Match> all = List.copyOf(matches);
    matches.removeIf(it -> Each.any(all, other -> hides(other, it, all)));
    List<Function> functions = new ArrayList<>(builtIn);
    for (Function function : List.copyOf(functions)) {
      // One function with optional arguments stands for several of PostgreSQL's.
      int declared = function.arguments().size();
      List<SqlType> passed =
          function
              .arguments()
              .subList(0, Math.clamp(actual.size(), declared - function.optional(), declared));
      Predicate<Match> same = it -> CatalogRoutines.areSame(it.types(), passed);

      if (matches.stream()
          .anyMatch(same.and(it -> order.hides(it.routine().schemaId(), Extension.of(function))))) {
        functions.remove(function);
      } else {
        matches.removeIf(same);
      }
    }
    // To the resolver a domain is the type below it, and the first of equals wins.
    matches.sort(Comparator.comparing(it -> !CatalogRoutines.areSame(it.types(), actual)));
    IdentityHashMap<Function, Match> candidates = new IdentityHashMap<>();
    for (Match match : matches) {
      Function candidate =
          standIn((match.routine().isOperator() ? "" : "_") + call.simpleName(), match.types());
      candidates.put(candidate, match);
      functions.add(candidate);
    }
    ResolvedFunction chosen = resolve(functions);
    Match match = chosen == null ? null : candidates.get(chosen.function());
    if (match != null
        && matches.stream().filter(it -> CatalogRoutines.areSame(it.types(), match.types())).count()
            > 1) {
      throw ambiguous();
    }
    return match;
  }

  /// The built-in functions that take the names of the call's arguments, for [#choose].
  List<Function> builtInByNames() {
    return Each.map(NamedArguments.fittingTypes(call), it -> standIn("_" + call.simpleName(), it));
  }

  private static Function standIn(String name, List<SqlType> types) {
    return new Function(
        name, types, 0, SqlType.VOID, Function.Kind.SCALAR, false, Set.of(), NEVER_CALLED);
  }

  private @Nullable ResolvedFunction resolve(List<Function> functions) {
    try {
      return FunctionResolver.resolve(functions, actual);
    } catch (SqlException e) {
      throw e.state().equals(SqlState.AMBIGUOUS_FUNCTION) && !functions.getFirst().isOperator()
          ? ambiguous()
          : e;
    }
  }

  /// Among routines with the same argument types, the earlier schema wins, then the non-variadic
  /// one.
  private static boolean hides(Match first, Match second, List<Match> all) {
    return CatalogRoutines.areSame(first.types(), second.types())
        && (first.routine().schemaId() == second.routine().schemaId()
            ? !first.spreads() && second.spreads()
            : all.indexOf(first) < all.indexOf(second));
  }

  private @Nullable Match match(RoutineDescriptor routine) {
    List<RoutineParameter> parameters =
        routine.kind() == RoutineDescriptor.Kind.PROCEDURE && isOfProcedure(call)
            ? routine.parameters()
            : routine.inputs();
    int last = parameters.size() - 1;
    boolean spreads =
        last >= 0
            && parameters.getLast().mode() == Mode.VARIADIC
            && !call.has(Expr.Call.Flag.VARIADIC)
            && actual.size() > last;
    List<String> declared = Each.map(parameters, RoutineParameter::name);
    List<Integer> places = new ArrayList<>();
    List<SqlType> types = new ArrayList<>();
    for (int i = 0; i < actual.size(); i++) {
      String name = names.get(i);
      boolean element = spreads && i >= last;
      int place = !name.isEmpty() ? declared.indexOf(name) : element ? last : i;
      if (place < 0
          || place > last
          || (spreads && !name.isEmpty())
          || (!element && places.contains(place))) {
        return null;
      }
      SqlType type = parameters.get(place).type();
      places.add(place);
      types.add(element ? requireNonNull(CatalogRoutines.variadicElement(type)) : type);
    }
    for (int place = 0; place <= last; place++) {
      if (!places.contains(place) && parameters.get(place).defaultSql() == null) {
        return null;
      }
    }
    return new Match(routine, parameters, places, types, spreads);
  }

  static boolean isOfProcedure(Expr.Call call) {
    return call.has(Expr.Call.Flag.PROCEDURE) || call.has(Expr.Call.Flag.ARGUMENTS);
  }

  /// Formats the call for error messages.
  String text() {
    StringJoiner text = new StringJoiner(", ", String.join(".", call.name()) + "(", ")");
    for (int i = 0; i < actual.size(); i++) {
      text.add((names.get(i).isEmpty() ? "" : names.get(i) + " => ") + actual.get(i).displayName());
    }
    return text.toString();
  }

  SqlException undefined() {
    return error(
        SqlState.UNDEFINED_FUNCTION,
        "does not exist",
        "No %s matches the given name and argument types.");
  }

  private SqlException ambiguous() {
    return error(
        SqlState.AMBIGUOUS_FUNCTION, "is not unique", "Could not choose a best candidate %s.");
  }

  private SqlException error(SqlState state, String what, String hint) {
    String word = isOfProcedure(call) ? "procedure" : "function";
    return Errors.at(
        call.position(),
        new SqlException(
            state,
            word + " " + text() + " " + what,
            null,
            hint.replace("%s", word) + " You might need to add explicit type casts."));
  }
}
