package io.massifdb.shell.copy;

import io.massifdb.shell.input.SqlToken;
import io.massifdb.shell.system.ShellException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A COPY whose data passes through the shell, taken apart as far as the shell must know it.
///
/// @param subject the table with its columns, or the query in parentheses
/// @param name of the file or the program
/// @param options as they were written
public record CopyStatement(
    String subject, boolean loads, Place place, String name, String options) {
  private static final Pattern FILE_NAME =
      Pattern.compile("'(?:[^']|'')*+'|\"[^\"]*\"|[^\\s;('\"]+");

  /// Where the data is.
  public enum Place {
    /// The lines that follow, or the results' output.
    INLINE,
    /// The standard stream of the process, wherever the command came from.
    PROCESS,
    FILE,
    PROGRAM
  }

  /// The arguments of `\copy`.
  public static CopyStatement ofCommand(String arguments) throws ShellException {
    CopyStatement copy = parse(arguments);
    if (copy == null) {
      throw new ShellException(
          "\\copy: parse error; \\copy table|(query) from|to 'file' [options]");
    }
    return copy;
  }

  /// Null for any SQL but COPY FROM STDIN and COPY TO STDOUT.
  public static @Nullable CopyStatement ofSql(String sql) {
    if (!SqlToken.first(sql).equals("COPY") || SqlToken.statements(sql).size() != 1) {
      return null;
    }
    CopyStatement copy = parse(sql.substring(SqlToken.all(sql).getFirst().end()));
    return copy != null && copy.place == Place.INLINE ? copy : null;
  }

  private static @Nullable CopyStatement parse(String text) {
    int depth = 0;
    for (SqlToken token : SqlToken.all(text)) {
      depth += token.is("(") ? 1 : token.is(")") ? -1 : 0;
      if (depth == 0 && (token.is("FROM") || token.is("TO"))) {
        return parse(
            text.substring(0, token.start()),
            token.is("FROM"),
            text.substring(token.end()).strip());
      }
    }
    return null;
  }

  private static @Nullable CopyStatement parse(String subject, boolean loads, String after) {
    boolean program = after.matches("(?is)program\\s*'.*");
    String rest = program ? after.substring(after.indexOf('\'')) : after;
    Matcher file = FILE_NAME.matcher(rest);
    if (subject.isBlank() || !file.lookingAt()) {
      return null;
    }
    String name = file.group();
    Place place =
        program
            ? Place.PROGRAM
            : name.matches("(?i)std(in|out)")
                ? Place.INLINE
                : name.matches("(?i)pstd(in|out)") ? Place.PROCESS : Place.FILE;
    boolean quoted = name.startsWith("'") || name.startsWith("\"");
    return new CopyStatement(
        subject,
        loads,
        place,
        quoted ? new SqlToken(name, 0).value() : name,
        rest.substring(file.end()));
  }

  /// For the server. Text that is loaded has become UTF-8 by then.
  String sql() {
    SqlToken encoding = loads ? option("ENCODING") : null;
    String sent =
        encoding == null
            ? options
            : options.substring(0, encoding.start()) + "'UTF8'" + options.substring(encoding.end());
    return "COPY " + subject + (loads ? "FROM STDIN" : "TO STDOUT") + sent;
  }

  /// The token after an option's name, in the old syntax or the new.
  @Nullable SqlToken option(String option) {
    List<SqlToken> tokens = optionTokens();
    for (int i = 0; i + 1 < tokens.size(); i++) {
      if (tokens.get(i).is(option)) {
        return tokens.get(tokens.get(i + 1).is("AS") && i + 2 < tokens.size() ? i + 2 : i + 1);
      }
    }
    return null;
  }

  /// Without the lists of columns, whose names may be those of options.
  private List<SqlToken> optionTokens() {
    List<SqlToken> tokens = new ArrayList<>();
    int depth = 0;
    for (SqlToken token : SqlToken.all(options)) {
      depth += token.is("(") ? 1 : token.is(")") ? -1 : 0;
      if (depth < 2) {
        tokens.add(token);
      }
    }
    return tokens;
  }

  boolean hasFormat(String format) {
    SqlToken named = option("FORMAT");
    return named == null
        ? optionTokens().stream().anyMatch(token -> token.is(format))
        : named.value().equals(format);
  }

  boolean hasHeader() {
    SqlToken value = option("HEADER");
    return optionTokens().stream().anyMatch(token -> token.is("HEADER"))
        && (value == null || !value.value().matches("(?i)false|off|0"));
  }

  /// Empty when it is written with an escape that only the server knows.
  String delimiter() {
    SqlToken named = option("DELIMITER");
    if (named == null) {
      return hasFormat("csv") ? "," : "\t";
    }
    return named.is("E'\\t'") ? "\t" : named.value().length() == 1 ? named.value() : "";
  }
}
