package io.massifdb.expression.function;

import io.massifdb.expression.call.Function;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The meaning that stored aggregates give to some names of PostgreSQL's functions, such as
/// `int4pl`. Since format version 6 such a name means its operator over any types, and no node
/// needs to know a function of that name.
public final class OperatorFunctions {
  private static final Pattern NAME =
      Pattern.compile(
          "(?:int[248]{1,2}|float[48]{1,2}|numeric_|interval_|text_|date_|timestamp_|timestamptz_)([a-z]+)");
  private static final Set<String> CONCATENATIONS =
      Set.of("textcat", "byteacat", "jsonb_concat", "tsvector_concat");

  private OperatorFunctions() {}

  /// `int4larger` and similar functions are strict, although `greatest` and `least`, which
  /// implement them, are not.
  public static boolean isStrict(Function entry) {
    return entry.isStrict() || entry.name().equals("greatest") || entry.name().equals("least");
  }

  /// The name under which the library has a function.
  public static String entry(String function) {
    Matcher name = NAME.matcher(function);
    return switch (name.matches() ? name.group(1) : "") {
      case "pl", "add" -> "+";
      case "mi", "sub" -> "-";
      case "mul" -> "*";
      case "div" -> "/";
      case "and" -> "&";
      case "or" -> "|";
      case "larger" -> "greatest";
      case "smaller" -> "least";
      default -> CONCATENATIONS.contains(function) ? "||" : function;
    };
  }
}
