package io.massifdb.sqlengine.statement.copy;

import static io.massifdb.expression.SqlException.invalidParameter;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.text.TextEncoding;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The format options of a COPY.
///
/// @param forceQuote columns that are always quoted; `*` for all
/// @param forceNotNull columns in which the null string is an ordinary string
/// @param forceNull columns in which the null string means NULL even when quoted
public record CopyOptions(
    boolean binary,
    boolean csv,
    char delimiter,
    String nullString,
    boolean header,
    boolean matchHeader,
    char quote,
    char escape,
    List<String> forceQuote,
    List<String> forceNotNull,
    List<String> forceNull,
    TextEncoding encoding) {

  /// @param client the encoding used without the option ENCODING, and always in binary format
  public static CopyOptions of(Map<String, String> given, TextEncoding client) {
    String format = given.getOrDefault("format", "text");
    switch (format) {
      case "text", "csv" -> {}
      case "binary" -> {
        if (given.containsKey("delimiter") || given.containsKey("null")) {
          throw new SqlException(
              SqlState.SYNTAX_ERROR, "cannot specify DELIMITER or NULL in BINARY mode");
        }
      }
      default -> throw invalidParameter("COPY format \"" + format + "\" not recognized");
    }
    boolean csv = format.equals("csv");
    for (String name : given.keySet()) {
      switch (name) {
        case "format", "freeze", "delimiter", "null", "header", "encoding" -> {}
        case "quote", "escape", "force_quote", "force_not_null", "force_null" -> {
          if (!csv) {
            throw new SqlException(
                SqlState.FEATURE_NOT_SUPPORTED,
                "COPY " + name.replace('_', ' ') + " available only in CSV mode");
          }
        }
        default ->
            throw new SqlException(SqlState.SYNTAX_ERROR, "option \"" + name + "\" not recognized");
      }
    }
    char delimiter = one(given.getOrDefault("delimiter", csv ? "," : "\t"), "delimiter");
    char quote = one(given.getOrDefault("quote", "\""), "quote");
    String nullString = given.getOrDefault("null", csv ? "" : "\\N");
    requireUnambiguous(csv, delimiter, quote, nullString);
    TextEncoding encoding =
        TextEncoding.named(
            given.getOrDefault("encoding", client.name()),
            "argument to option \"encoding\" must be a valid encoding name");
    return new CopyOptions(
        format.equals("binary"),
        csv,
        delimiter,
        nullString,
        isTrue(given.getOrDefault("header", "false")),
        "match".equals(given.get("header")),
        quote,
        one(given.getOrDefault("escape", String.valueOf(quote)), "escape"),
        list(given.get("force_quote")),
        list(given.get("force_not_null")),
        list(given.get("force_null")),
        format.equals("binary") ? client : encoding);
  }

  /// Refuses the options under which a reader could not tell the values apart.
  private static void requireUnambiguous(
      boolean csv, char delimiter, char quote, String nullString) {
    if (nullString.contains("\n") || nullString.contains("\r")) {
      throw invalidParameter("COPY null representation cannot use newline or carriage return");
    }
    if (!csv && "\\.abcdefghijklmnopqrstuvwxyz0123456789".indexOf(delimiter) >= 0) {
      throw invalidParameter("COPY delimiter cannot be \"" + delimiter + "\"");
    }
    if (csv && delimiter == quote) {
      throw invalidParameter("COPY delimiter and quote must be different");
    }
    if (nullString.indexOf(delimiter) >= 0) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "COPY delimiter must not appear in the NULL specification");
    }
    if (csv && nullString.indexOf(quote) >= 0) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "CSV quote character must not appear in the NULL specification");
    }
  }

  /// Throws 42P10 if an option names a column that is not copied.
  public void requireColumns(List<String> copied) {
    requireColumns("FORCE_QUOTE", forceQuote.equals(List.of("*")) ? List.of() : forceQuote, copied);
    requireColumns("FORCE_NOT_NULL", forceNotNull, copied);
    requireColumns("FORCE_NULL", forceNull, copied);
  }

  private static void requireColumns(String option, List<String> named, List<String> copied) {
    for (String name : named) {
      if (!copied.contains(name)) {
        throw new SqlException(
            SqlState.INVALID_COLUMN_REFERENCE,
            option + " column \"" + name + "\" not referenced by COPY");
      }
    }
  }

  public short formatCode() {
    return (short) (binary ? 1 : 0);
  }

  private static List<String> list(@Nullable String names) {
    return names == null ? List.of() : Arrays.asList(names.split(",", -1));
  }

  private static boolean isTrue(String value) {
    return switch (value) {
      case "true", "on", "1", "match" -> true;
      case "false", "off", "0" -> false;
      default ->
          throw new SqlException(
              SqlState.SYNTAX_ERROR, "header requires a Boolean value or \"match\"");
    };
  }

  private static char one(String text, String option) {
    if (text.length() != 1 || text.charAt(0) > 127) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "COPY " + option + " must be a single one-byte character");
    }
    if (text.equals("\n") || text.equals("\r")) {
      throw invalidParameter("COPY " + option + " cannot be newline or carriage return");
    }
    return text.charAt(0);
  }
}
