package io.massifdb.shell.system;

import org.jspecify.annotations.Nullable;

/// Asks the person at the terminal.
public interface Prompter {
  /// For where there is no terminal.
  Prompter NOBODY = (_, _) -> null;

  /// The answer; null when nobody can be asked or the question was cancelled.
  @Nullable String ask(String prompt, boolean secret);

  /// Whether standard input is free to answer when nobody can be asked.
  default boolean isForScripts() {
    return true;
  }
}
