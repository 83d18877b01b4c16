package io.massifdb.expression.registry;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.UserCasts;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.CollationDerivation;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Remembers what [FunctionResolver] chose: `=` has dozens of candidates, and each call in a
/// statement is resolved by the binder and by the planner. Thread-safe.

final class Resolutions {
  /// The cache needs a bound, because string lengths and argument counts allow unlimited distinct
  /// calls.
  private static final int SIZE_MAX = 4_096;

  private static final int ARGUMENTS_MAX = 4;
  private static final Map<Call, ResolvedFunction> KNOWN = new ConcurrentHashMap<>();

  /// Functions whose result depends on the collation.
  private static final Set<String> DEPENDENT =
      Set.copyOf(
          Texts.words(
              """
              = <> < <= > >= lower upper initcap casefold array_sort greatest least nullif ~~* !~~*
              """));

  /// Searches that are undefined under a nondeterministic collation.
  private static final Pattern SEARCHING =
      Pattern.compile("!?~\\*?|!?~~\\*|\\^@|similar_to|regexp_.*|starts_with");

  private record Call(String name, List<SqlType> arguments) {}

  private Resolutions() {}

  static @Nullable ResolvedFunction of(String name, List<SqlType> arguments) {
    if (!isAlwaysTheSame(arguments)) {
      return resolve(name, arguments);
    }
    if (KNOWN.size() > SIZE_MAX) {
      KNOWN.clear();
    }
    Call call = new Call(name, List.copyOf(arguments));
    ResolvedFunction resolved = KNOWN.get(call);
    if (resolved == null) {
      resolved = resolve(name, arguments);
      if (resolved != null) {
        KNOWN.put(call, resolved);
      }
    }
    return resolved;
  }

  /// Stored definitions name a function and give each argument its type. So an overload of a later
  /// release takes typed arguments only if no earlier one does.
  private static @Nullable ResolvedFunction resolve(String name, List<SqlType> arguments) {
    List<Function> all = FunctionLibrary.functions(name);
    List<Function> earlier = Each.filter(all, it -> !it.isAdded());
    if (earlier.isEmpty() || earlier.size() == all.size()) {
      return resolve(all, arguments);
    }
    boolean typed = !Each.any(arguments, it -> it.kind() == TypeKind.UNKNOWN);
    try {
      ResolvedFunction resolved = resolve(typed ? earlier : all, arguments);
      return resolved == null && typed ? resolve(all, arguments) : resolved;
    } catch (SqlException ambiguous) {
      ResolvedFunction resolved = resolve(typed ? all : earlier, arguments);
      if (resolved == null) {
        throw ambiguous;
      }
      return resolved;
    }
  }

  /// An extension's functions compete equally only if an argument has an extension type. Otherwise
  /// core functions win, so a call means the same whichever extensions are installed.
  private static @Nullable ResolvedFunction resolve(List<Function> all, List<SqlType> arguments) {
    if (Each.any(arguments, it -> Extension.of(it) != null)) {
      return FunctionResolver.resolve(all, arguments);
    }
    List<Function> core = all.stream().filter(it -> Extension.of(it) == null).toList();
    try {
      ResolvedFunction resolved = FunctionResolver.resolve(core, arguments);
      return resolved != null || core.size() == all.size()
          ? resolved
          : FunctionResolver.resolve(all, arguments);
    } catch (SqlException _) {
      // Ambiguous, as `'a' % 'b'` is without pg_trgm.
      return FunctionResolver.resolve(all, arguments);
    }
  }

  /// Whether the resolution can be cached. User-defined types and casts vary between databases and
  /// over time.
  private static boolean isAlwaysTheSame(List<SqlType> arguments) {
    for (SqlType type : arguments) {
      if (type.user() != null || type.isArray()) {
        return false;
      }
    }
    return arguments.size() <= ARGUMENTS_MAX && !UserCasts.areInForce();
  }

  /// Resolves a call as if there were no collations; then all strings in it get the call's.
  static @Nullable ResolvedFunction collated(String name, List<SqlType> arguments) {
    Collation stated = CollationDerivation.of(arguments, DEPENDENT.contains(name));
    Collation collation =
        stated == null || stated.isByCodePoints() ? null : stated.withExplicit(false);
    ResolvedFunction plain =
        FunctionLibrary.resolve(
            name,
            Each.map(
                arguments,
                type ->
                    collation != null && type.kind() == TypeKind.NAME
                        ? SqlType.TEXT
                        : type.withCollation(null)));
    if (plain == null || collation == null) {
      return plain;
    }
    Function function = plain.function();
    requireSearchable(function, collation);
    return new ResolvedFunction(
        function,
        Each.map(plain.arguments(), type -> CollationDerivation.among(arguments, collation, type)),
        CollationDerivation.among(arguments, collation, plain.result()));
  }

  private static void requireSearchable(Function function, Collation collation) {
    String name = function.name();
    if (!collation.deterministic() && SEARCHING.matcher(name).matches()) {
      String what =
          name.contains("~~")
              ? "ILIKE"
              : name.contains("~") || name.startsWith("regexp")
                  ? "regular expressions"
                  : "substring searches";
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "nondeterministic collations are not supported for " + what);
    }
  }
}
