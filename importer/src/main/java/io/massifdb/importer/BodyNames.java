package io.massifdb.importer;

import io.massifdb.shell.input.SqlToken;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/// Reads the names that a routine's body seems to use off its tokens. This reaches what the target
/// cannot plan in advance: DDL, queries of temporary tables, and SQL that is put together in
/// strings.
final class BodyNames {
  /// A name and a parenthesis after one of these are a table or an alias with its columns.
  private static final Set<String> BEFORE_NO_CALL =
      Set.of("INTO", "AS", "TABLE", "EXISTS", "REFERENCES", "WITH", "RECURSIVE", "COPY", ":");

  private static final Set<String> BEFORE_RELATION =
      Set.of("FROM", "JOIN", "INTO", "UPDATE", "TRUNCATE");
  private static final Set<String> BEFORE_SETTING =
      Set.of("SET", "LOCAL", "SESSION", "SHOW", "RESET");
  private static final Set<String> SETTING_FUNCTIONS = Set.of("current_setting", "set_config");

  /// @param name as the [Vocabulary] has it
  /// @param probe a statement that fails where the name is unknown
  /// @param at the offset in the body
  record Use(Vocabulary.Kind kind, String name, String description, String probe, int at) {}

  private final List<Use> uses = new ArrayList<>();

  private BodyNames() {}

  static List<Use> of(String body) {
    BodyNames names = new BodyNames();
    List<SqlToken> tokens = SqlToken.all(body);
    names.read(tokens, 0, tokens.stream().anyMatch(it -> it.is("EXECUTE") || it.is("DO")));
    return names.uses;
  }

  /// @param runsStrings whether a string may be SQL
  private void read(List<SqlToken> tokens, int offset, boolean runsStrings) {
    boolean inMessage = false;
    for (int i = 0; i < tokens.size(); i++) {
      SqlToken token = tokens.get(i);
      inMessage = token.is("RAISE") || (inMessage && !token.is(";"));
      String text = string(token);
      if (!text.isEmpty()) {
        if (runsStrings && !inMessage) {
          read(SqlToken.all(text), offset + token.start() + opening(token), true);
        }
      } else if (token.isName() && !word(tokens, i - 1).equals(".")) {
        name(tokens, i, offset + token.start());
      }
    }
  }

  private void name(List<SqlToken> tokens, int first, int at) {
    boolean qualified =
        word(tokens, first + 1).equals(".")
            && first + 2 < tokens.size()
            && tokens.get(first + 2).isName();
    int last = qualified ? first + 2 : first;
    List<String> parts =
        qualified
            ? List.of(Sql.value(tokens.get(first)), Sql.value(tokens.get(last)))
            : List.of(Sql.value(tokens.get(first)));
    String name = String.join(".", parts);
    String quoted = parts.stream().map(Sql::name).collect(Collectors.joining("."));
    String before = word(tokens, first - 1);
    if (before.equals(":") && word(tokens, first - 2).equals(":")) {
      uses.add(
          new Use(Vocabulary.Kind.TYPE, name, "the type " + name, "SELECT NULL::" + quoted, at));
    } else if (word(tokens, last + 1).equals("(") && !BEFORE_NO_CALL.contains(before)) {
      int count = arguments(tokens, last + 1);
      uses.add(
          new Use(
              Vocabulary.Kind.CALL,
              name + "/" + Math.min(count, Vocabulary.ARGUMENTS_MAX),
              "the function %s with %s".formatted(name, Output.count(count, "argument")),
              "EXPLAIN SELECT %s(%s)"
                  .formatted(quoted, String.join(", ", Collections.nCopies(count, "NULL"))),
              at));
      // With a second argument, current_setting takes a missing setting.
      if (SETTING_FUNCTIONS.contains(parts.getLast()) && count != 2 && last + 2 < tokens.size()) {
        setting(string(tokens.get(last + 2)), at);
      }
    } else if (BEFORE_RELATION.contains(before) && (qualified || name.startsWith("pg_"))) {
      // Any other name may be a variable or a table that the routine creates.
      uses.add(
          new Use(
              Vocabulary.Kind.RELATION,
              name,
              "the relation " + name,
              "EXPLAIN TABLE " + quoted,
              at));
    } else if (BEFORE_SETTING.contains(before) && beginsCommand(tokens, first - 1)) {
      setting(name, at);
    }
  }

  /// Tells the command SET from the clause of UPDATE, which follows a table.
  private static boolean beginsCommand(List<SqlToken> tokens, int at) {
    return Set.of("", ";", "BEGIN", "THEN", "ELSE", "LOOP", "SET").contains(word(tokens, at - 1));
  }

  private void setting(String name, int at) {
    uses.add(
        new Use(
            Vocabulary.Kind.SETTING,
            name.toLowerCase(Locale.ROOT),
            "the setting " + name,
            "SELECT current_setting(" + Sql.literal(name) + ")",
            at));
  }

  private static int arguments(List<SqlToken> tokens, int opening) {
    int count = word(tokens, opening + 1).equals(")") ? 0 : 1;
    int depth = 1;
    for (int i = opening + 1; i < tokens.size() && depth > 0; i++) {
      SqlToken token = tokens.get(i);
      if (token.is("(") || token.is("[")) {
        depth++;
      } else if (token.is(")") || token.is("]")) {
        depth--;
      } else if (depth == 1 && token.is(",")) {
        count++;
      } else if (depth == 1 && token.is("ORDER")) {
        break;
      }
    }
    return count;
  }

  private static String word(List<SqlToken> tokens, int at) {
    return at >= 0 && at < tokens.size() ? tokens.get(at).upper() : "";
  }

  /// The length of the quote that opens a string, or 0 for another token.
  private static int opening(SqlToken token) {
    String text = token.text();
    if (text.startsWith("$")) {
      return text.indexOf('$', 1) + 1;
    }
    return text.startsWith("'") ? 1 : text.regionMatches(true, 0, "e'", 0, 2) ? 2 : 0;
  }

  /// The content of a string, or the empty text for another token.
  private static String string(SqlToken token) {
    String text = token.text();
    int quote = opening(token);
    if (quote == 0) {
      return "";
    }
    if (text.startsWith("$")) {
      return text.substring(quote, Math.max(quote, text.length() - quote));
    }
    String content = new SqlToken(text.substring(quote - 1), 0).value();
    return quote == 1 ? content : content.replace("\\'", "'").replaceAll("\\\\[nrt]", "  ");
  }
}
