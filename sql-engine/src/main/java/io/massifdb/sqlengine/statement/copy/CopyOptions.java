package io.massifdb.sqlengine.statement.copy;

import static io.massifdb.expression.SqlException.invalidParameter;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.ignored.IgnoredOptions;
import io.massifdb.expression.text.TextEncoding;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The format options of a COPY.
///
/// @param defaultString the text that stands for a column's default; null for none
/// @param forceQuote columns that are always quoted; here and in the next two, `*` means all
/// @param forceNotNull columns in which the null string is an ordinary string
/// @param forceNull columns in which the null string means NULL even when quoted
public record CopyOptions(
    boolean binary,
    boolean csv,
    char delimiter,
    String nullString,
    @Nullable String defaultString,
    boolean header,
    boolean matchHeader,
    char quote,
    char escape,
    List<String> forceQuote,
    List<String> forceNotNull,
    List<String> forceNull,
    TextEncoding encoding,
    ErrorOptions errors) {
  private static final List<String> ALL = List.of("*");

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
        if (given.containsKey("default")) {
          throw new SqlException(SqlState.SYNTAX_ERROR, "cannot specify DEFAULT in BINARY mode");
        }
      }
      default -> throw invalidParameter("COPY format \"" + format + "\" not recognized");
    }
    boolean csv = format.equals("csv");
    for (String name : given.keySet()) {
      switch (name) {
        case "format", "delimiter", "null", "header", "encoding" -> {}
        case "freeze" -> {
          var _ = freezes(given);
        }
        case "default", "on_error", "reject_limit", "log_verbosity" -> {}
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
    requireUnambiguous(csv, delimiter, quote, nullString, "NULL");
    String defaultString = given.get("default");
    if (defaultString != null) {
      requireUnambiguous(csv, delimiter, quote, defaultString, "DEFAULT");
      if (defaultString.equals(nullString)) {
        throw new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "NULL specification and DEFAULT specification cannot be the same");
      }
    }
    String headerChoice = given.getOrDefault("header", "false");
    boolean matchHeader = headerChoice.equalsIgnoreCase("match");
    boolean header = matchHeader || IgnoredOptions.isOn("header", headerChoice);
    if (header && format.equals("binary")) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "cannot specify HEADER in BINARY mode");
    }
    TextEncoding encoding =
        TextEncoding.named(
            given.getOrDefault("encoding", client.name()),
            "argument to option \"encoding\" must be a valid encoding name");
    return new CopyOptions(
        format.equals("binary"),
        csv,
        delimiter,
        nullString,
        defaultString,
        header,
        matchHeader,
        quote,
        one(given.getOrDefault("escape", String.valueOf(quote)), "escape"),
        list(given.get("force_quote")),
        list(given.get("force_not_null")),
        list(given.get("force_null")),
        format.equals("binary") ? client : encoding,
        ErrorOptions.of(given, format.equals("binary")));
  }

  /// Like [#of], and refuses the option that only COPY TO has.
  static CopyOptions ofInput(Map<String, String> given, TextEncoding client) {
    CopyOptions options = of(given, client);
    if (!options.forceQuote.isEmpty()) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "COPY FORCE_QUOTE cannot be used with COPY FROM");
    }
    return options;
  }

  /// Like [#of], and refuses the options that only COPY FROM has.
  static CopyOptions ofOutput(Map<String, String> given, TextEncoding client) {
    if (given.containsKey("on_error")) {
      throw invalidParameter("COPY ON_ERROR cannot be used with COPY TO");
    }
    CopyOptions options = of(given, client);
    if (!options.forceNotNull.isEmpty() || !options.forceNull.isEmpty()) {
      String name = options.forceNotNull.isEmpty() ? "FORCE_NULL" : "FORCE_NOT_NULL";
      throw invalidParameter("COPY " + name + " cannot be used with COPY TO");
    }
    if (freezes(given)) {
      throw invalidParameter("COPY FREEZE cannot be used with COPY TO");
    }
    if (options.matchHeader) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "cannot use \"match\" with HEADER in COPY TO");
    }
    if (options.defaultString != null) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "COPY DEFAULT cannot be used with COPY TO");
    }
    return options;
  }

  /// Whether the list of one of the FORCE options applies to a column.
  static boolean includes(List<String> forced, String column) {
    return forced.equals(ALL) || forced.contains(column);
  }

  /// Refuses the options under which a reader could not tell the values apart.
  private static void requireUnambiguous(
      boolean csv, char delimiter, char quote, String marker, String option) {
    if (marker.contains("\n") || marker.contains("\r")) {
      throw invalidParameter(
          "COPY %s representation cannot use newline or carriage return"
              .formatted(option.toLowerCase(Locale.ROOT)));
    }
    if (!csv && "\\.abcdefghijklmnopqrstuvwxyz0123456789".indexOf(delimiter) >= 0) {
      throw invalidParameter("COPY delimiter cannot be \"" + delimiter + "\"");
    }
    if (csv && delimiter == quote) {
      throw invalidParameter("COPY delimiter and quote must be different");
    }
    if (marker.indexOf(delimiter) >= 0) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "COPY delimiter must not appear in the " + option + " specification");
    }
    if (csv && marker.indexOf(quote) >= 0) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "CSV quote character must not appear in the " + option + " specification");
    }
  }

  /// Throws 42P10 if an option names a column that is not copied.
  public void requireColumns(List<String> copied) {
    requireColumns("FORCE_QUOTE", forceQuote, copied);
    requireColumns("FORCE_NOT_NULL", forceNotNull, copied);
    requireColumns("FORCE_NULL", forceNull, copied);
  }

  private static void requireColumns(String option, List<String> named, List<String> copied) {
    for (String name : named.equals(ALL) ? List.<String>of() : named) {
      if (named.indexOf(name) != named.lastIndexOf(name)) {
        throw new SqlException(
            SqlState.DUPLICATE_COLUMN, "column \"" + name + "\" specified more than once");
      }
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

  private static boolean freezes(Map<String, String> given) {
    return IgnoredOptions.isOn("freeze", given.getOrDefault("freeze", "false"));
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
