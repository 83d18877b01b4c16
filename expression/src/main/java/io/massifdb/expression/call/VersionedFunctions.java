package io.massifdb.expression.call;

import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.text.Quoting;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// `quote_ident` and `format` follow the key words of the version that the cluster reports. They
/// are immutable and see no session, so the binder calls a variant of them that knows the later
/// words.
public final class VersionedFunctions {

  private static final Set<String> QUOTING = Set.of("quote_ident", "format");

  /// Two calls are the same expression only if they have the same variant.
  private static final Map<Function, Function> AT_18 = new ConcurrentHashMap<>();

  private VersionedFunctions() {}

  /// Returns the function itself if the version makes no difference to it.
  public static Function at(PostgresVersion version, Function function) {
    return version.hasLaterKeyWords()
            && function.origin() instanceof Function.Origin.BuiltIn
            && QUOTING.contains(function.name())
        ? AT_18.computeIfAbsent(function, VersionedFunctions::variant)
        : function;
  }

  private static Function.Scalar codeAt18(Function function) {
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
