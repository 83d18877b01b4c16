package io.massifdb.changefeed.pgoutput;

import static io.massifdb.expression.SqlException.invalidParameter;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.lexer.Lexer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The options that a client passes to the plugin.
///
/// @param publications sorted, without duplicates
public record OutputOptions(List<String> publications, boolean binary) {
  private static final int VERSION_MAX = 4;
  private static final Pattern NAME =
      Pattern.compile("\\G\\s*+(?:\"((?:[^\"]++|\"\")++)\"|([^\\s,\"]++))\\s*+(,|\\z)");

  /// Checks the options as PostgreSQL does.
  public static OutputOptions of(Map<String, String> options) {
    int version = version(options.getOrDefault("proto_version", "0"));
    boolean binary = false;
    for (Map.Entry<String, String> option : options.entrySet()) {
      String name = option.getKey();
      switch (name) {
        case "proto_version", "publication_names" -> {}
        case "binary" -> binary = isOn(name, option.getValue());
        // These permit messages that never arise: every transaction is sent after its commit, and
        // there are neither prepared transactions nor logical decoding messages.
        case "messages" -> isOn(name, option.getValue());
        case "streaming", "two_phase" -> {
          boolean parallel =
              name.equals("streaming") && option.getValue().equalsIgnoreCase("parallel");
          int needed = parallel ? 4 : name.equals("streaming") ? 2 : 3;
          if ((parallel || isOn(name, option.getValue())) && version < needed) {
            throw invalidParameter(
                "requested proto_version=%d does not support %s, need %d or higher"
                    .formatted(version, parallel ? "parallel streaming" : name, needed));
          }
        }
        case "origin" -> {
          // A commit does not record whether a subscription made it.
          if (isLocalOnly(option.getValue())) {
            throw new SqlException(
                SqlState.FEATURE_NOT_SUPPORTED,
                "origin = none is not supported with MassifDB as the publisher");
          }
        }
        default -> throw invalidParameter("unrecognized pgoutput option: " + name);
      }
    }
    String names = options.get("publication_names");
    if (names == null) {
      throw invalidParameter("publication_names parameter missing");
    }
    return new OutputOptions(names(names), binary);
  }

  /// Returns a text that identifies the set of publications.
  public String key() {
    return String.join("\0", publications);
  }

  public static boolean isOn(String option, String value) {
    return switch (value.toLowerCase(Locale.ROOT)) {
      case "true", "on", "1" -> true;
      case "false", "off", "0" -> false;
      default ->
          throw new SqlException(SqlState.SYNTAX_ERROR, option + " requires a Boolean value");
    };
  }

  /// Reads the option `origin`: whether it asks only for changes that no subscription has made.
  public static boolean isLocalOnly(String origin) {
    if (!origin.equalsIgnoreCase("none") && !origin.equalsIgnoreCase("any")) {
      throw invalidParameter("unrecognized origin value: \"" + origin + "\"");
    }
    return origin.equalsIgnoreCase("none");
  }

  private static int version(String text) {
    if (!text.matches("\\d{1,9}")) {
      throw invalidParameter("invalid proto_version");
    }
    int version = Integer.parseInt(text);
    if (version < 1 || version > VERSION_MAX) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "client sent proto_version=%d but we only support protocol 1 to %d"
              .formatted(version, VERSION_MAX));
    }
    return version;
  }

  private static List<String> names(String list) {
    Set<String> names = new TreeSet<>();
    Matcher name = NAME.matcher(list);
    while (name.find()) {
      String quoted = name.group(1);
      names.add(quoted == null ? Lexer.lowerCase(name.group(2)) : quoted.replace("\"\"", "\""));
      if (name.group(3).isEmpty()) {
        return List.copyOf(names);
      }
    }
    throw new SqlException(SqlState.INVALID_NAME, "invalid publication_names syntax");
  }
}
