package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.PostgresListing;
import io.massifdb.expression.registry.PostgresSignature;
import io.massifdb.expression.registry.PostgresSignature.Parameter;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Puts the named arguments of a built-in function, as in `make_interval(days => 10)`, into
/// positional order and fills in defaults. Names and defaults are PostgreSQL's.
final class NamedArguments {
  /// PostgreSQL has these functions in an extension, so its listing lacks them.
  private static final Map<String, List<Parameter>> OF_EXTENSIONS =
      Map.of(
          "pg_stat_statements_reset",
          List.of(
              new Parameter("userid", "i", TypeKind.OID.oid(), "0"),
              new Parameter("dbid", "i", TypeKind.OID.oid(), "0"),
              new Parameter("queryid", "i", TypeKind.INT8.oid(), "0")),
          "pg_stat_statements",
          List.of(new Parameter("showtext", "i", TypeKind.BOOLEAN.oid(), null)));

  private NamedArguments() {}

  static List<Expr> positional(Expr.Call call) {
    if (!Each.any(call.arguments(), Expr.NamedArgument.class::isInstance)) {
      return call.arguments();
    }
    for (PostgresVersion version : PostgresVersion.values()) {
      for (List<Parameter> parameters : overloads(call.simpleName(), version)) {
        List<Expr> ordered = ordered(call.arguments(), parameters);
        if (ordered != null) {

          return ordered;
        }
      }
    }
    throw Errors.at(
        call.position(),
        SqlState.UNDEFINED_FUNCTION,
        "function " + String.join(".", call.name()) + " with these named arguments does not exist");
  }

  /// Returns the argument types of each function of PostgreSQL 18 that takes the call's names, in
  /// the order of the call.
  static List<List<SqlType>> fittingTypes(Expr.Call call) {
    List<List<SqlType>> all = new ArrayList<>();
    for (PostgresSignature function :
        PostgresListing.functions(call.simpleName(), PostgresVersion.V18)) {
      List<SqlType> declared = function.types();
      if (declared != null && ordered(call.arguments(), function.inputs()) != null) {
        List<String> names = Each.map(function.inputs(), Parameter::name);
        List<SqlType> types = new ArrayList<>();
        for (Expr argument : call.arguments()) {
          types.add(
              declared.get(
                  argument instanceof Expr.NamedArgument it
                      ? names.indexOf(it.name())
                      : types.size()));
        }
        all.add(types);
      }
    }
    return all;
  }

  private static List<List<Parameter>> overloads(String name, PostgresVersion version) {
    List<Parameter> own = OF_EXTENSIONS.get(name);
    return own != null
        ? List.of(own)
        : Each.map(PostgresListing.functions(name, version), PostgresSignature::inputs);
  }

  /// Returns null if the arguments do not fit the parameters.
  private static @Nullable List<Expr> ordered(List<Expr> arguments, List<Parameter> parameters) {
    List<String> names = Each.map(parameters, Parameter::name);
    Map<Integer, Expr> given = new HashMap<>();
    for (int i = 0; i < arguments.size(); i++) {
      Expr argument = arguments.get(i);
      int place = i;
      if (argument instanceof Expr.NamedArgument named) {
        place = names.indexOf(named.name());
        argument = named.value();
      }
      if (place < 0
          || place >= names.size()
          || parameters.get(place).mode().equals("v")
          || given.put(place, argument) != null) {
        return null;
      }
    }
    List<Expr> all = new ArrayList<>();
    for (int i = 0; i < parameters.size(); i++) {
      Expr value = given.get(i);
      String fallback = parameters.get(i).defaultSql();
      if (value != null) {
        all.add(value);
      } else if (fallback == null) {
        return null;
      } else if (!parameters.get(i).mode().equals("v")) {
        // Each default is a constant, perhaps quoted and cast.
        all.add(Expr.Literal.string(fallback.replaceFirst("^'(.*)'::.*", "$1"), 0));
      }
    }
    return all;
  }
}
