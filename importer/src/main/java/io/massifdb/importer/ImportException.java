package io.massifdb.importer;

/// The import cannot go on; the message is for the user.
public final class ImportException extends Exception {
  private static final long serialVersionUID = 1;

  private final String sqlState;
  private final boolean passing;
  private final int position;

  public ImportException(String message) {
    this(message, "", false);
  }

  ImportException(String message, String sqlState, boolean passing) {
    this(message, sqlState, passing, 0);
  }

  ImportException(String message, String sqlState, boolean passing, int position) {
    super(message);
    this.position = position;
    this.sqlState = sqlState;
    this.passing = passing;
  }

  /// The SQLSTATE, or the empty text if no server has raised the error.
  String sqlState() {
    return sqlState;
  }

  /// Whether another attempt may succeed, as after the loss of a node.
  boolean isPassing() {
    return passing;
  }

  /// The number of the statement's character at which the server found the fault, or 0.
  int position() {
    return position;
  }

  public String text() {
    return String.valueOf(getMessage());
  }

  /// The same failure, with what was being done in front.
  ImportException during(String work) {
    return new ImportException(work + ": " + text(), sqlState, passing);
  }
}
