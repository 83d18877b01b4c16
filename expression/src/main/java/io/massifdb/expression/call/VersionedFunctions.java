package io.massifdb.expression.call;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.Numeric;
import io.massifdb.expression.value.NumericArithmetic;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The immutable functions whose results differ between the versions of PostgreSQL. They see no
/// session, so the binder calls a variant of them at version 18.
///
/// - `quote_ident` and `format` follow the version's key words.
/// - A numeric power with a whole exponent has 16 significant digits, where 15 gives 16 decimals.
public final class VersionedFunctions {
  public static final Set<String> POWERS = Set.of("^", "pow", "power");

  private static final Set<String> QUOTING = Set.of("quote_ident", "format");

  /// Two calls are the same expression only if they have the same variant.
  private static final Map<Function, Function> AT_18 = new ConcurrentHashMap<>();

  private VersionedFunctions() {}

  /// Returns the function itself if the version makes no difference to it.
  public static Function at(PostgresVersion version, Function function) {
    return version != PostgresVersion.V15
            && function.origin() instanceof Function.Origin.BuiltIn
            && (QUOTING.contains(function.name()) || isNumericPower(function))
        ? AT_18.computeIfAbsent(function, VersionedFunctions::variant)
        : function;
  }

  private static boolean isNumericPower(Function function) {
    return POWERS.contains(function.name()) && SqlType.NUMERIC.equals(function.result());
  }

  private static Function.Scalar codeAt18(Function function) {
    if (isNumericPower(function)) {
      return (a, _) ->
          NumericArithmetic.power(
              (Numeric) requireNonNull(a[0]), (Numeric) requireNonNull(a[1]), PostgresVersion.V18);
    }
    Function.Scalar code = (Function.Scalar) function.implementation();
    return (a, site) -> Quoting.at(PostgresVersion.V18, () -> code.call(a, site));
  }

  private static Function variant(Function function) {
    // Other nodes cannot look up a variant by its signature.
    Set<Function.Flag> flags = EnumSet.of(Function.Flag.GATEWAY_ONLY);
    flags.addAll(function.flags());
    return new Function(
        function.name(),
        function.arguments(),
        function.optional(),
        function.result(),
        function.kind(),
        function.variadic(),
        flags,
        codeAt18(function),
        function.origin(),
        function.feature());
  }
}
