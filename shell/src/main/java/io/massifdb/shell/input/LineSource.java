package io.massifdb.shell.input;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Where the lines of input come from.
public interface LineSource {
  /// The next line without its end, null after the last.
  ///
  /// @throws IOException with a message for the user that names file, line and cause
  @Nullable String next() throws IOException;

  /// Returns the terminator of the last line. Inside a literal it is part of the value.
  default String lineEnd() {
    return "\n";
  }

  /// The file's name for messages; empty where lines are not counted.
  default String name() {
    return "";
  }

  /// The number of the last line.
  default long line() {
    return 0;
  }

  /// Put before error messages: file and line, or nothing.
  default String position() {
    return position(line());
  }

  default String position(long line) {
    return name().isEmpty() ? "" : name() + ":" + line + ": ";
  }

  /// Whether a person types the lines.
  default boolean isTyped() {
    return false;
  }

  /// Where the rows of `COPY FROM STDIN` come from.
  default LineSource copyData() {
    return this;
  }
}
