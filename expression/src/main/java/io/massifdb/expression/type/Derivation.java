package io.massifdb.expression.type;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.registry.ResolvedFunction;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Which collation an operation on several strings has: one that COLLATE says, else the one that
/// its operands have.
public final class Derivation {
  /// What cannot be computed without knowing the collation.
  private static final Set<String> DEPENDENT =
      Set.of(
          "=",
          "<>",
          "<",
          "<=",
          ">",
          ">=",
          "lower",
          "upper",
          "initcap",
          "greatest",
          "least",
          "nullif",
          "~~*",
          "!~~*");

  /// What looks for parts of a string, which a nondeterministic collation does not define.
  private static final Pattern SEARCHING =
      Pattern.compile(
          "!?~~?\\*?|\\^@|like|similar_to|regexp_.*|strpos|position|replace|split_part|starts_with|string_to_(array|table)");

  private Derivation() {}

  public static boolean isNeeded(List<SqlType> types) {
    for (SqlType type : types) {
      if (type.statedCollation() != null) {
        return true;
      }
    }
    return false;
  }

  /// Null for the database's; when the operands' differ too, unless one is required.
  public static @Nullable Collation of(List<SqlType> types, boolean required) {
    Collation said = null;
    Collation implied = null;
    boolean differ = false;
    for (SqlType type : types) {
      Collation one = type.statedCollation();
      if (one != null && one.explicit()) {
        if (said != null && !said.equals(one) && !(said.isByCodePoints() && one.isByCodePoints())) {
          throw new SqlException(
              SqlState.COLLATION_MISMATCH,
              "collation mismatch between explicit collations \""
                  + said.name()
                  + "\" and \""
                  + one.name()
                  + "\"");
        }
        said = one;
      } else if (one != null) {
        differ |= implied != null && !implied.equals(one);
        implied = one;
      }
    }
    if (said == null && differ && required) {
      throw new SqlException(
          SqlState.INDETERMINATE_COLLATION,
          "could not determine which collation to use for string comparison",
          null,
          "Use the COLLATE clause to set the collation explicitly.");
    }
    return said != null ? said : differ ? null : implied;
  }

  /// Resolves a call as if there were no collations; then all strings in it get the call's.
  public static @Nullable ResolvedFunction resolve(String name, List<SqlType> arguments) {
    Collation stated = of(arguments, DEPENDENT.contains(name));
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
    requireSearchable(plain.function(), collation);
    return new ResolvedFunction(
        plain.function(),
        Each.map(plain.arguments(), type -> apply(collation, type)),
        apply(collation, plain.result()));
  }

  /// The type with the collation if it can have one.
  public static SqlType apply(@Nullable Collation collation, SqlType type) {
    return type.isCollatable() ? type.withCollation(collation) : type;
  }

  /// The type with the collation of an operation, unless it has one of its own.
  public static SqlType inherited(@Nullable Collation collation, SqlType type) {
    return collation == null || type.collation() != null ? type : apply(collation, type);
  }

  private static void requireSearchable(Function function, Collation collation) {
    String name = function.name();
    if (!collation.deterministic() && SEARCHING.matcher(name).matches()) {
      String what =
          name.contains("~~")
              ? (name.endsWith("*") ? "ILIKE" : "LIKE")
              : name.contains("~") || name.startsWith("regexp")
                  ? "regular expressions"
                  : "substring searches";
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "nondeterministic collations are not supported for " + what);
    }
  }
}
