package io.massifdb.jdbc.internal.session;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// The possible effects of a text of statements on the server's session. It only names the
/// settings: [SessionVariables] asks the server for their values.
///
/// @param changesSettings a setting or the role may differ after the transaction
/// @param names the settings that the text names, in lower case
/// @param untracked it leaves something that a new session cannot be given
public record SessionEffects(boolean changesSettings, Set<String> names, boolean untracked) {
  static final SessionEffects NONE = new SessionEffects(false, Set.of(), false);

  private static final SessionEffects SOME_SETTINGS = new SessionEffects(true, Set.of(), false);
  private static final SessionEffects UNTRACKED = new SessionEffects(false, Set.of(), true);

  /// A quick test that lets most texts skip tokenizing.
  private static final Pattern CANDIDATE =
      Pattern.compile(
          "set_config|(?:\\A|;)\\s*+(?:--|/\\*|set|reset|discard|listen|prepare|load|call|do)",
          Pattern.CASE_INSENSITIVE);

  static SessionEffects of(String sql) {
    if (!CANDIDATE.matcher(sql).find()) {
      return NONE;
    }
    SessionEffects all = NONE;
    for (List<String> tokens : SqlTokens.statements(sql)) {
      all = all.and(ofStatement(tokens));
      for (int i = 0; i < tokens.size(); i++) {
        if (tokens.get(i).equals("set_config") && at(tokens, i + 1).equals("(")) {
          all = all.and(ofSetConfig(tokens, i + 2));
        }
      }
    }
    return all;
  }

  public static SessionEffects setting(String... names) {
    return new SessionEffects(true, Set.of(names), false);
  }

  SessionEffects and(SessionEffects other) {
    Set<String> both = names;
    if (!names.containsAll(other.names)) {
      both = new HashSet<>(names);
      both.addAll(other.names);
    }
    return new SessionEffects(
        changesSettings || other.changesSettings, both, untracked || other.untracked);
  }

  private static SessionEffects ofStatement(List<String> tokens) {
    return switch (tokens.get(0)) {
      case "set", "reset" -> ofSet(tokens);
      case "discard", "call", "do" -> SOME_SETTINGS;
      // A statement may be called `transaction`, but no string follows its name.
      case "prepare" ->
          at(tokens, 1).equals("transaction") && tokens.size() == 3 ? NONE : UNTRACKED;
      case "listen", "load" -> UNTRACKED;
      default -> NONE;
    };
  }

  private static SessionEffects ofSet(List<String> tokens) {
    int start = at(tokens, 1).equals("session") && !at(tokens, 2).equals(".") ? 2 : 1;
    StringBuilder name = new StringBuilder(at(tokens, start));
    for (int i = start + 1; at(tokens, i).equals("."); i += 2) {
      name.append('.').append(at(tokens, i + 1));
    }
    return switch (name.toString()) {
      case "local", "transaction", "constraints" -> NONE;
      case "all", "authorization" -> SOME_SETTINGS;
      case "time" -> setting("timezone");
      case "schema" -> setting("search_path");
      case "names" -> setting("client_encoding");
      case "xml" -> setting("xmloption");
      case "characteristics" ->
          setting(
              "default_transaction_isolation",
              "default_transaction_read_only",
              "default_transaction_deferrable");
      default -> named(name.toString());
    };
  }

  /// `start` is the index of the first argument.
  private static SessionEffects ofSetConfig(List<String> tokens, int start) {
    int end = start;
    for (int depth = 0; end < tokens.size() && (depth > 0 || !tokens.get(end).equals(")")); end++) {
      if (tokens.get(end).equals("(")) {
        depth++;
      } else if (tokens.get(end).equals(")")) {
        depth--;
      }
    }
    if (at(tokens, end - 1).equals("true") && at(tokens, end - 2).equals(",")) {
      return NONE;
    }
    boolean literal = at(tokens, start).startsWith("'") && at(tokens, start + 1).equals(",");
    return literal ? named(tokens.get(start).substring(1)) : UNTRACKED;
  }

  private static SessionEffects named(String name) {
    return switch (name) {
      case "transaction_isolation", "transaction_read_only", "transaction_deferrable" -> NONE;
      default -> setting(name);
    };
  }

  private static String at(List<String> tokens, int index) {
    return index < tokens.size() ? tokens.get(index) : "";
  }
}
