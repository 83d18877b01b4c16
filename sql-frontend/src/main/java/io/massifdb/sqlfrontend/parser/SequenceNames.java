package io.massifdb.sqlfrontend.parser;

import io.massifdb.expression.text.Quoting;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The sequence that a default reads.
public final class SequenceNames {
  private static final Pattern NEXT_VALUE =
      Pattern.compile("nextval\\(\\s*'([^']+)'", Pattern.CASE_INSENSITIVE);

  private SequenceNames() {}

  /// The parts of the name in the first `nextval('…')` of an expression; empty without one.
  public static List<String> in(String expression) {
    Matcher call = NEXT_VALUE.matcher(expression);
    return call.find() ? Quoting.parseIdentifier(call.group(1)) : List.of();
  }
}
