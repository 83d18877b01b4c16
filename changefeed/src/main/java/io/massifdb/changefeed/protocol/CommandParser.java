package io.massifdb.changefeed.protocol;

import io.massifdb.changefeed.pgoutput.OutputOptions;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.function.system.ReplicationFunctions;
import io.massifdb.expression.value.Lsns;
import io.massifdb.sqlfrontend.lexer.Lexer;
import io.massifdb.sqlfrontend.lexer.SqlScanner;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads a replication command. These have a small grammar of their own, apart from SQL.
final class CommandParser {
  private static final Pattern TOKEN =
      Pattern.compile("\\s*+(\"(?:[^\"]++|\"\")*+\"|'(?:[^']++|'')*+'|[\\w$/\\P{ASCII}]++|\\S)");

  private final Matcher tokens;
  private String token = "";

  private CommandParser(String text) {
    this.tokens = TOKEN.matcher(text);
    next();
  }

  /// Null if the text is no replication command, and so is SQL.
  static @Nullable Command parse(String text) {
    CommandParser parser = new CommandParser(text);
    Command command = parser.command();
    if (command != null) {
      parser.accept(";");
      parser.expect("");
    }
    return command;
  }

  private @Nullable Command command() {
    return switch (next().toUpperCase(Locale.ROOT)) {
      case "IDENTIFY_SYSTEM" -> new Command.IdentifySystem();
      case "CREATE_REPLICATION_SLOT" -> createSlot();
      case "DROP_REPLICATION_SLOT" -> new Command.DropSlot(name(), accept("WAIT"));
      case "START_REPLICATION" -> start();
      case "ALTER_REPLICATION_SLOT" ->
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED, "ALTER_REPLICATION_SLOT is not supported");
      case "BASE_BACKUP", "TIMELINE_HISTORY", "READ_REPLICATION_SLOT" ->
          throw ReplicationFunctions.noPhysicalReplication();
      default -> null;
    };
  }

  private Command createSlot() {
    String slot = name();
    boolean temporary = accept("TEMPORARY");
    if (accept("PHYSICAL")) {
      throw ReplicationFunctions.noPhysicalReplication();
    }
    expect("LOGICAL");
    String plugin = name();
    Command.Snapshot snapshot = Command.Snapshot.EXPORT;
    boolean twoPhase = false;
    for (var option : (token.equals("(") ? options() : oldOptions()).entrySet()) {
      switch (option.getKey()) {
        case "snapshot" -> snapshot = snapshot(option.getValue());
        case "two_phase" -> twoPhase = OutputOptions.isOn("two_phase", option.getValue());
        case "failover" -> {
          if (OutputOptions.isOn("failover", option.getValue())) {
            throw new SqlException(
                    SqlState.FEATURE_NOT_SUPPORTED, "the slot option failover is not supported")
                .withDetail(
                    "Every slot outlives the failure of a node. None is copied to another"
                        + " cluster.");
          }
        }
        default ->
            throw new SqlException(
                SqlState.SYNTAX_ERROR, "unrecognized option: " + option.getKey());
      }
    }
    return new Command.CreateSlot(slot, temporary, plugin, snapshot, twoPhase);
  }

  private static Command.Snapshot snapshot(String value) {
    return switch (value) {
      case "export" -> Command.Snapshot.EXPORT;
      case "use" -> Command.Snapshot.USE;
      case "nothing" -> Command.Snapshot.NOTHING;
      default ->
          throw new SqlException(
              SqlState.INVALID_PARAMETER_VALUE,
              "unrecognized value for CREATE_REPLICATION_SLOT option \"snapshot\": \"%s\""
                  .formatted(value));
    };
  }

  private Command start() {
    String slot = accept("SLOT") ? name() : null;
    if (slot == null || !accept("LOGICAL")) {
      throw ReplicationFunctions.noPhysicalReplication();
    }
    if (!Lsns.isValid(token)) {
      throw syntaxError();
    }
    return new Command.Start(slot, Lsns.parse(next()), token.equals("(") ? options() : Map.of());
  }

  /// Parses the keywords that were used before PostgreSQL 15 added the option list.
  private Map<String, String> oldOptions() {
    Map<String, String> options = new LinkedHashMap<>();
    while (true) {
      if (accept("EXPORT_SNAPSHOT")) {
        put(options, "snapshot", "export");
      } else if (accept("USE_SNAPSHOT")) {
        put(options, "snapshot", "use");
      } else if (accept("NOEXPORT_SNAPSHOT")) {
        put(options, "snapshot", "nothing");
      } else if (accept("TWO_PHASE")) {
        put(options, "two_phase", "true");
      } else {
        return options;
      }
    }
  }

  private Map<String, String> options() {
    Map<String, String> options = new LinkedHashMap<>();
    expect("(");
    do {
      String name = name();
      boolean bare = token.equals(",") || token.equals(")");
      put(options, name, bare ? "true" : token.startsWith("'") ? unquoted("'") : name());
    } while (accept(","));
    expect(")");
    return options;
  }

  private static void put(Map<String, String> options, String name, String value) {
    if (options.put(name, value) != null) {
      throw new SqlException(SqlState.SYNTAX_ERROR, "conflicting or redundant options");
    }
  }

  private String name() {
    if (token.startsWith("\"")) {
      return unquoted("\"");
    }
    if (token.isEmpty()
        || !(SqlScanner.isWordStart(token.charAt(0)) || Character.isDigit(token.charAt(0)))) {
      throw syntaxError();
    }
    return Lexer.lowerCase(next());
  }

  private String unquoted(String quote) {
    if (token.length() < 2) {
      throw new SqlException(SqlState.SYNTAX_ERROR, "unterminated quoted string");
    }
    String quoted = next();
    return quoted.substring(1, quoted.length() - 1).replace(quote + quote, quote);
  }

  private boolean accept(String word) {
    boolean found = token.equalsIgnoreCase(word);
    if (found) {
      next();
    }
    return found;
  }

  private void expect(String word) {
    if (!accept(word)) {
      throw syntaxError();
    }
  }

  /// Advances and returns the previous token. The token is empty at the end of the input.
  private String next() {
    String left = token;
    if (tokens.lookingAt()) {
      token = tokens.group(1);
      tokens.region(tokens.end(), tokens.regionEnd());
    } else {
      token = "";
    }
    return left;
  }

  private SqlException syntaxError() {
    return new SqlException(
        SqlState.SYNTAX_ERROR,
        token.isEmpty()
            ? "syntax error at end of input"
            : "syntax error at or near \"" + token + "\"");
  }
}
