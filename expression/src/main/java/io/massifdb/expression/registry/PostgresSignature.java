package io.massifdb.expression.registry;

import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A row of PostgreSQL's `pg_proc`. Types are oids, since MassifDB lacks some of them.
///
/// @param volatility the letter of `provolatile`
/// @param kind the letter of `prokind`
/// @param variadic the type of each further argument; 0 if the function takes none
/// @param synonyms the symbols of the operators and the names of the other functions that run the
///   same code on the same types
/// @param parameters inputs and outputs, in the order of their declaration
public record PostgresSignature(
    long oid,
    String name,
    List<Long> arguments,
    long result,
    String volatility,
    boolean strict,
    boolean returnsSet,
    String kind,
    long variadic,
    List<String> synonyms,
    List<Parameter> parameters) {

  /// @param name empty if it has none
  /// @param mode the letter of `proargmodes`
  /// @param defaultSql null if a call must give the argument
  public record Parameter(String name, String mode, long type, @Nullable String defaultSql) {
    public boolean isInput() {
      return !mode.equals("o");
    }
  }

  public List<Parameter> inputs() {
    return parameters.stream().filter(Parameter::isInput).toList();
  }

  public List<Parameter> outputs() {
    return parameters.stream().filter(it -> !it.isInput()).toList();
  }

  /// How many arguments at the end have defaults.
  public int optional() {
    return (int) parameters.stream().filter(it -> it.defaultSql() != null).count();
  }

  /// The argument types as the library declares them, where a variadic function ends with the type
  /// of one element. Returns null if MassifDB lacks one of them, or if one is `internal`.
  public @Nullable List<SqlType> types() {
    List<Long> oids = new ArrayList<>(arguments);
    if (variadic != 0) {
      oids.set(oids.size() - 1, variadic);
    }
    return types(oids);
  }

  static @Nullable List<SqlType> types(List<Long> oids) {
    List<SqlType> types = new ArrayList<>();
    for (long oid : oids) {
      SqlType type = SqlType.fromOid((int) oid, -1);
      if (type == null || type.kind() == TypeKind.INTERNAL) {
        return null;
      }
      types.add(type);
    }
    return types;
  }
}
