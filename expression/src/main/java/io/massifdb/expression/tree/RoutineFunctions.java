package io.massifdb.expression.tree;

import io.massifdb.expression.call.AsciiFunctions;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.call.RoutinePort;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.FormatFeature;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A user's routine as the [Function] of a call. Its name is `name?id`, so that no rule takes it
/// for a built-in one, and its code asks the session's [RoutinePort].
public final class RoutineFunctions {
  /// How a stored expression names a routine.
  private static final Pattern STORED_NAME = Pattern.compile("(?s)(.+)\\?([0-9]{1,18})");

  private RoutineFunctions() {}

  public static Function of(
      long id, String name, Function.Kind kind, SqlType result, Set<Flag> given) {
    Set<Flag> flags = new HashSet<>(given);
    flags.add(Flag.GATEWAY_ONLY);
    Function.Implementation code =
        switch (kind) {
          case SCALAR ->
              (Function.Scalar) (values, site) -> port(site, flags).call(id, values, site);
          case SET_RETURNING ->
              (Function.SetReturning) (values, site) -> port(site, flags).rows(id, values, site);
          case AGGREGATE ->
              (Function.Aggregate)
                  (types, type, context) ->
                      context
                          .routines()
                          .accumulator(id, new Function.CallSite(context, types, type));
        };
    return new Function(
        name + "?" + id,
        List.of(),
        0,
        result,
        kind,
        false,
        flags,
        code,
        new Function.Origin.Routine(id, name),
        FormatFeature.BASE);
  }

  /// Returns the routine as another ICU computed it. Calls fail with 55000, and the name differs so
  /// that no query matches an index over them.
  public static Function refusing(Function routine, Collation stale) {
    Function.Scalar code =
        (_, _) -> {
          throw stale.versionMismatch();
        };
    return new Function(
        routine.name() + " ICU " + stale.version(),
        List.of(),
        0,
        routine.result(),
        Function.Kind.SCALAR,
        false,
        Set.of(Flag.GATEWAY_ONLY),
        code,
        routine.origin(),
        routine.feature());
  }

  private static RoutinePort port(Function.CallSite site, Set<Flag> flags) {
    if (flags.contains(Flag.VOLATILE)) {
      site.context().beforeVolatileCall();
    }
    return site.context().routines();
  }

  /// Returns the routine's id, or 0 for a built-in function.
  public static long idOf(Function function) {
    return function.origin() instanceof Function.Origin.Routine routine ? routine.id() : 0;
  }

  /// Returns the function's name as SQL shows it.
  public static String shownName(Function function) {
    return function.origin() instanceof Function.Origin.Routine routine
        ? routine.name()
        : function.name();
  }

  /// Resolves a routine call stored in a domain constraint. Returns null for a built-in function.
  public static @Nullable Function bySignature(String signature) {
    Matcher name = STORED_NAME.matcher(signature.substring(0, signature.lastIndexOf('(')));
    return name.matches() ? scalar(Long.parseLong(name.group(2)), name.group(1)) : null;
  }

  /// The function of a stored call after the ids of routines have changed.
  public static Function renumbered(Function function, LongUnaryOperator ids) {
    long id = idOf(function);
    return id == 0
        ? function
        : AsciiFunctions.under(
            AsciiFunctions.collationOf(function), scalar(ids.applyAsLong(id), shownName(function)));
  }

  private static Function scalar(long id, String name) {
    return of(id, name, Function.Kind.SCALAR, SqlType.UNKNOWN, Set.of(Flag.STABLE));
  }

  /// Whether a conversion to the type calls a routine, in the condition of a domain.
  public static boolean areCalledBy(SqlType type) {
    return DomainConditions.any(type, RoutineFunctions::areCalledBy);
  }

  public static boolean areCalledBy(Expression expression) {
    return (expression instanceof Expression.Call call && idOf(call.function()) != 0)
        || Each.any(expression.children(), RoutineFunctions::areCalledBy);
  }
}
