package io.massifdb.expression.call;

import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Accumulator;
import io.massifdb.kvapi.FormatFeature;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// One entry of the [FunctionLibrary]: a function or operator with one list of argument types.
/// Operators are functions whose name is their symbol.
///
/// @param arguments declared types, which may be polymorphic; for a variadic function the last one
///   is the type of each further argument
/// @param optional how many arguments at the end may be left out (they have defaults)
/// @param result declared type, which may be polymorphic
/// @param feature what a node needs to know the function
public record Function(
    String name,
    List<SqlType> arguments,
    int optional,
    SqlType result,
    Kind kind,
    boolean variadic,
    Set<Flag> flags,
    Implementation implementation,
    Origin origin,
    FormatFeature feature) {

  public sealed interface Origin {
    Origin BUILT_IN = new BuiltIn();

    record BuiltIn() implements Origin {}

    record OfExtension(Extension extension) implements Origin {}

    /// A routine that a user created, with its name in SQL.
    record Routine(long id, String name) implements Origin {}
  }

  public enum Kind {
    SCALAR,
    AGGREGATE,
    SET_RETURNING
  }

  public enum Flag {
    /// NULL for any argument gives NULL, without a call.
    STRICT,
    /// Two calls with the same arguments may differ: never folded, never moved. The function has
    /// [Effect#SESSION], unless [#NO_EFFECT] or [#DRAWS] declares less.
    VOLATILE,
    /// A volatile function whose calls neither change nor see what other calls do: [Effect#NONE].
    NO_EFFECT,
    /// A volatile function that only draws from the sequence that is its first argument:
    /// [Effect#DRAWS].
    DRAWS,
    /// A stable function that reads what other calls may change: [Effect#OBSERVES].
    OBSERVES,
    /// Constant within a statement (`now()`), or dependent on the session: not folded into plans.
    STABLE,
    /// Needs the catalogue, the session or a sequence: never part of a program at a range.
    GATEWAY_ONLY,
    /// One of [io.massifdb.expression.call.AsciiFunctions], which no codec can write.
    ASCII_VARIANT,
    /// The function came after definitions were first stored. Those name a function without its
    /// signature, so it does not take typed arguments that an earlier overload can take.
    ADDED,
    /// The function came with PostgreSQL 16, 17 or 18.
    NEWER_THAN_15,
    /// An aggregate that can be computed over parts of the rows and merged in order, with exactly
    /// the same result and the same errors.
    MERGEABLE
  }

  public Function {
    arguments = List.copyOf(arguments);
    flags = Set.copyOf(flags);
  }

  public Function(
      String name,
      List<SqlType> arguments,
      int optional,
      SqlType result,
      Kind kind,
      boolean variadic,
      Set<Flag> flags,
      Implementation implementation) {
    this(
        name,
        arguments,
        optional,
        result,
        kind,
        variadic,
        flags,
        implementation,
        Origin.BUILT_IN,
        FormatFeature.BASE);
  }

  /// The context and the types of a call.
  ///
  /// @param arguments actual types
  /// @param rows the size of the batch for which the function is being called
  public record CallSite(
      EvaluationContext context, List<SqlType> arguments, SqlType result, int rows) {
    public CallSite(EvaluationContext context, List<SqlType> arguments, SqlType result) {
      this(context, arguments, result, 1);
    }
  }

  public sealed interface Implementation {}

  /// Computes one value from datums. Only functions that are not strict receive null, which stands
  /// for NULL.
  @FunctionalInterface
  public non-sealed interface Scalar extends Implementation {
    @Nullable Object call(@Nullable Object[] arguments, CallSite site);
  }

  @FunctionalInterface
  public non-sealed interface SetReturning extends Implementation {
    /// Each element is one row's value: a datum, or a [RecordValue] when the function has several
    /// result columns.
    Iterator<? extends @Nullable Object> call(@Nullable Object[] arguments, CallSite site);
  }

  @FunctionalInterface
  public non-sealed interface Aggregate extends Implementation {
    Accumulator create(List<SqlType> arguments, SqlType result, EvaluationContext context);
  }

  public boolean isStrict() {
    return flags.contains(Flag.STRICT);
  }

  public boolean isVolatile() {
    return flags.contains(Flag.VOLATILE);
  }

  public boolean isStable() {
    return flags.contains(Flag.STABLE);
  }

  /// The side effects that the function declares. A routine's body may show that it has others.
  public Effect effect() {
    if (!isVolatile()) {
      return flags.contains(Flag.OBSERVES) ? Effect.OBSERVES : Effect.NONE;
    }
    if (flags.contains(Flag.DRAWS)) {
      return Effect.DRAWS;
    }
    return flags.contains(Flag.NO_EFFECT) ? Effect.NONE : Effect.SESSION;
  }

  public boolean isGatewayOnly() {
    return flags.contains(Flag.GATEWAY_ONLY);
  }

  public boolean isMergeable() {
    return flags.contains(Flag.MERGEABLE);
  }

  public boolean isAdded() {
    return flags.contains(Flag.ADDED);
  }

  /// Whether it came with the SQL of PostgreSQL 16 to 18. The catalog of 15 does not list it.
  public boolean isNewerThan15() {
    return flags.contains(Flag.NEWER_THAN_15);
  }

  public boolean isOperator() {
    return isOperator(name);
  }

  public static boolean isOperator(String name) {
    char first = name.isEmpty() ? '_' : name.charAt(0);
    return !Character.isLetter(first) && first != '_';
  }

  /// `name(type, type)`: unique in the library, and the form that [ExpressionCodec] writes.
  public String signature() {
    StringBuilder text = new StringBuilder(name).append('(');
    for (int i = 0; i < arguments.size(); i++) {
      text.append(i == 0 ? "" : ",").append(arguments.get(i).displayName());
    }
    return text.append(')').toString();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Function function && signature().equals(function.signature());
  }

  @Override
  public int hashCode() {
    return name.hashCode() * 31 + arguments.hashCode();
  }

  @Override
  public String toString() {
    return signature();
  }
}
