package io.massifdb.expression.function.string;

import static io.massifdb.expression.function.Arguments.small;
import static io.massifdb.expression.function.Arguments.text;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collation.CollatedSearch;
import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.regex.LikeMatcher;
import io.massifdb.expression.regex.RegexSearch;
import io.massifdb.expression.regex.SimilarPattern;
import io.massifdb.expression.text.LongTexts;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import org.jspecify.annotations.Nullable;

/// LIKE (`~~`), ILIKE (`~~*`), SIMILAR TO, regular expressions (`~`) and the functions with them.
public final class PatternFunctions {
  private PatternFunctions() {}

  public static void register(FunctionRegistry registry) {
    registerOperators(registry);
    registerSimilar(registry);
    registerMatching(registry);
    registerReplacing(registry);
  }

  private static boolean like(@Nullable Object[] a, Function.CallSite site) {
    CollatedSearch search = StringFunctions.collatedSearch(text(a, 0), site);
    return search != null ? search.isLike(text(a, 1)) : LikeMatcher.matches(text(a, 0), text(a, 1));
  }

  private static boolean ilike(@Nullable Object[] a, Function.CallSite site) {
    return LikeMatcher.matches(
        StringFunctions.lower(text(a, 0), site), StringFunctions.lower(text(a, 1), site));
  }

  /// LIKE with ESCAPE over bytes, and the SIMILAR TO that dumps of PostgreSQL 12 and before name.
  public static void registerEscapes(FunctionRegistry registry) {
    registry.strict("like(bytea,bytea) bool", (a, _) -> bytesLike(a));
    registry.strict(
        "like_escape(bytea,bytea) bytea",
        (a, _) ->
            LikeMatcher.withEscape(
                    new String(Arguments.bytes(a, 0), StandardCharsets.ISO_8859_1),
                    new String(Arguments.bytes(a, 1), StandardCharsets.ISO_8859_1))
                .getBytes(StandardCharsets.ISO_8859_1));
    registry.lax(
        "similar_escape(text,text) text",
        (a, _) ->
            a[0] == null
                ? null
                : SimilarPattern.translate(text(a, 0), a[1] == null ? "\\" : text(a, 1)));
  }

  private static boolean bytesLike(@Nullable Object[] a) {
    return LikeMatcher.matches(
        new String(Arguments.bytes(a, 0), StandardCharsets.ISO_8859_1),
        new String(Arguments.bytes(a, 1), StandardCharsets.ISO_8859_1));
  }

  private static void registerOperators(FunctionRegistry registry) {
    for (String type : List.of("text", "bpchar", "name")) {
      String signature = "(" + type + ",text) bool";
      registry.strict("~~" + signature, (a, site) -> like(a, site));
      registry.strict("!~~" + signature, (a, site) -> !like(a, site));
      registry.strict("~~*" + signature, (a, site) -> ilike(a, site));
      registry.strict("!~~*" + signature, (a, site) -> !ilike(a, site));
      registry.strict("~" + signature, (a, site) -> find(text(a, 0), text(a, 1), "", site));
      registry.strict("!~" + signature, (a, site) -> !find(text(a, 0), text(a, 1), "", site));
      registry.strict("~*" + signature, (a, site) -> find(text(a, 0), text(a, 1), "i", site));
      registry.strict("!~*" + signature, (a, site) -> !find(text(a, 0), text(a, 1), "i", site));
    }
    registry.strict("~~(bytea,bytea) bool", (a, _) -> bytesLike(a));
    registry.strict("!~~(bytea,bytea) bool", (a, _) -> !bytesLike(a));
    registry.strict("like(text,text) bool", (a, site) -> like(a, site));
    registry.strict(
        "like_escape(text,text) text", (a, _) -> LikeMatcher.withEscape(text(a, 0), text(a, 1)));
  }

  private static boolean find(
      String text, String expression, String options, Function.CallSite site) {
    return new RegexSearch(text, expression, options, site).exists();
  }

