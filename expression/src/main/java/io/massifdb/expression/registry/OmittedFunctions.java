package io.massifdb.expression.registry;

import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Tells a call that PostgreSQL would take, and MassifDB leaves out, from one that is wrong.
final class OmittedFunctions {
  private static final Function.Scalar NEVER_CALLED = (_, _) -> null;

  private OmittedFunctions() {}

  /// Whether PostgreSQL has a function or an operator for a call that the library cannot resolve.
  static boolean take(String name, List<SqlType> arguments) {
    return Function.isOperator(name)
        ? take(operators(name), name, arguments)
        : Stream.of(PostgresVersion.values())
            .anyMatch(it -> take(functions(name, it), name, arguments));
  }

  private static boolean take(List<Function> candidates, String name, List<SqlType> arguments) {
    try {
      return FunctionResolver.resolve(candidates, Each.map(arguments, it -> it.withCollation(null)))
          != null;
    } catch (SqlException e) {
      if (!e.state().equals(SqlState.AMBIGUOUS_FUNCTION)) {
        throw e;
      }
      return FunctionLibrary.functions(name).isEmpty();
    }
  }

  private static List<Function> operators(String symbol) {
    List<Function> candidates = new ArrayList<>();
    for (PostgresListing.Operator operator : PostgresListing.operators()) {
      List<SqlType> types =
          operator.name().equals(symbol) ? PostgresSignature.types(operator.operands()) : null;
      if (types != null) {
        candidates.add(candidate(symbol, types, 0, false));
      }
    }
    return candidates;
  }

  private static List<Function> functions(String name, PostgresVersion version) {
    List<PostgresSignature> all = PostgresListing.functions(name, version);
    // The binder has all window functions, so a call that it refuses is wrong.
    if (Each.any(all, it -> it.kind().equals("w"))) {
      return List.of();
    }
    List<Function> candidates = new ArrayList<>();
    for (PostgresSignature signature : all) {
      List<SqlType> types = signature.types();
      if (types == null
          && FunctionLibrary.functions(name).isEmpty()
          && !signature.arguments().contains((long) TypeKind.INTERNAL.oid())) {
        // No value has a type that MassifDB lacks, so whatever the caller has stands for it.
        types = Each.map(signature.arguments(), _ -> SqlType.of(TypeKind.ANY));
      }
      if (types != null) {
        candidates.add(candidate(name, types, signature.optional(), signature.variadic() != 0));
      }
    }
    return Collections.unmodifiableList(candidates);
  }

  private static Function candidate(
      String name, List<SqlType> types, int optional, boolean variadic) {
    return new Function(
        name,
        types,
        optional,
        SqlType.VOID,
        Function.Kind.SCALAR,
        variadic,
        Set.of(),
        NEVER_CALLED);
  }
}
