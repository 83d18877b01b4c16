package io.massifdb.expression.function;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// PostgreSQL's names for the functions behind arithmetic operators, such as `int4pl`, by which
/// definitions of aggregates name them.

public final class OperatorFunctions {
  private static final Pattern NAME =
      Pattern.compile("(?:int[248]{1,2}|float[48]{1,2}|numeric_|interval_)([a-z]+)");
  private static final Map<String, String> ENTRIES =
      Map.of(
          "pl", "+", "add", "+", "mi", "-", "sub", "-", "mul", "*", "div", "/", "and", "&", "or",
          "|");

  private OperatorFunctions() {}

  /// The name under which the library has a function.
  public static String entry(String function) {
    Matcher name = NAME.matcher(function);
    return name.matches()
        ? ENTRIES.getOrDefault(name.group(1), function)
        : function.equals("textcat") ? "||" : function;
  }
}