  private static void registerSimilar(FunctionRegistry registry) {
    registry.strict(
        "similar_to_escape(text) text", (a, _) -> SimilarPattern.translate(text(a, 0), "\\"));
    registry.strict(
        "similar_to_escape(text,text) text",
        (a, _) -> SimilarPattern.translate(text(a, 0), text(a, 1)));
    registry.strict(
        "similar_to(text,text) bool",
        (a, site) -> find(text(a, 0), SimilarPattern.translate(text(a, 1), "\\"), "", site));
  }

  /// The first two arguments are text and expression.
  private static RegexSearch search(@Nullable Object[] a, String options, Function.CallSite site) {
    return new RegexSearch(text(a, 0), text(a, 1), options, site);
  }

  private static String options(@Nullable Object[] a, int index) {
    String options = optionsWithGlobal(a, index);
    if (options.contains("g")) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "this function does not support the \"global\" option");
    }
    return options;
  }

  private static String optionsWithGlobal(@Nullable Object[] a, int index) {
    return a.length > index ? text(a, index) : "";
  }

  private static ArrayValue groups(MatchResult match) {
    List<@Nullable Object> groups = new ArrayList<>();
    for (int i = 1; i <= match.groupCount(); i++) {
      groups.add(match.group(i));
    }
    if (groups.isEmpty()) {
      groups.add(match.group());
    }
    return ArrayValue.of(SqlType.TEXT, groups);
  }

  private static void registerMatching(FunctionRegistry registry) {
    registry.strict(
        "substring(text,text) text",
        (a, site) -> {
          MatchResult match = search(a, "", site).next();
          return match == null ? null : match.group(match.groupCount() > 0 ? 1 : 0);
        });
    registry.strict(
        "substring(text,text,text) text",
        (a, site) -> {
          String expression = SimilarPattern.translateParts(text(a, 1), text(a, 2));
          MatchResult match = new RegexSearch(text(a, 0), expression, "", site).next();
          return match == null ? null : match.group(1);
        });
    registry.strict(
        "regexp_match(text,text,text=) text[]",
        (a, site) -> {
          MatchResult match = search(a, options(a, 2), site).next();
          return match == null ? null : groups(match);
        });
    registry.rows(
        "regexp_matches(text,text,text=) text[]",
        (a, site) -> {
          RegexSearch search = search(a, optionsWithGlobal(a, 2), site);
          long limit = optionsWithGlobal(a, 2).contains("g") ? Long.MAX_VALUE : 1;
          return search.all().limit(limit).map(PatternFunctions::groups).iterator();
        });
    registry.strict(
        "regexp_like(text,text,text=) bool",
        (a, site) -> find(text(a, 0), text(a, 1), options(a, 2), site));
    registry.strict(
        "regexp_count(text,text,int4=,text=) int4",
        (a, site) -> search(a, options(a, 3), site).from(start(a, 2)).all().count());
    registry.strict(
        "regexp_substr(text,text,int4=,int4=,text=,int4=) text",
        (a, site) -> {
          MatchResult match = nth(a, 4, site);
          int group = number(a, 5, "subexpr", 0, 0);
          return match == null || group > match.groupCount() ? null : match.group(group);
        });
    registry.strict(
        "regexp_instr(text,text,int4=,int4=,int4=,text=,int4=) int4",
        (a, site) -> {
          MatchResult match = nth(a, 5, site);
          int group = number(a, 6, "subexpr", 0, 0);
          int endOption = number(a, 4, "endoption", 0, 0);
          if (endOption > 1) {
            throw invalid("endoption", endOption);
          }
          if (match == null || group > match.groupCount() || match.start(group) < 0) {
            return 0L;
          }
          int place = endOption == 1 ? match.end(group) : match.start(group);
          return text(a, 0).codePointCount(0, place) + 1L;
        });
    registry.strict(
        "regexp_split_to_array(text,text,text=) text[]",
        (a, site) ->
            ArrayValue.of(SqlType.TEXT, split(text(a, 0), text(a, 1), options(a, 2), site)));
    registry.rows(
        "regexp_split_to_table(text,text,text=) text",
        (a, site) -> split(text(a, 0), text(a, 1), options(a, 2), site).iterator());
  }

  /// Converts the 1-based `start` argument to an offset in the text; -1 if it is past the end.
  private static int start(@Nullable Object[] a, int index) {
    int start = number(a, index, "start", 1, 1);
    String text = text(a, 0);
    return start - 1 > text.codePointCount(0, text.length())
        ? -1
        : text.offsetByCodePoints(0, start - 1);
  }

  /// An argument that may be left out; 22023 below its least value.
  private static int number(
      @Nullable Object[] a, int index, String name, int least, int otherwise) {
    int number = a.length > index ? small(a, index) : otherwise;
    if (number < least) {
      throw invalid(name, number);
    }
    return number;
  }

  private static SqlException invalid(String parameter, int value) {
    return new SqlException(
        SqlState.INVALID_PARAMETER_VALUE,
        "invalid value for parameter \"" + parameter + "\": " + value);
  }

  /// The match that `(text, pattern, start, n, ..., flags)` asks for; null when there is none.
  private static @Nullable MatchResult nth(
      @Nullable Object[] a, int flags, Function.CallSite site) {
    int start = start(a, 2);
    int n = number(a, 3, "n", 1, 1);
    return search(a, options(a, flags), site)
        .from(start)
        .all()
        .skip(n - 1L)
        .findFirst()
        .orElse(null);
  }

  private static List<String> split(
      String text, String expression, String options, Function.CallSite site) {
    RegexSearch search = new RegexSearch(text, expression, options, site);
    List<String> parts = new ArrayList<>();
    int from = 0;
    for (MatchResult match = search.next(); match != null; match = search.next()) {
      if (match.end() == match.start()
          && (match.start() == from || match.start() == text.length())) {
        continue;
      }
      Headroom.requireNext(parts.size());
      parts.add(text.substring(from, match.start()));
      from = match.end();
    }
    parts.add(text.substring(from));
    return parts;
  }

  private static void registerReplacing(FunctionRegistry registry) {
    registry.strict(
        "regexp_replace(text,text,text,text=) text",
        (a, site) -> {
          String options = optionsWithGlobal(a, 3);
          return replace(
              text(a, 0), search(a, options, site), text(a, 2), options.contains("g") ? 0 : 1);
        });
    registry.strict(
        "regexp_replace(text,text,text,int4,int4=,text=) text",
        (a, site) -> {
          int start = start(a, 3);
          int n = number(a, 4, "n", 0, 1);
          RegexSearch search = search(a, optionsWithGlobal(a, 5), site).from(start);
          return replace(text(a, 0), search, text(a, 2), n);
        });
  }

  /// @param n which match to replace; 0 for all
  private static String replace(String text, RegexSearch search, String replacement, int n) {
    StringBuilder out = new StringBuilder();
    int from = 0;
    MatchResult match = search.next();
    for (int i = 1; match != null; i++) {
      if (n == 0 || i == n) {
        out.append(text, from, match.start());
        StringFunctions.requireLength((long) out.length() + replacement.length());
        appendReplacement(out, match, replacement);
        from = match.end();
      }
      match = i == n ? null : search.next();
    }
    return out.append(text, from, text.length()).toString();
  }

  /// `\1` to `\9` are groups, `\&` the whole match, `\\` a backslash.
  private static void appendReplacement(StringBuilder out, MatchResult match, String replacement) {
    LongLoop loop = new LongLoop();
    for (int i = 0; i < replacement.length(); i++) {
      loop.turn();
      char c = replacement.charAt(i);
      if (c != '\\' || i + 1 == replacement.length()) {
        out.append(c);
        continue;
      }
      char next = replacement.charAt(++i);
      if (next == '&') {
        LongTexts.append(out, match.group());
      } else if (next >= '1' && next <= '9') {
        String group = next - '0' <= match.groupCount() ? match.group(next - '0') : null;
        LongTexts.append(out, group == null ? "" : group);
      } else if (next == '\\') {
        out.append('\\');
      } else {
        out.append('\\').append(next);
      }
    }
  }
}
