package io.massifdb.sqlfrontend.deparse;

/// How a definition is printed.
public enum Style {
  /// As descriptors hold it.
  STORED,
  /// As PostgreSQL prints it, with parentheses around every operation.
  PLAIN,
  /// As PostgreSQL prints it on request, with fewer parentheses.
  PRETTY
}
