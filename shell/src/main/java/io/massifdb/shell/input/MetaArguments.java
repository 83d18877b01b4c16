package io.massifdb.shell.input;

import io.massifdb.shell.system.Host;
import io.massifdb.shell.system.ProcessText;
import io.massifdb.shell.system.ShellException;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The words after a backslash command: separated by blanks, in single quotes with C's escapes, in
/// double quotes kept as they are, in backquotes run as a program, `:name` replaced. They end at
/// the line's end or the next backslash.
public final class MetaArguments {
  private static final Pattern BYTE_ESCAPE =
      Pattern.compile("\\\\(?:([0-7]{1,3})|x(\\p{XDigit}{1,2}))");

  private final String line;
  private final Variables variables;
  private final Host host;
  private int at;

  public MetaArguments(String line, int at, Variables variables, Host host) {
    this.line = line;
    this.at = at;
    this.variables = variables;
    this.host = host;
  }

  /// Whether the next word begins so.
  public boolean nextStartsWith(String prefix) {
    while (at < line.length() && Character.isWhitespace(line.charAt(at))) {
      at++;
    }
    return line.startsWith(prefix, at);
  }

  /// The next word, null when there is none.
  public @Nullable String next() throws ShellException {
    if (nextStartsWith("\\") || at >= line.length()) {
      return null;
    }
    StringBuilder word = new StringBuilder();
    while (at < line.length()
        && !Character.isWhitespace(line.charAt(at))
        && line.charAt(at) != '\\') {
      switch (line.charAt(at)) {
        case '\'' -> quoted(word);
        case '"' -> word.append('"').append(upTo('"')).append('"');
        case '`' -> word.append(host.outputOf(forProgram(upTo('`'))));
        case ':' -> variable(word);
        default -> word.append(line.charAt(at++));
      }
    }
    return word.toString();
  }

  /// The next word without the semicolon that is typed after a name out of habit.
  public @Nullable String nextName() throws ShellException {
    String word = next();
    if (word == null || line.charAt(at - 1) != ';') {
      return word;
    }
    String name = word.replaceFirst(";+$", "");
    return name.isEmpty() ? null : name;
  }

  /// A file, or `|program` with the rest of the line.
  public @Nullable String nextTarget() throws ShellException {
    return nextStartsWith("|") ? rest() : nextName();
  }

  /// The next word; the command cannot do without it.
  public String require(String command) throws ShellException {
    String word = nextName();
    if (word == null) {
      throw new ShellException("\\" + command + ": missing required argument");
    }
    return word;
  }

  public List<String> all() throws ShellException {
    List<String> words = new ArrayList<>();
    for (String word = next(); word != null; word = next()) {
      words.add(word);
    }
    return words;
  }

  /// Everything to the end of the line, as it stands.
  public String rest() {
    String rest = line.substring(at).strip();
    at = line.length();
    return rest;
  }

  /// Passes the words that are left without running or replacing anything, and returns them.
  public String skip() {
    int from = at;
    char quote = 0;
    for (; at < line.length() && (quote != 0 || line.charAt(at) != '\\'); at++) {
      char c = line.charAt(at);
      if (quote == 0 && "'\"`".indexOf(c) >= 0) {
        quote = c;
      } else if (c == quote) {
        quote = 0;
      } else if (c == '\\' && quote == '\'' && at + 1 < line.length()) {
        at++;
      }
    }
    return line.substring(from, at).strip();
  }

  /// Where SQL goes on: after the arguments, over a separating double backslash.
  public int end() {
    return line.startsWith("\\\\", at) ? at + 2 : at;
  }

  private void quoted(StringBuilder word) throws ShellException {
    at++;
    while (at < line.length()) {
      if (escapedBytes(word)) {
        continue;
      }
      char c = line.charAt(at++);
      if (c == '\'') {
        if (!line.startsWith("'", at)) {
          return;
        }
        at++;
      }
      word.append(c == '\\' && at < line.length() ? escape(line.charAt(at++)) : c);
    }
    throw new ShellException("unterminated quoted string");
  }

  private boolean escapedBytes(StringBuilder word) throws ShellException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Matcher escape = BYTE_ESCAPE.matcher(line);
    while (escape.region(at, line.length()).lookingAt()) {
      bytes.write(
          escape.group(1) == null
              ? Integer.parseInt(escape.group(2), 16)
              : Integer.parseInt(escape.group(1), 8));
      at = escape.end();
    }
    String text = ProcessText.strictly(bytes.toByteArray());
    if (text == null) {
      throw new ShellException("the escaped bytes are not valid UTF-8");
    }
    word.append(text);
    return !text.isEmpty();
  }

  private static char escape(char c) {
    return switch (c) {
      case 'n' -> '\n';
      case 't' -> '\t';
      case 'r' -> '\r';
      case 'b' -> '\b';
      case 'f' -> '\f';
      default -> c;
    };
  }

  private String upTo(char quote) throws ShellException {
    int closing = line.indexOf(quote, at + 1);
    if (closing < 0) {
      throw new ShellException("unterminated quoted string");
    }
    String inside = line.substring(at + 1, closing);
    at = closing + 1;
    return inside;
  }

  private String forProgram(String command) {
    return Pattern.compile(":(?:(\\w+)|'(\\w+)')")
        .matcher(command)
        .replaceAll(found -> {
          boolean plain = found.group(1) != null;
          String value = variables.get(found.group(plain ? 1 : 2));
          return Matcher.quoteReplacement(
              value == null ? found.group() : plain ? value : Host.quoted(value));
        });
  }

  private void variable(StringBuilder word) {
    VariableReference reference = VariableReference.at(line, at, variables);
    if (reference == null) {
      word.append(':');
      at++;
    } else {
      word.append(reference.replacement());
      at = reference.end();
    }
  }
}
