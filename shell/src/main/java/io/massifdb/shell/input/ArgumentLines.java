package io.massifdb.shell.input;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The lines of a text that was given on the command line or written in an editor.
public final class ArgumentLines implements LineSource {
  private static final Pattern END = Pattern.compile("\r\n|\n|\r|\\z");

  private final String text;
  private final LineSource standardInput;
  private int at;
  private String lineEnd = "";

  public ArgumentLines(String text, LineSource standardInput) {
    this.text = text;
    this.standardInput = standardInput;
  }

  @Override
  public @Nullable String next() {
    Matcher end = END.matcher(text);
    if (at >= text.length() || !end.find(at)) {
      return null;
    }
    String line = text.substring(at, end.start());
    lineEnd = end.group();
    at = end.end();
    return line;
  }

  @Override
  public String lineEnd() {
    return lineEnd;
  }

  @Override
  public LineSource copyData() {
    return text.substring(at).isBlank() ? standardInput : this;
  }
}
