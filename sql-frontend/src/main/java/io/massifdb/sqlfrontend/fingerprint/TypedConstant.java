package io.massifdb.sqlfrontend.fingerprint;

import io.massifdb.sqlfrontend.fingerprint.FingerprintLexer.TokenList;
import io.massifdb.sqlfrontend.lexer.Lexer;
import io.massifdb.sqlfrontend.lexer.SqlScanner.Kind;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The tokens of a string that names its type: `'…'::t`, `('…')::t`, `CAST('…' AS t)` or `DATE
/// '…'`.
///
/// @param first the first token
/// @param end the token after the last
/// @param type the last part of the type's name
/// @param prefixed whether the type stands before the string, where SQL allows no parameter
record TypedConstant(int first, int end, String type, boolean prefixed) {
  private static final Set<String> PREFIXES =
      Set.of(
          "date",
          "time",
          "timetz",
          "timestamp",
          "timestamptz",
          "interval",
          "uuid",
          "json",
          "jsonb",
          "bytea",
          "inet");

  /// The fields of an interval decide how its text is read.
  private static final Set<String> FIELDS =
      Set.of("year", "month", "day", "hour", "minute", "second");

  /// Types that are no plain values, or whose constants the binder looks at.
  private static final Set<String> BOUND_TYPES =
      Set.of(
          "unknown",
          "cstring",
          "record",
          "tid",
          "regclass",
          "regcollation",
          "regconfig",
          "regdictionary",
          "regnamespace",
          "regoper",
          "regoperator",
          "regproc",
          "regprocedure",
          "regrole",
          "regtype");

  /// After these words a value begins, so a parenthesis is not that of a call.
  static final Set<String> BEFORE_VALUE =
      Set.of(
          "select", "where", "on", "and", "or", "not", "between", "when", "then", "else", "from");

  /// Returns null if the string has no type, or must stay in the text.
  static @Nullable TypedConstant around(TokenList tokens, int string) {
    TypedConstant found = find(tokens, string);
    return found == null || BOUND_TYPES.contains(found.type) || tokens.isWord(found.end, FIELDS)
        ? null
        : found;
  }

  private static @Nullable TypedConstant find(TokenList tokens, int string) {
    int prefix = isZone(tokens, string - 3) ? string - 4 : string - 1;
    if (tokens.isWord(prefix, PREFIXES) && !tokens.is(prefix - 1, ".")) {
      String type = typeName(tokens, prefix);
      return new TypedConstant(prefix, afterCasts(tokens, string + 1), type, true);
    }
    if (tokens.is(string + 1, "::")) {
      return cast(tokens, string, string + 2, string + 1);
    }
    if (!tokens.is(string - 1, "(")) {
      return null;
    }
    if (tokens.isWord(string - 2, "cast") && tokens.isWord(string + 1, "as")) {
      int close = afterType(tokens, string + 2);
      return tokens.is(close, ")") ? cast(tokens, string - 2, string + 2, close + 1) : null;
    }
    boolean parenthesized =
        tokens.is(string + 1, ")") && tokens.is(string + 2, "::") && mayBegin(tokens, string - 1);
    return parenthesized ? cast(tokens, string - 1, string + 3, string + 2) : null;
  }

  private static TypedConstant cast(TokenList tokens, int first, int type, int casts) {
    return new TypedConstant(first, afterCasts(tokens, casts), typeName(tokens, type), false);
  }

  /// Whether a value can begin at this token.
  static boolean mayBegin(TokenList tokens, int token) {
    return tokens.kinds[token - 1] == Kind.OPERATOR
        || tokens.is(token - 1, "(")
        || tokens.is(token - 1, "[")
        || tokens.is(token - 1, ",")
        || tokens.isWord(token - 1, BEFORE_VALUE);
  }

  /// Whether `WITH TIME ZONE` or `WITHOUT TIME ZONE` begins at this token.
  static boolean isZone(TokenList tokens, int token) {
    return (tokens.isWord(token, "with") || tokens.isWord(token, "without"))
        && tokens.isWord(token + 1, "time")
        && tokens.isWord(token + 2, "zone");
  }

  private static String typeName(TokenList tokens, int first) {
    int last = lastPart(tokens, first);
    if (last >= tokens.count) {
      return "";
    }
    String name = Lexer.lowerCase(tokens.text(last)).replace("\"", "");
    return tokens.isWord(last + 1, "with") && isZone(tokens, last + 1) ? name + "tz" : name;
  }

  private static int lastPart(TokenList tokens, int first) {
    int last = first;
    while (tokens.is(last + 1, ".")) {
      last += 2;
    }
    return last;
  }

  /// Returns the first token from this one on that is not part of a `::type`.
  static int afterCasts(TokenList tokens, int token) {
    int next = token;
    while (tokens.is(next, "::")) {
      next = afterType(tokens, next + 1);
    }
    return next;
  }

  private static int afterType(TokenList tokens, int first) {
    int next = lastPart(tokens, first) + 1;
    next += tokens.isWord(next, "varying") || tokens.isWord(next, "precision") ? 1 : 0;
    if (tokens.is(next, "(")) {
      while (next < tokens.count && !tokens.is(next, ")")) {
        next++;
      }
      next++;
    }
    next += isZone(tokens, next) ? 3 : 0;
    while (tokens.is(next, "[") && tokens.is(next + 1, "]")) {
      next += 2;
    }
    return Math.min(next, tokens.count);
  }
}
