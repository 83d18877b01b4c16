package io.massifdb.expression.registry;

import static io.massifdb.expression.function.Arguments.text;
import static io.massifdb.expression.function.Arguments.value;

import io.massifdb.expression.call.Function;
import io.massifdb.expression.call.Function.CallSite;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.call.Function.Scalar;
import io.massifdb.expression.codec.BinaryFormat;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.Comparisons;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The functions behind PostgreSQL's operators and types, which definitions of aggregates and
/// operators name. Each is made from its row in the [PostgresListing] when a statement first uses
/// its name. Thread-safe.
///
/// - `int4pl`, `texteq`, `dsqrt`: the operator or function that runs the same code in PostgreSQL.
/// - `int4larger`, `text_smaller`, `btint4cmp`: the order of the type.
/// - `textin`, `int4out`, `float8send`: the text and the binary form of the type.
final class SupportFunctions {
  private static final Pattern COMPARING = Pattern.compile("(?!gin_|.*image).*cmp(_[a-z]+)?");
  private static final Map<String, List<Function>> MADE = new ConcurrentHashMap<>();

  private record Code(Scalar scalar, Set<Flag> flags) {}

  private SupportFunctions() {}

  /// @param name one that no registered function has
  static List<Function> named(String name) {
    List<PostgresSignature> signatures = PostgresListing.functions(name);
    if (signatures.isEmpty()) {
      return List.of();
    }
    return MADE.computeIfAbsent(
        name,
        _ ->
            signatures.stream()
                .<Function>mapMulti((signature, functions) -> {
                  Function function = of(signature);
                  if (function != null) {
                    functions.accept(function);
                  }
                })
                .toList());
  }

  private static @Nullable Function of(PostgresSignature signature) {
    List<SqlType> types = signature.types();
    SqlType result = SqlType.fromOid((int) signature.result(), -1);
    if (types == null
        || result == null
        || signature.returnsSet()
        || signature.variadic() != 0
        || !signature.kind().equals("f")
        // The binder takes the name of a type for a cast.
        || (types.size() == 1 && SqlType.fromName(signature.name()) != null)) {
      return null;
    }
    Code code = code(signature, types, result);
    if (code == null) {
      return null;
    }
    Set<Flag> flags = EnumSet.of(Flag.ADDED);
    flags.addAll(code.flags());
    if (PostgresListing.isNewerThan15(signature)) {
      flags.add(Flag.NEWER_THAN_15);
    }
    if (signature.volatility().equals("s")) {
      flags.add(Flag.STABLE);
    }
    return new Function(
        signature.name(), types, 0, result, Function.Kind.SCALAR, false, flags, code.scalar());
  }

  private static @Nullable Code code(
      PostgresSignature signature, List<SqlType> types, SqlType result) {
    for (String synonym : signature.synonyms()) {
      Code code = calling(synonym, types, result);
      if (code != null) {
        return code;
      }
    }
    String name = signature.name();
    if (types.size() == 2 && (name.endsWith("larger") || name.endsWith("smaller"))) {
      return extreme(name.endsWith("larger") ? 1 : -1, result);
    }
    if (types.size() == 2 && COMPARING.matcher(name).matches()) {
      return comparing(name.contains("pattern") ? "~<~" : "<", types);
    }
    return types.size() == 1 ? converting(name, types.getFirst(), result) : null;
  }

  /// Text forms follow the settings of the session, so only the gateway computes them.
  private static @Nullable Code converting(String name, SqlType type, SqlType result) {
    Set<Flag> flags = Set.of(Flag.STRICT, Flag.GATEWAY_ONLY);
    if (name.endsWith("in") && type.kind() == TypeKind.CSTRING) {
      return hasValues(result) && !result.kind().isPolymorphic()
          ? new Code((a, site) -> TextParser.parse(text(a, 0), result, site.context()), flags)
          : null;
    }
    if (name.endsWith("send") && hasValues(type)) {
      return new Code(
          (a, site) -> BinaryFormat.encode(value(a, 0), site.arguments().getFirst()), flags);
    }
    return name.endsWith("out")
            && !name.endsWith("typmodout")
            && result.kind() == TypeKind.CSTRING
            && hasValues(type)
        ? new Code(
            (a, site) ->
                TextFormat.format(value(a, 0), site.arguments().getFirst(), site.context()),
            flags)
        : null;
  }

  private static boolean hasValues(SqlType type) {
    return switch (type.kind()) {
      case UNKNOWN, VOID, TRIGGER, EVENT_TRIGGER, PG_DDL_COMMAND, INTERNAL, PG_NODE_TREE -> false;
      case ANY, ANYELEMENT, ANYNONARRAY, ANYCOMPATIBLE -> false;
      default -> true;
    };
  }

  /// Calls a registered function, which may take wider types, as `date < timestamp` does.
  private static @Nullable Code calling(String name, List<SqlType> types, SqlType result) {
    List<Function> registered =
        Each.filter(FunctionLibrary.registered(name), it -> it.kind() == Function.Kind.SCALAR);
    for (Function function : registered) {
      if (function.arguments().equals(types) && function.result().equals(result)) {
        return new Code((Scalar) function.implementation(), function.flags());
      }
    }
    List<SqlType> samples = Each.map(types, Polymorphism::sample);
    ResolvedFunction target = FunctionResolver.resolve(registered, samples);
    if (target == null || !target.result().sameKind(Polymorphism.sample(result))) {
      return null;
    }
    return new Code((a, site) -> call(name, a, site), target.function().flags());
  }

  private static @Nullable Object call(String name, @Nullable Object[] given, CallSite site) {
    ResolvedFunction target = FunctionLibrary.resolveOrThrow(name, site.arguments());
    @Nullable Object[] values = new @Nullable Object[given.length];
    for (int i = 0; i < values.length; i++) {
      values[i] =
          Casts.cast(
              given[i], site.arguments().get(i), target.arguments().get(i), false, site.context());
    }
    return ((Scalar) target.function().implementation())
        .call(values, new CallSite(site.context(), target.arguments(), target.result()));
  }

  /// If the values are equal, PostgreSQL returns the second, except for `character`.
  private static Code extreme(int sign, SqlType type) {
    int least = type.kind() == TypeKind.CHAR ? 0 : 1;
    return new Code(
        (a, site) ->
            sign * Integer.signum(Comparisons.compare(value(a, 0), value(a, 1), site.result()))
                    >= least
                ? a[0]
                : a[1],
        Set.of(Flag.STRICT));
  }

  /// Returns -1, 0 or 1. Some of PostgreSQL's functions return other numbers of the same sign.
  private static @Nullable Code comparing(String less, List<SqlType> types) {
    Code below = calling(less, types, SqlType.BOOLEAN);
    Code above = calling(less.replace('<', '>'), types, SqlType.BOOLEAN);
    if (below == null || above == null) {
      return null;
    }
    return new Code(
        (a, site) ->
            Boolean.TRUE.equals(below.scalar().call(a, site))
                ? -1L
                : Boolean.TRUE.equals(above.scalar().call(a, site)) ? 1L : 0L,
        below.flags());
  }
}
