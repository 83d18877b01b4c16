package io.massifdb.shell.output;

/// The terminal, as far as output must know it.
public interface Screen {
  int columns();

  int rows();

  /// Shows text that is larger than the screen, and returns when the user has seen it.
  void page(String text);
}
