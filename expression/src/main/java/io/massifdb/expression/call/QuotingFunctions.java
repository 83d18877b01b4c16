package io.massifdb.expression.call;

import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.text.Quoting;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The functions that quote names, and so follow the key words of the cluster's version. The binder
/// calls a variant of them at version 18, since `quote_ident` is immutable and sees no session.
public final class QuotingFunctions {
  /// Two calls are the same expression only if they have the same variant.
  private static final Map<Function, Function> AT_18 = new ConcurrentHashMap<>();

  private QuotingFunctions() {}

  /// Returns the function itself if the version makes no difference to it.
  public static Function at(PostgresVersion version, Function function) {
    return version != PostgresVersion.V15
            && function.origin() instanceof Function.Origin.BuiltIn
            && (function.name().equals("quote_ident") || function.name().equals("format"))
        ? AT_18.computeIfAbsent(function, QuotingFunctions::variant)
        : function;
  }

  private static Function variant(Function function) {
    Function.Scalar code = (Function.Scalar) function.implementation();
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
        (Function.Scalar) (a, site) -> Quoting.at(PostgresVersion.V18, () -> code.call(a, site)),
        function.origin(),
        function.feature());
  }
}
