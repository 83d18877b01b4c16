package io.massifdb.expression.call;

import io.massifdb.expression.collation.BuiltInCollations;
import io.massifdb.expression.collation.BuiltinLocale;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The functions whose results differ under the collations "C" and "POSIX", where only ASCII has
/// letters. Those collations order strings as the default one does, so no type in a plan has them.
/// The binder calls a variant of the function instead.
public final class AsciiFunctions {
  private static final Pattern DEPENDENT =
      Pattern.compile(
          "lower|upper|initcap|casefold|substring|!?~~\\*|!?~\\*?|similar_to|regexp_.*|pg_collation_for");

  /// The name or the signature of a variant: the function's name, the collation, and the arguments.
  private static final Pattern VARIANT =
      Pattern.compile("(?s)(.*) COLLATE (C|POSIX|ucs_basic)(\\([^()]*\\)|)");

  private AsciiFunctions() {}

  /// Returns the function itself if the collation makes no difference to it.
  ///
  /// @param collation a [BuiltInCollations#listedName]
  public static Function under(String collation, Function function) {
    if (collation.isEmpty() || !dependsOnLetters(function)) {
      return function;
    }
    Collation stated = Collation.named(collation);
    Function.Implementation variant =
        switch (function.implementation()) {
          case Function.Scalar code ->
              (Function.Scalar) (a, site) -> code.call(a, with(stated, site));
          case Function.SetReturning code ->
              (Function.SetReturning) (a, site) -> code.call(a, with(stated, site));
          case Function.Aggregate code -> code;
        };
    // Older nodes cannot look up a variant by its signature.
    Set<Function.Flag> flags = EnumSet.of(Function.Flag.GATEWAY_ONLY, Function.Flag.ASCII_VARIANT);
    flags.addAll(function.flags());
    return new Function(
        function.name() + " COLLATE " + collation,
        function.arguments(),
        function.optional(),
        function.result(),
        function.kind(),
        function.variadic(),
        flags,
        variant,
        function.origin(),
        function.feature());
  }

  /// Looks up a function that may be a variant.
  ///
  /// @param plain looks up the signature of any other function
  public static Function bySignature(
      String signature, java.util.function.Function<String, Function> plain) {
    Matcher parts = VARIANT.matcher(signature);
    return parts.matches()
        ? under(parts.group(2), plain.apply(parts.group(1) + parts.group(3)))
        : plain.apply(signature);
  }

  /// Returns the collation of which the function is a variant, or else the empty name.
  public static String collationOf(Function function) {
    return function.flags().contains(Function.Flag.ASCII_VARIANT)
        ? VARIANT.matcher(function.name()).replaceFirst("$2")
        : "";
  }

  /// Returns the function's name without the collation of a variant.
  public static String plainName(Function function) {
    return function.flags().contains(Function.Flag.ASCII_VARIANT)
        ? VARIANT.matcher(function.name()).replaceFirst("$1")
        : function.name();
  }

  /// Whether this call runs the ASCII variant of its function.
  public static boolean isAscii(Function.CallSite site) {
    Collation stated =
        site.arguments().isEmpty() ? null : site.arguments().getFirst().statedCollation();
    return stated != null
        && (stated.isByCodePoints()
            ? !BuiltInCollations.listedName(stated.name()).isEmpty()
            : stated.builtinLocale() == BuiltinLocale.C);
  }

  private static boolean dependsOnLetters(Function function) {
    List<SqlType> arguments = function.arguments();
    if (function.origin() instanceof Function.Origin.Routine) {
      return true;
    }
    return function.origin() instanceof Function.Origin.BuiltIn
        && DEPENDENT.matcher(function.name()).matches()
        && (hasLetters(arguments.getFirst()) || arguments.getFirst().kind() == TypeKind.ANY)
        && (arguments.size() == 1 || arguments.get(1).isCollatable());
  }

  private static boolean hasLetters(SqlType type) {
    return type.isCollatable() || type.kind() == TypeKind.NAME;
  }

  private static Function.CallSite with(Collation collation, Function.CallSite site) {
    return new Function.CallSite(
        site.context(),
        Each.map(site.arguments(), type -> hasLetters(type) ? type.withCollation(collation) : type),
        site.result(),
        site.rows());
  }
}
